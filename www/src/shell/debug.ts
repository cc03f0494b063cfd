import type { Cluster } from '../engine.js';
import { withPanelWords } from '../i18n/index.js';
import type { Commands } from '../model/commands.js';
import { loadModule } from '../state/failure.js';
import { needing, paused } from '../state/playback-commands.js';
import type { Store } from '../state/store.js';
import { moveTo, positionOf } from '../state/story/pacing.js';
import { pacedRun } from '../state/story/story.js';
import { TEXT_INTERVAL_MS } from './scheduler.js';

const MAX_FRAME_MS = 500;

/** The command of every "Debug this" button. Given a step instead of an event, it stops at the rule that decided that step. */
export const debug = paused(
  needing(
    'cluster',
    ({ store, run }, target: Commands['debug']) => void store.report(repeatStep(store, run, target).then(() => '')),
  ),
);

async function repeatStep(store: Store, run: Cluster, target: Commands['debug']): Promise<void> {
  const t = await withPanelWords(store.t);
  const advise = (text: string): void => store.set({ notice: { text, problem: false, isDebugAdvice: true } });
  advise(t.debugLoading);
  const { prepareDebugThis } = await loadModule(import('../devtools/debug-this.js'));
  const prepared = await prepareDebugThis(run, target);
  if (!prepared) return advise(t.debugNoEvent);
  if (store.cluster !== run) return;
  const { step, pause } = prepared;
  const goBack = showStep(store, run, step);
  try {
    advise({ line: t.debugAtLine(step), handler: t.debugPaused(step), firefox: t.debugInFirefox }[pause]);
    // Let the page draw first, because it cannot while the debugger has paused it.
    await waitForPaint();
    if (!prepared.run()) return advise(t.debugNeedsTools);
  } finally {
    goBack();
  }
  advise(store.workbench.breakpoints.stopsInRust ? t.debugDone(step) : `${t.debugDone(step)} ${t.debugRunHint}`);
}

/** Moves the run to a step. Returns a function that moves it back, unless the user has moved it since. */
function showStep(store: Store, run: Cluster, step: number): () => void {
  const paced = pacedRun(run);
  const before = positionOf(paced);
  const { branch } = run.frame().header;
  if (before.step === step) return () => {};
  store.set({ isDebugging: true });
  run.seek(step);
  store.changed();
  return () => {
    store.set({ isDebugging: false });
    const now = store.cluster === run ? run.frame().header : null;
    if (now?.branch !== branch || now.step !== step) return;
    moveTo(paced, before);
    store.changed();
  };
}

/**
 * Resolves when the panels have been redrawn. The wait is limited, because a window covered by the developer tools gets
 * no frames.
 */
async function waitForPaint(): Promise<void> {
  const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  await wait(TEXT_INTERVAL_MS);
  for (let frame = 0; frame < 3; frame++) await Promise.race([new Promise(requestAnimationFrame), wait(MAX_FRAME_MS)]);
}
