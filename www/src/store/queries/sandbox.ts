import type { Store } from '../store.js';
import { layoutOf } from '../tabs.js';

/** Whether an application shows a `Cluster` in its Sandbox, as opposed to its Lab. */
export const isInSandbox = (store: Store): boolean =>
  store.surface.isSandbox && store.cluster !== null && layoutOf(store.state.tab) === 'sandbox';

/** Whether Add server skips the learner. */
export const addsVoterAtOnce = (store: Store): boolean =>
  store.summary.rules.some(({ name, on }) => !on && name === 'catchUpBeforeVote');
