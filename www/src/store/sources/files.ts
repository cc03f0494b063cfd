import type { HistoryFile } from '../../analysis/clients/history-file.js';
import { MAX_JSON } from '../../engine/arguments.js';
import { decodeLoosely, decodeText } from '../../engine/formats/decode.js';
import type { Run } from '../../engine/run.js';
import type { PanelStrings } from '../../i18n/index.js';
import { errorText, loadModule } from '../failure.js';
import { detectKind } from './file-kind.js';
import { openSource, type Source } from './source.js';

/** The largest trace, history or recorded run that is opened, in bytes. */
export const MAX_FILE = MAX_JSON;
/** The largest scenario or recording that the engine accepts, in bytes. */
const MAX_RUN = 16 << 20;
/** The longest file that is kept as a string. A longer one is kept as a Blob, which the session stores without a copy. */
const MAX_TEXT = 256 << 10;

/** A run that was read from a file. */
interface OpenedRun {
  run: Run;
  source: Source;
  /** The notice to show with it. */
  remark: string;
  isProblem: boolean;
}

/**
 * Opens a scenario (JSON or the text form), a recording (which the engine replays), a recorded run (which plays without the
 * engine), a trace or a client history. Its errors have a message for the user.
 */
export async function openFile(file: File, t: PanelStrings): Promise<OpenedRun | HistoryFile> {
  const words = t.share;
  const { name, size } = file;
  if (size > MAX_FILE) throw new Error(words.tooLarge(name, size, MAX_FILE));
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Error(words.unreadable(name));
  });
  const bytes = new Uint8Array(buffer);
  const kind = detectKind(name, decodeLoosely(bytes));
  if (kind.is !== 'trace' && kind.is !== 'history' && kind.is !== 'recordedRun' && size > MAX_RUN)
    throw new Error(words.tooLarge(name, size, MAX_RUN));
  if (kind.is === 'notJson') throw new Error(words.notJson(name, kind.why));
  if (kind.is === 'foreign' || kind.is === 'emptyFile' || kind.is === 'fenced') throw new Error(words[kind.is](name));
  try {
    if (kind.is === 'history') return await openHistory(new Blob([bytes]), name);
    const text = decodeText(bytes);
    if (kind.is === 'trace') return await openTrace(text, name, t);
    return await openRun(text, words.opened(name), false);
  } catch (error) {
    throw new Error(words.refused(name, errorText(error, t)));
  }
}

async function openHistory(contents: Blob, name: string): Promise<HistoryFile> {
  const history = await (await loadWorkshop()).readHistory(contents);
  return { name, contents, history, initial: '', nilMatchesAny: false };
}

async function loadWorkshop() {
  return (await loadModule(import('../../workshop.js'))).Workshop.shared();
}

/** Replays a trace and reports where it diverges. */
async function openTrace(trace: string, name: string, t: PanelStrings): Promise<OpenedRun> {
  const { divergence, events, recording } = await (await loadWorkshop()).replay(trace);
  const remark = divergence
    ? t.share.diverged(name, divergence.event, divergence.expected, divergence.got)
    : t.share.replayed(name, events);
  return openRun(recording, remark, divergence !== null);
}

async function openRun(text: string, remark: string, isProblem: boolean): Promise<OpenedRun> {
  const source = text.length > MAX_TEXT ? { file: new Blob([text]) } : { text };
  return { run: await openSource(source), source, remark, isProblem };
}
