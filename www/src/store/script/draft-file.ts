// The scenario that a user was writing in the Author tab of release 0.2.0 or earlier, as files. This reads stored data.

import type { Scenario, ScriptStep, Words } from '../../analysis/index.js';
import { fileName } from '../../util/file-name.js';
import type { Take } from '../author-marks.js';
import { isLoadFailure } from '../failure.js';
import type { StoredDraft } from '../session/session.js';
import { layOut } from './layout-json.js';
import { write } from './script-writer.js';

/**
 * One file for the draft, as it was typed if it was, and one for the run with its marks. Either may have work that the other
 * lacks, because "Record again" kept the draft. Throws if the stored data is damaged.
 */
export async function draftFiles(stored: StoredDraft, take: Take): Promise<File[]> {
  const { draft, text } = stored as { draft?: Scenario; text?: string };
  const name = draft?.id ?? 'draft';
  const written = text?.trim() ? text : draft && jsonOf(draft);
  if (!written) return [fileOf(name, jsonOf((await write(take)).scenario))];
  if (take.marks.length === 0) return [fileOf(name, written)];
  // The draft is still saved if the run no longer replays.
  const recorded = await write(take).catch((error: unknown) => {
    if (isLoadFailure(error)) throw error;
    return null;
  });
  return [fileOf(name, written), ...(recorded ? [fileOf(`${name}-recorded`, jsonOf(recorded.scenario))] : [])];
}

const jsonOf = (scenario: Scenario): string => `${layOut(withoutBlanks(scenario))}\n`;

const fileOf = (name: string, json: string): File =>
  new File([json], fileName(name, false, 'json'), { type: 'application/json' });

/** Removes the fields of a draft that were left empty, which the engine refuses. */
function withoutBlanks({ version, id, title, question, script = [], ...rest }: Scenario): object {
  const lines = script.map(({ caption, ...line }): ScriptStep => {
    const words = filled(caption);
    if (words) return { ...line, caption: words };
    return Object.keys(line).length > 0 ? line : { afterMs: 0 };
  });
  return { version, id, title: filled(title) ?? { en: id }, question: filled(question), ...rest, script: lines };
}

/** Returns `undefined` for blank words. A text that is only in Chinese stands for the English one too. */
function filled({ en, zh = '' }: Words = { en: '' }): Words | undefined {
  if (zh.trim() === '') return en.trim() === '' ? undefined : { en };
  return { en: en.trim() === '' ? zh : en, zh };
}
