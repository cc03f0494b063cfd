import { MAX_JSON } from '../engine/arguments.js';
import type { Cluster } from '../engine.js';
import type { PanelStrings } from '../i18n/index.js';
import { wordsOf } from './failure.js';
import { openSource, type Source } from './source.js';

/** Largest file that is opened, in bytes: a trace. */
export const MAX_FILE = MAX_JSON;
/** Largest scenario or recording that the engine takes, in bytes. */
const MAX_RUN = 16 << 20;
const TRACE_FORMAT = 'raft-playground-trace';
/** How a trace begins that was exported here. It can be long, and whoever runs it again reads it in a worker. */
const TRACE_START = new RegExp(`^\\s*\\{\\s*"format"\\s*:\\s*"${TRACE_FORMAT}"`);
const START_BYTES = 1_024;

/** A run that was read from a file. */
export interface FromFile {
  cluster: Cluster;
  source: Source;
  /** What is to be said of it. */
  remark: string;
  isProblem: boolean;
}

export type FileKind = 'recording' | 'scenario' | 'trace';

/** Opens a recording, a scenario or a trace. Whatever is wrong with it is thrown in words for the reader. */
export async function openFile(file: File, t: PanelStrings): Promise<FromFile> {
  const words = t.share;
  const { name, size } = file;
  if (size > MAX_FILE) throw new Error(words.tooLarge(name, size, MAX_FILE));
  const read = (part: Blob) =>
    part.text().catch(() => {
      throw new Error(words.unreadable(name));
    });
  const isTrace = TRACE_START.test(await read(file.slice(0, START_BYTES)));
  if (!isTrace && size > MAX_RUN) throw new Error(words.tooLarge(name, size, MAX_RUN));
  const text = isTrace ? '' : await read(file);
  const document = isTrace ? null : parse(text, name, t);
  const kind = isTrace ? 'trace' : kindOf(document);
  if (kind === null) throw new Error(words.foreign(name));
  try {
    if (kind === 'trace') return await openTrace(file, name, t);
    // A source without a script would be taken for a recording.
    const bare = kind === 'scenario' && !('script' in (document as object));
    const source = { text: bare ? JSON.stringify({ ...(document as object), script: [] }) : text };
    return { cluster: await openSource(source), source, remark: words.opened(name), isProblem: false };
  } catch (error) {
    throw new Error(words.refused(name, wordsOf(error, t)));
  }
}

/** What a JSON document is, by what each of them cannot do without; `null`: something else. */
export function kindOf(document: unknown): FileKind | null {
  if (typeof document !== 'object' || document === null) return null;
  const { format, branches, scenario, script, cluster, title } = document as Record<string, unknown>;
  if (format === TRACE_FORMAT) return 'trace';
  if (Array.isArray(branches) && typeof scenario === 'object') return 'recording';
  if (Array.isArray(script) || (typeof cluster === 'object' && typeof title === 'object')) return 'scenario';
  return null;
}

function parse(text: string, name: string, t: PanelStrings): unknown {
  if (text.trim() === '') throw new Error(t.share.emptyFile(name));
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new Error(t.share.notJson(name, wordsOf(error, t)));
  }
}

/** A trace is run again, and compared with what happens. */
async function openTrace(trace: Blob, name: string, t: PanelStrings): Promise<FromFile> {
  const { Workshop } = await import('../workshop.js');
  const { divergence, events, recording } = await Workshop.shared().replay(trace);
  const source = { text: recording };
  const remark = divergence
    ? t.share.diverged(name, divergence.event, divergence.expected, divergence.got)
    : t.share.replayed(name, events);
  return { cluster: await openSource(source), source, remark, isProblem: divergence !== null };
}
