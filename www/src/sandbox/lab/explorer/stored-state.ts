import type { Counterexample, Exploration, ExplorerProgress, RuleName } from '../../../analysis/index.js';
import * as is from '../../../engine/arguments.js';
import { COUNTS, type ExplorerForm, SIZES } from '../../../store/commands/explorer-command.js';
import { amount, count, objectWith, orNull, rules, scenario, text } from '../../../store/session/stored-shapes.js';
import type { Search } from './explorer.js';

/** The explorer state that is stored in the session. */
export interface ExplorerNotes {
  form: Omit<ExplorerForm, 'without'>;
  without: readonly RuleName[] | null;
  search: Search | null;
}

const progress = {
  states: count,
  depth: count,
  frontier: count,
  bytes: count,
  tableBytes: count,
  perDepth: is.list(count, 100_000),
  verdict: is.oneOf('exhausted', 'violated', 'depthReached', 'statesReached'),
};
const always = Object.keys(progress).filter((name) => name !== 'verdict');
const counterexample = objectWith<Counterexample>({
  invariants: is.list(objectWith({ id: is.text, name: is.text, statement: text })),
  steps: count,
  scenario,
});
const search = objectWith<Search>({
  status: is.oneOf('running', 'ended', 'cancelled'),
  perSecond: orNull(amount),
  progress: objectWith<ExplorerProgress>(progress, always),
  result: orNull(objectWith<Exploration>({ ...progress, counterexample: orNull(counterexample) }, always)),
});

export const explorerNotes = objectWith<ExplorerNotes>({
  form: objectWith({
    servers: is.text,
    spares: is.text,
    begin: is.oneOf('start', 'led'),
    promise: is.text,
    slowDisks: is.boolean,
    symmetry: is.boolean,
    dropStale: is.boolean,
    bounds: objectWith(Object.fromEntries([...COUNTS, ...SIZES].map((name) => [name, is.text]))),
  }),
  without: orNull(rules),
  search: orNull(search),
});
