import { MAX_JSON } from '../engine/arguments.js';
import { piecesOf } from '../engine/streams.js';
import type { Cluster } from '../engine.js';
import { errand } from '../errand.js';
import type { PanelStrings } from '../i18n/index.js';
import { errorText } from './failure.js';
import { examine, TRACE_FORMAT } from './file-kind.js';
import { openSource, type Source } from './source.js';

/** Largest file that is opened, in bytes: a trace. */
export const MAX_FILE = MAX_JSON;
/** Largest scenario or recording that the engine takes, in bytes. */
const MAX_RUN = 16 << 20;
/** Larger files are examined by a worker. */
const SMALL = 256 << 10;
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

/** Opens a recording, a scenario or a trace. Whatever is wrong with it is thrown in words for the user. */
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
  const found = isTrace
    ? ({ is: 'trace' } as const)
    : await (size > SMALL ? errand('kind', file, examine) : examine(file));
  if (found.is === 'notJson') throw new Error(words.notJson(name, found.why));
  if (found.is === 'foreign' || found.is === 'emptyFile' || found.is === 'unreadable')
    throw new Error(words[found.is](name));
  try {
    if (found.is === 'trace') return await openTrace(file, name, t);
    // A copy: the file may be changed or deleted while the session lasts.
    const source = size > SMALL ? { file: await new Response(piecesOf(file)).blob() } : { text: await read(file) };
    return { cluster: await openSource(source), source, remark: words.opened(name), isProblem: false };
  } catch (error) {
    throw new Error(words.refused(name, errorText(error, t)));
  }
}

/** A trace is run again, and compared with what happens. */
async function openTrace(trace: Blob, name: string, t: PanelStrings): Promise<FromFile> {
  const { Workshop } = await import('../workshop.js');
  const { divergence, events, recording } = await Workshop.shared().replay(trace);
  const source = recording.length > SMALL ? { file: new Blob([recording]) } : { text: recording };
  const remark = divergence
    ? t.share.diverged(name, divergence.event, divergence.expected, divergence.got)
    : t.share.replayed(name, events);
  return { cluster: await openSource(source), source, remark, isProblem: divergence !== null };
}
