// A Sandbox without a page: its store, and what a user does to it between two presses.

import { Cluster, MEMBER } from '../src/engine.js';
import { en } from '../src/i18n/en/index.js';
import { LiveStore } from '../src/store/live/live-store.js';
import { type Markup, NO_MARKUP } from '../src/store/page-services.js';
import { buildSession, type Session } from '../src/store/session/session.js';
import { restore } from '../src/store/session/session-restore.js';
import { Store } from '../src/store/store.js';
import { runViewOf } from '../src/store/ui-state.js';

/** The simulated time of one frame of playback. */
const FRAME_MS = 5;

export function storeWith(run: Cluster | null, markup: Markup = NO_MARKUP): Store {
  const scheduler = { now: () => 0, request: () => 0, cancel() {} };
  const store = new Store(en, { scheduler, markup, notify() {}, announce() {} }, {});
  store.loader.createLiveStore(LiveStore);
  if (run) store.open(run);
  return store;
}

/** Five voters and three spares. A leader has committed its first entry. */
export async function openSandbox(seed = 1): Promise<Store> {
  const run = await Cluster.create({ servers: 5, spares: 3, seed });
  run.advance(600);
  return storeWith(run);
}

export const runOf = (store: Store): Cluster => store.cluster as Cluster;
export const stepOf = (store: Store): number => runOf(store).frame().header.step;

/** Plays, and returns the members by then. */
export function play(store: Store, ms = 1_000): { voters: number[]; learners: number[] } {
  for (let passed = 0; passed < ms; passed += FRAME_MS) {
    runOf(store).advance(FRAME_MS);
    store.liveStore.makeDueRequests();
  }
  const { servers } = runOf(store).frame();
  const those = (flag: number) => servers.filter(({ member }) => member & flag).map(({ id }) => id);
  return { voters: those(MEMBER.voter), learners: those(MEMBER.learner) };
}

/** Stores the session, lets `change` edit it, and opens it in a new store. */
export async function reload(store: Store, change: (session: Session) => void = () => {}): Promise<Store> {
  const shown = { run: runOf(store), source: {}, view: runViewOf(store.state), replacedBy: 'other' as const };
  const session = structuredClone(buildSession(store, {}, shown).session);
  store.dispose();
  change(session);
  const again = storeWith(null);
  const restored = await restore(session, again);
  if (restored) again.open(restored.shown.run, restored.shown.view);
  return again;
}

/** Opens the run as its link does: the recording, and nothing beside it. */
export async function followLink(store: Store, markup: Markup = NO_MARKUP): Promise<Store> {
  const run = await Cluster.load(runOf(store).pack());
  store.dispose();
  return storeWith(run, markup);
}
