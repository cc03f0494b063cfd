// Sums up the runs, as text or JSON.

import { DEFAULT_PORT } from '../../../bin/local-server.mjs';
import { RULES } from './rules.mjs';
import { traceOf } from './trace.mjs';

/** @import { Run } from './seed.mjs' */
/** @import { Observation, Reading } from './trace.mjs' */

/**
 * The first occurrence of a kind. `runs` counts the runs that had it, and `file` is its recorded run.
 * `after` is the first broken rule of the same run, if that came earlier. `facts` are observations about a failure without one.
 * `details` are the further lines of its message, and `visualization` is the course's page of it.
 *
 * @typedef {Observation & { note: boolean, test: string, seed: number, runs: number, testPassed: boolean, repeat: string,
 *   rule?: string, lesson?: string, lessonUrl?: string, after?: string, facts?: string[], stacks?: string, file?: string,
 *   details?: string[], hint?: string, visualization?: string }} Finding
 */

/**
 * @typedef {object} Plan
 * @property {{ layout: string, raft: string, service?: string }} lab
 * @property {{ version: string }} go
 * @property {string[]} tests
 * @property {{ first: number, count: number }} seeds
 * @property {(test: string, seed: number) => string} repeat The command that repeats a run.
 * @property {number} [port] That of --open.
 */

/** An endless loop costs 3 s of CPU time, so a lab that has only those gets few runs. */
const MAX_RUNS_THAT_LOOP_AT_START = 3;
const LOG_CHECKS = 'log and commit index';
const UNCONFIRMED = {
  checks: LOG_CHECKS,
  reason: 'too few AppendEntries could be compared with the log to confirm how it is indexed',
};

const HEAVY_TEST =
  'The test did not end within 120 s of CPU time. With many busy clients, a correct lab can need more. Check it with go test.';

const SERVICE_HINT =
  'All checks of Raft were on, and none found a fault. The service or the clerk may be at fault. What Raft sends on applyCh is not checked.';

const PLACES = { noticed: ', noticed in', election: ', which requested its votes in' };

/** @type {(count: number, noun: string) => string} */
const plural = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

export class Report {
  runs = 0;
  /** The runs that failed their test or broke a rule. */
  failedRuns = 0;
  #failedTests = 0;
  #sentRpc = false;
  /** @type {Map<string, { test: string, reason: string, runs: number }>} */
  #skipped = new Map();
  #plan;
  /** @type {Map<string, Finding>} */
  #findings = new Map();
  /** @type {Reading['fields']} */
  #fields = {};
  /** @type {Map<string, { checks: string, reason: string, field?: string, runs: number }>} */
  #checksOff = new Map();

  /** @param {Plan} plan */
  constructor(plan) {
    this.#plan = plan;
  }

  get passed() {
    return this.failedRuns === 0;
  }

  /** Whether further runs are pointless, as for the course's skeleton of 2022, whose ticker is an empty loop. */
  get loopsAtStart() {
    const loops = this.#findings.get('endless-loop')?.runs;
    return !this.#sentRpc && loops === this.runs && loops >= MAX_RUNS_THAT_LOOP_AT_START;
  }

  /**
   * @param {Omit<Run, 'outputFile'>} run
   * @returns {Finding[]} Those of kinds that no earlier run had.
   */
  add(run) {
    const { test, seed, outcome, message, stacks, details, failedAt } = run;
    const { findings, reading, sentRpc } = traceOf(run);
    const testPassed = outcome === 'passed';
    const isHeavy = outcome === 'cpu-limit' && this.#plan.lab.service;
    const isExplained = outcome === 'stopped' && findings.some(({ kind }) => kind === 'repeated-refusal');
    const isRaftClean = findings.length === 0 && reading?.log && reading.off.length === 0;
    const suspectsService = this.#plan.lab.service && outcome === 'failed' && isRaftClean;
    if (!testPassed && !isExplained)
      findings.push({
        kind: outcome,
        message: isHeavy ? HEAVY_TEST : message,
        ...(stacks && { stacks }),
        ...(details && { details }),
        ...(failedAt !== undefined && { time: failedAt }),
        ...(suspectsService && { hint: SERVICE_HINT }),
      });
    this.runs += 1;
    if (!testPassed) this.#failedTests += 1;
    if (run.skipped)
      this.#skipped.set(test, { test, reason: run.skipped, runs: (this.#skipped.get(test)?.runs ?? 0) + 1 });
    if (findings.some(({ kind }) => !RULES[kind]?.note)) this.failedRuns += 1;
    this.#sentRpc ||= sentRpc;
    this.#addReading(reading);

    const firstBroken = findings.find(({ kind }) => RULES[kind] && !RULES[kind].note);
    return findings.flatMap((seen) => {
      // Failures that differ only in their numbers are of one kind.
      const key = ['failed', 'panic'].includes(seen.kind) ? seen.message.replace(/[[{].*|-?\d+/g, '') : seen.kind;
      const earlier = this.#findings.get(key);
      if (earlier) {
        earlier.runs += 1;
        return [];
      }
      const repeat = this.#plan.repeat(test, seed);
      /** @type {Finding} */
      const finding = { ...seen, note: false, ...RULES[seen.kind], test, seed, runs: 1, testPassed, repeat };
      if (finding.lesson) finding.lessonUrl = lessonAddress(finding.lesson, this.#plan.port || DEFAULT_PORT);
      const isLater = (seen.time ?? Number.POSITIVE_INFINITY) >= (firstBroken?.time ?? 0);
      if (firstBroken && isLater && findings.indexOf(firstBroken) < findings.indexOf(seen))
        finding.after = firstBroken.message;
      this.#findings.set(key, finding);
      return [finding];
    });
  }

  /** @param {Reading | undefined} reading */
  #addReading(reading) {
    Object.assign(this.#fields, reading?.fields);
    const off = reading?.off ?? [{ checks: 'all rules', reason: 'the test started no server of type Raft' }];
    const isUnconfirmed = reading?.log === false && !off.some(({ checks }) => checks === LOG_CHECKS);
    for (const entry of isUnconfirmed ? [...off, UNCONFIRMED] : off) {
      const key = entry.checks + entry.reason;
      this.#checksOff.set(key, { ...entry, runs: (this.#checksOff.get(key)?.runs ?? 0) + 1 });
    }
  }

  toJSON() {
    const { lab, go, tests, seeds } = this.#plan;
    const all = [...this.#findings.values()];
    return {
      folder: lab.service ?? lab.raft,
      layout: lab.layout,
      go: go.version,
      tests,
      seeds,
      passed: this.passed,
      runs: this.runs,
      failedRuns: this.failedRuns,
      // A service's test can fail before the first election.
      unfinished: !lab.service && !this.#sentRpc && ['failed', 'endless-loop'].includes(all[0]?.kind ?? ''),
      skipped: [...this.#skipped.values()],
      findings: all.filter(({ note }) => !note),
      notes: all.filter(({ note }) => note),
      fields: this.#fields,
      checksOff: [...this.#checksOff.values()],
    };
  }

  text() {
    const { findings, notes, fields, checksOff, unfinished } = this.toJSON();
    const missing = [...new Set(checksOff.flatMap(({ field }) => (field ? `${field}=NAME` : [])))];
    const names = Object.entries(fields).map(([meaning, name]) => (name === meaning ? name : `${name} (${meaning})`));
    return [
      ...[...findings, ...notes].map((finding) => describe(finding, this.runs)),
      [
        `Fields read: ${names.join(', ') || 'none'}.`,
        ...checksOff.map(
          ({ checks, reason, runs }) =>
            `Not checked${runs < this.runs ? ` in ${plural(runs, 'run')}` : ''}: ${checks}, because ${reason}.`,
        ),
        ...(missing.length > 0 ? [`If your lab uses another name, give it with --fields ${missing.join(',')}.`] : []),
        ...(checksOff.length === 0 ? ['All checks were on.'] : []),
      ].join('\n'),
      [...this.#skipped.values()]
        .map(({ test, reason, runs }) => `Skipped in ${plural(runs, 'run')}: ${test} (${reason})`)
        .join('\n'),
      unfinished &&
        'No server sent an RPC, so the lab looks unfinished. Implement leader election first, and test it with --run InitialElection.',
      this.#verdict(notes.length),
    ]
      .filter(Boolean)
      .join('\n\n');
  }

  /** @param {number} notes */
  #verdict(notes) {
    const { tests, seeds } = this.#plan;
    // The command may have stopped early. It runs every test with one seed before it takes the next seed.
    const last = seeds.first + Math.ceil(this.runs / tests.length) - 1;
    const range = last > seeds.first ? `seeds ${seeds.first} to ${last}` : `seed ${seeds.first}`;
    const runs = `${plural(this.runs, 'run')} (${plural(Math.min(this.runs, tests.length), 'test')}, ${range})`;
    if (this.passed) {
      const skipped = [...this.#skipped.values()].reduce((sum, { runs }) => sum + runs, 0);
      if (skipped === this.runs) return `Skipped: ${runs}.`;
      const passed = skipped > 0 ? `${(this.runs - skipped).toLocaleString('en')} of ${runs}` : runs;
      return `Passed: ${passed}${notes > 0 ? `, with ${plural(notes, 'note')}` : ''}.`;
    }
    const unnoticed = this.failedRuns - this.#failedTests;
    const remark = unnoticed > 0 ? ` In ${plural(unnoticed, 'run')}, the test passed although a rule was broken.` : '';
    return `Failed: ${this.failedRuns.toLocaleString('en')} of ${runs}.${remark}`;
  }
}

/** @type {(lesson: string, port: number) => string} */
export const lessonAddress = (lesson, port) => `http://localhost:${port}/site/learn/${lesson}.html`;

/** @type {(finding: Finding) => string} */
export function placeOf({ server, place, function: name, sourceFile, line }) {
  const source = sourceFile ? ` (${sourceFile}:${line})` : '';
  return name ? `S${server}${place ? PLACES[place] : ' in'} ${name}${source}` : '';
}

/** @type {(finding: Finding, total: number) => string} */
export function describe(finding, total) {
  const { kind, note, message, test, seed, time, rule, lessonUrl, repeat, file, stacks } = finding;
  const label = rule ? `${note ? 'Note' : 'Broken rule'}: ` : kind === 'failed' ? 'Failed test: ' : 'Aborted: ';
  const when = time === undefined ? '' : `, at ${(time / 1e6).toFixed(6)} s`;
  const where = finding.function ? `, ${placeOf(finding)}` : '';
  return [
    label + message,
    ...(finding.details ?? []).map((line) => `    ${line}`),
    `  First:  ${test}, seed ${seed}${when}${where}`,
    finding.caller && `  Caller: ${finding.caller}`,
    finding.mutex &&
      `  Locks:  Raft has several mutexes, and only ${finding.mutex} is watched. Another function may have made the change.`,
    finding.after && `  After:  ${finding.after} Fix that first.`,
    total > 1 && `  Seen:   in ${finding.runs.toLocaleString('en')} of ${plural(total, 'run')}`,
    finding.facts && `  Facts:  ${finding.facts.join('\n          ')}`,
    finding.hint && `  Hint:   ${finding.hint}`,
    rule && `  Rule:   ${rule}`,
    lessonUrl && `  Lesson: ${lessonUrl} (served while --open runs)`,
    `  Repeat: ${repeat}`,
    file && `  Run:    ${file} (to watch it, repeat with --open)`,
    finding.visualization && `  Page:   ${finding.visualization} (the course's visualization; open it in a browser)`,
    stacks && `\n${stacks.trimEnd().replace(/^(?=.)/gm, '    ')}`,
  ]
    .filter(Boolean)
    .join('\n');
}
