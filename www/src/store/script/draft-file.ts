// The scenario that a user was writing in the Author tab of release 0.2.0 or earlier, as a file. This reads stored data.

import type { Scenario, ScriptStep, Words } from '../../analysis/index.js';
import { fileName } from '../../util/file-name.js';
import type { Take } from '../author-marks.js';
import type { StoredDraft } from '../session/session.js';
import { layOut } from './layout-json.js';
import { write } from './script-writer.js';

/** Has the typed text, or else the draft, or else the run with its marks. Throws if that is damaged. */
export async function draftFile(stored: StoredDraft, take: Take): Promise<File> {
  const { draft, text } = stored as { draft?: Scenario; text?: string };
  const json = text?.trim() ? text : `${layOut(withoutBlanks(draft ?? (await write(take)).scenario))}\n`;
  return new File([json], fileName(draft?.id ?? 'draft', false, 'json'), { type: 'application/json' });
}

/** A draft may have fields that were left empty, which the engine refuses. */
function withoutBlanks({ version, id, title, question, script = [], ...rest }: Scenario): object {
  const lines = script.map(({ caption, ...line }): ScriptStep => {
    const words = filled(caption);
    if (words) return { ...line, caption: words };
    return Object.keys(line).length > 0 ? line : { afterMs: 0 };
  });
  return { version, id, title: filled(title) ?? { en: id }, question: filled(question), ...rest, script: lines };
}

/** A text that is only in Chinese stands for the English one too. */
function filled({ en, zh = '' }: Words = { en: '' }): Words | undefined {
  if (zh.trim() === '') return en.trim() === '' ? undefined : { en };
  return { en: en.trim() === '' ? zh : en, zh };
}
