// The scenario that a user was writing in the Author tab of release 0.2.0 or earlier, as a file. This reads stored data.

import type { Scenario, ScriptStep, Words } from '../../src/analysis/index.js';
import { layOut } from '../../src/publish/script/layout-json.js';
import { write } from '../../src/publish/script/script-writer.js';
import type { StoredRun } from '../../src/store/session/session.js';
import { fileName } from '../../src/util/file-name.js';
import { readEntry } from './entry.js';

/** Has the typed text, or else the draft, or else the run with its marks. Throws if that is damaged. */
export async function draftFile({ recent, recording, marks = [] }: StoredRun): Promise<{ name: string; text: string }> {
  const { draft, text }: { draft?: Scenario; text?: string } = JSON.parse(readEntry(recent).draft ?? '{}');
  const name = fileName(draft?.id ?? 'draft', false, 'json');
  if (text?.trim()) return { name, text };
  const scenario = draft ?? (await write({ saved: recording ?? '', marks })).scenario;
  return { name, text: `${layOut(withoutBlanks(scenario))}\n` };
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
