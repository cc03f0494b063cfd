// Reads the results from a trace, which course/go-test/cli/hook writes.

import { existsSync, readFileSync } from 'node:fs';

/**
 * @typedef {object} Observation
 * @property {string} kind
 * @property {string} message
 * @property {number} [time] In simulated microseconds.
 * @property {number} [server]
 * @property {number} [other] A second server.
 * @property {number} [term]
 * @property {number} [index]
 * @property {string} [function]
 * @property {string} [sourceFile]
 * @property {number} [line] Where the mutex was released, or the request sent.
 * @property {string} [caller]
 * @property {'noticed' | 'election'} [place] The function only noticed the change, or requested the votes.
 * @property {string} [mutex] The one that is watched, if the lab has several.
 */

/**
 * @typedef {object} Reading
 * @property {Record<string, string>} fields The lab's name for each field that was read.
 * @property {boolean} log Whether the lab's RPCs confirmed a reading of its log.
 * @property {string} [logStyle]
 * @property {{ checks: string, reason: string, field?: string }[]} off `field` is what --fields could name.
 */

/** @typedef {{ findings: Observation[], reading: Reading | undefined, sentRpc: boolean }} Trace */

/** @type {(text: string) => Trace} */
export function readTrace(text) {
  /** @type {Trace} */
  const trace = { findings: [], reading: undefined, sentRpc: false };
  // A killed process may leave half a line.
  for (const line of text.split('\n').slice(0, -1)) {
    const { type, ...values } = JSON.parse(line);
    if (type === 'finding') trace.findings.push(values);
    if (type === 'retract') trace.findings = trace.findings.filter(({ kind }) => !values.kinds.includes(kind));
    if (type === 'reading') trace.reading = values;
    if (type === 'active') trace.sentRpc = true;
  }
  trace.findings.sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  return trace;
}

/** @type {(run: { traceFile: string }) => Trace} */
export const traceOf = ({ traceFile }) => readTrace(existsSync(traceFile) ? readFileSync(traceFile, 'utf8') : '');

/**
 * The environment in which a repeat of the run writes every event, and the course's page of a failure.
 *
 * @type {(run: { traceFile: string }) => NodeJS.ProcessEnv}
 */
export const drawingEnv = (run) => ({
  RAFT_EVENTS: '1',
  VIS_ENABLE: '',
  RAFT_LOG_STYLE: traceOf(run).reading?.logStyle ?? '',
});
