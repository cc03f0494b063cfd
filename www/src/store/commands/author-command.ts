import type { Condition, Words } from '../../analysis/index.js';

/** How a scenario is embedded: with its run in the HTML or in a file beside the page, and what the user can do. */
export interface Embedding {
  from: 'link' | 'file';
  controls: 'full' | 'mini';
}

/** The commands of the author panel. */
export type AuthorCommand =
  /** Begin to record; end it. */
  | { do: 'record' }
  | { do: 'stop' }
  /** Start or stop recording. */
  | { do: 'toggle' }
  /** Turn the current run into a draft. */
  | { do: 'use' }
  | { do: 'open'; files: readonly File[] }
  /** Add a caption or assertion at the current moment. */
  | { do: 'captionHere' }
  | { do: 'claimHere'; claim: Condition }
  | { do: 'title'; title: Words }
  | { do: 'question'; question: Words }
  /** `null` removes the caption. */
  | { do: 'caption'; at: number; caption: Words | null }
  | { do: 'remove'; at: number }
  /** Swap with the previous or next step. */
  | { do: 'move'; at: number; by: -1 | 1 }
  | { do: 'undo' }
  | { do: 'preview' }
  | { do: 'save' }
  | { do: 'link' }
  | { do: 'embedding'; embedding: Partial<Embedding> }
  | { do: 'embed' }
  | { do: 'edit'; open: boolean }
  | { do: 'text'; text: string };
