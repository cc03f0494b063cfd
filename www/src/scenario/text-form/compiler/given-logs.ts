// Compiles given logs to the history that leads to them (docs/course/logs.md).

import { RaftError } from '../../../engine/error.js';
import { arriving } from '../../../engine/loading/module.js';
import type { RuleName, Scenario, ScriptStep } from '../../../engine.js';
import type { Impossibility } from '../../../workshop.js';
import { outline } from '../outline.js';
import { inLine } from '../parser/line.js';
import { textError } from '../reasons.js';
import type { Json, Script, Statement } from '../script.js';
import { ROUND_TRIP_MS } from '../timing.js';
import { range, ScriptDraft } from './draft.js';

/** The limits of the analysis. */
const LIMITS = { servers: 7, entries: 16 };

interface History {
  scenario: Scenario;
  withoutNoOp: boolean;
}

/** Adds the history. */
export async function giveLogs(
  draft: ScriptDraft,
  lines: Extract<Statement, { type: 'log' }>[],
  script: Script,
): Promise<void> {
  const { servers } = draft.scenario.cluster;
  const given = new Map<number, { terms: number[]; line: number }>();
  for (const { logs, line } of lines) {
    draft.line = line;
    for (const { server, terms } of logs) {
      if (server < 1 || server > servers) throw draft.error(textError('notInCluster', { server, count: servers }));
      if (given.has(server)) throw draft.error(textError('namedTwice', { server }));
      if (servers > LIMITS.servers || terms.length > LIMITS.entries)
        throw draft.error(textError('logsTooLarge', LIMITS));
      given.set(server, { terms, line });
    }
  }
  const logs = range(servers).map((server) => given.get(server)?.terms ?? []);
  const { Workshop } = await arriving(import('../../../workshop.js'));
  const { reachability } = await Workshop.shared().analyzeLogs(JSON.stringify(logs));
  if (reachability.verdict === 'undecided') throw draft.error(textError('logsUndecided', {}));
  if (reachability.verdict === 'impossible') {
    const [error, server] = explain(reachability.contradiction);
    throw inLine(given.get(server ?? 0)?.line ?? draft.line, error);
  }

  const { history } = reachability;
  if (!(await addHistory(draft, history))) {
    const { cluster } = script.settings;
    const settings = (await settingsInTheWay(script, history)).join(', ');
    if (!cluster || !settings) throw draft.error(textError('logsUndecided', {}));
    throw inLine(cluster.line, textError('logsWithSettings', { settings }));
  }
  // Each AppendEntries has one entry, and a leader may have to go back through every index.
  draft.repairMs = ROUND_TRIP_MS * Math.max(...logs.map((terms) => terms.length));
}

/** Returns whether the history leads to its logs in the draft's cluster. */
function addHistory(draft: ScriptDraft, { scenario, withoutNoOp }: History): Promise<boolean> {
  const { rules = {} } = draft.scenario.cluster;
  // The history needs every rule on, but for these. Without vote-stickiness, it does not need its clock jumps either.
  const needed: Partial<Record<RuleName, boolean>> = { noOp: !withoutNoOp, checkQuorum: false, voteStickiness: false };
  const switched = (Object.keys({ ...rules, ...needed }) as RuleName[]).filter(
    (rule) => (rules[rule] ?? true) !== (needed[rule] ?? true),
  );
  const setRules = (to: typeof rules) =>
    switched.map((rule): ScriptStep => ({ do: { type: 'setRule', rule, on: to[rule] ?? true } }));
  const history = scenario.script
    .filter((step) => step.do?.type !== 'jumpClock')
    .map(({ caption: _, expect, ...step }): ScriptStep => (expect ? { when: expect, withinMs: 1 } : step));
  return draft.addIfPossible([...setRules(needed), ...history, ...setRules(rules)]);
}

/** The settings of the `cluster` line that the history fails with, such as `options.compactEvery`. They are tried one by one. */
async function settingsInTheWay(script: Script, history: History): Promise<string[]> {
  const worksWith = (json: Json) => {
    const draft = new ScriptDraft(outline({ ...script, settings: { ...script.settings, cluster: { json, line: 1 } } }));
    // A setting may be invalid without one that has been left out.
    return addHistory(draft, history).catch((error) => (error instanceof RaftError ? false : Promise.reject(error)));
  };
  let kept: Json = {};
  if (!(await worksWith(kept))) return [];
  const inTheWay: string[] = [];
  for (const [group, value] of Object.entries(script.settings.cluster?.json ?? {})) {
    const fields = Object(value) === value ? Object.entries(value as Json) : [undefined];
    for (const field of fields) {
      const more = { ...kept, [group]: field ? { ...Object(kept[group]), [field[0]]: field[1] } : value };
      if (await worksWith(more)) kept = more;
      else inTheWay.push(field ? `${group}.${field[0]}` : group);
    }
  }
  return inTheWay;
}

/** The error, and the server whose line shows the cause. */
function explain(found: Impossibility): [error: RaftError, server?: number] {
  if (found.property === 'monotoneLog')
    return [textError('logsDecrease', { server: found.server, index: found.index }), found.server];
  if (found.property === 'electionRestriction') return [textError('logsUnelectable', { term: found.term })];
  const {
    servers: [a, b],
    term,
  } = found;
  if (found.property === 'electionSafety') return [textError('logsTwoLeaders', { a, b, term }), b];
  return [textError('logsMismatch', { a, b, term, index: found.index, differsAt: found.differsAt }), b];
}
