import type { Condition, Words } from './index.js';

/** How a scenario is embedded: with its run in the HTML or in a file beside the page, and what the user can do. */
export interface Embedding {
  from: 'link' | 'file';
  controls: 'full' | 'mini';
}

/** What an author can ask for. */
export type AuthorCommand =
  /** Begin to record; end it. */
  | { do: 'record' }
  | { do: 'stop' }
  /** Whichever of both makes sense. */
  | { do: 'toggle' }
  /** Make a scenario of the run as it is. */
  | { do: 'use' }
  | { do: 'open'; files: readonly File[] }
  /** Say something about the moment that is shown. */
  | { do: 'captionHere' }
  | { do: 'claimHere'; claim: Condition }
  | { do: 'title'; title: Words }
  | { do: 'question'; question: Words }
  /** `null` takes the caption away. */
  | { do: 'caption'; at: number; caption: Words | null }
  | { do: 'remove'; at: number }
  /** Change places with the step before or after it. */
  | { do: 'move'; at: number; by: -1 | 1 }
  | { do: 'undo' }
  | { do: 'preview' }
  | { do: 'save' }
  | { do: 'link' }
  | { do: 'embedding'; embedding: Partial<Embedding> }
  | { do: 'embed' }
  | { do: 'edit'; open: boolean }
  | { do: 'text'; text: string };
