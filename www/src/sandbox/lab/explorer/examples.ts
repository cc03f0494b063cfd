import type { RuleName } from '../../../analysis/index.js';
import type { Bound, ExplorerForm } from '../../../store/commands/explorer-command.js';

/** Rules that depend on time. A search has no clock, so they are off by default. */
export const TIMING_RULES: readonly RuleName[] = ['preVote', 'checkQuorum', 'voteStickiness'];

const BOUNDS: Record<Bound, string> = {
  timeouts: '2',
  proposals: '1',
  crashes: '0',
  drops: '0',
  duplicates: '0',
  heartbeats: '0',
  reads: '0',
  snapshots: '0',
  changes: '0',
  transfers: '0',
  depth: '',
  states: '1000000',
  terms: '',
  entries: '',
  messages: '',
};

/** The initial form. The rules that are off come from the current run. */
export const DEFAULT_FORM: Omit<ExplorerForm, 'without'> = {
  servers: '3',
  spares: '0',
  begin: 'start',
  promise: '',
  slowDisks: false,
  symmetry: true,
  dropStale: true,
  bounds: BOUNDS,
};

/** A preset search, with the invariant that it violates and the length of its counterexample. */
export interface Example {
  rule: RuleName | null;
  breaks: string | null;
  steps: number;
  form: ExplorerForm;
}

/** From docs/reference/explorer.md, without the rules whose counterexample needs a long prefix. */
export const EXAMPLES: readonly Example[] = [
  example('majority', 'I1', 6, { servers: '4' }, { proposals: '0', terms: '1' }),
  example('persistVote', 'I1', 8, {}, { proposals: '0', crashes: '1' }),
  example('persistTerm', 'I1', 8, {}, { proposals: '0', crashes: '1' }),
  example(
    'persistLog',
    'I4',
    10,
    { slowDisks: true, begin: 'led' },
    { timeouts: '1', proposals: '1', crashes: '1', entries: '2' },
  ),
  example('honestNodes', 'I1', 6, {}, { proposals: '0' }),
  example('electionRestriction', 'I4', 8, {}, { proposals: '0' }),
  example('consistencyCheck', 'I3', 9, { begin: 'led' }, { entries: '3' }),
  example('readIndex', 'I29', 9, { begin: 'led' }, { timeouts: '1', reads: '1' }),
  { rule: null, breaks: null, steps: 0, form: { ...DEFAULT_FORM, without: TIMING_RULES } },
];

/** The example that matches a form, if any. */
export function exampleOf(form: ExplorerForm): Example | undefined {
  return EXAMPLES.find((one) => signature(one.form) === signature(form));
}

function example(
  rule: RuleName,
  breaks: string,
  steps: number,
  form: Partial<ExplorerForm>,
  bounds: Partial<Record<Bound, string>>,
): Example {
  const without = [rule, ...TIMING_RULES];
  return {
    rule,
    breaks,
    steps,
    form: { ...DEFAULT_FORM, ...form, promise: breaks, bounds: { ...BOUNDS, ...bounds }, without },
  };
}

/** A key that does not depend on the order of fields or rules. */
function signature({ bounds, without, ...rest }: ExplorerForm): string {
  return JSON.stringify([Object.entries(rest).sort(), Object.entries(bounds).sort(), [...without].sort()]);
}
