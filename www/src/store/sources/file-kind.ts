// Detects what a file contains: a recording, a recorded run, a scenario, a trace, a history or the text form.

import { parseJsonc } from '../../util/json.js';

const TRACE_FORMAT = 'raft-playground-trace';

export type FileKind = 'recording' | 'recordedRun' | 'scenario' | 'trace' | 'history';

/** What a file contains, or why it cannot be opened. */
export type Detected =
  { is: FileKind | 'textForm' | 'foreign' | 'emptyFile' | 'fenced' } | { is: 'notJson'; why: string };

/** Traces and histories can be very long, so they are recognized by this many characters and parsed in the worker. */
export const HEAD_LENGTH = 64 << 10;
const TRACE_START = new RegExp(`^\\s*\\{\\s*"format"\\s*:\\s*"${TRACE_FORMAT}"`);
const RUN_FORMAT = /"format"\s*:\s*"raft-playground-run"/;
const JSON_START = /^\s*(\/[/*]|(\[\s*)?\{\s*["/])/;
/** A field of Jepsen's JSON, or the header or an operation of `history-jsonl`. */
const JSON_HISTORY = /["/:]process"\s*:|"type"\s*:\s*"history"|"call"\s*:\s*\d/;
/** A JSON object in a Markdown code fence. */
const FENCED_JSON = /^[ \t]*(```|~~~).*\r?\n\s*(\/[/*]|\{\s*["/])/m;
/** Line starts that are typical of the text form. */
const TEXT_FORM = /^\s*(>|(servers|scenario|elect|timeout|write|read|partition|isolate|crash|rule|wait)\s)/im;
/** Syntax that only JSON and histories have. */
const NOT_TEXT_FORM = /^\s*([[{(]|\/\*)|:invoke/m;

/** The engine's limit for a scenario. Recordings, recorded runs and traces may be larger. */
export const MAX_SCENARIO_MIB = 4;
const SCENARIO_FIELD = /"(script|cluster)"\s*:/;
/** A field of a document that contains a scenario, such as a recording. */
const STORED_RUN_FIELD = /"(scenario|format)"\s*:/;

/** Whether JSON is a scenario past its limit. It is not parsed, which could take seconds and hundreds of megabytes. */
export const isLargeScenario = (json: string): boolean =>
  json.length > MAX_SCENARIO_MIB * 2 ** 20 && SCENARIO_FIELD.test(json) && !STORED_RUN_FIELD.test(json);

/** Whether a text is meant as a recorded run, even if it is too damaged to be parsed. */
export const isRecordedRun = (text: string): boolean => /^\s*\{/.test(text) && RUN_FORMAT.test(text);

/** Detects the kind of a file by its content. Text that is neither JSON nor the text form is taken for a history. */
export function detectKind(name: string, text: string): Detected {
  if (text.trim() === '') return { is: 'emptyFile' };
  const head = text.slice(0, HEAD_LENGTH);
  if (TRACE_START.test(head)) return { is: 'trace' };
  if (isRecordedRun(text)) return { is: 'recordedRun' };
  if ((/\.raft$/i.test(name) || TEXT_FORM.test(head)) && !NOT_TEXT_FORM.test(head)) return { is: 'textForm' };
  // A fenced history is not reported, because the reader of histories skips the fence.
  if (FENCED_JSON.test(head) && !JSON_START.test(head) && !JSON_HISTORY.test(head) && !head.includes(':invoke'))
    return { is: 'fenced' };
  const isJson = JSON_START.test(head) || (/\.jsonc?$/i.test(name) && !head.includes(':invoke'));
  if (!isJson || JSON_HISTORY.test(head)) return { is: 'history' };
  if (isLargeScenario(text)) return { is: 'scenario' };
  try {
    return { is: kindOf(parseJsonc(text)) ?? 'foreign' };
  } catch (error) {
    return { is: 'notJson', why: (error as Error).message };
  }
}

/** The kind of a JSON document, by its required fields. `null` if it is not one of the playground's formats. */
export function kindOf(document: unknown): FileKind | null {
  if (typeof document !== 'object' || document === null) return null;
  const { format, branches, scenario, script, cluster, title } = document as Record<string, unknown>;
  if (format === TRACE_FORMAT) return 'trace';
  if (Array.isArray(branches) && typeof scenario === 'object') return 'recording';
  if (Array.isArray(script) || (typeof cluster === 'object' && title !== undefined)) return 'scenario';
  return null;
}
