// What Step and Back do. The element's API and the console count steps exactly, and do not come here.

import { STATUS } from '../engine/frame.js';
import type { Run } from '../engine/run.js';
import { captionOf } from '../model/caption.js';
import { isSpare } from '../model/index.js';
import { recentOperations } from '../model/requests.js';
import { isVisibleStep, stateAt } from '../model/step-events.js';
import { momentAt } from '../model/story.js';
import { layoutOf } from '../model/tabs.js';
import type { Context } from './playback-commands.js';
import type { Store } from './store.js';

/** One press passes at most this many steps, because a script may wait for a long time. */
const MAX_SKIPPED = 200;

/** The site's Sandbox is the page that its own links lead to. */
export function isSiteSandbox({ state: { home } }: Store): boolean {
  const pageOf = ({ origin, pathname }: URL | Location) => origin + pathname.replace(/index\.html$/, '');
  return home !== null && pageOf(home) === pageOf(location);
}

/** Takes one step. The site's Sandbox goes on to the nearest step that shows something. */
export function stepOnce(context: Context<Run>, direction: 1 | -1): void {
  const { store, player } = context;
  store.say('');
  player.pause();
  const isSandbox = !store.host.markup.isCompact() && layoutOf(store.state.tab) === 'sandbox';
  const skips = isSandbox && store.cluster !== null && isSiteSandbox(store);
  if (direction < 0) player.stepBack(skips ? distanceBack(context) : 1);
  else if (skips) skipForward(context);
  else store.workbench.stepOrOperate();
}

function distanceBack(context: Context<Run>): number {
  const { step } = context.run.frame().header;
  let distance = 1;
  while (distance < Math.min(step, MAX_SKIPPED) && !isStop(context, step - distance)) distance++;
  return distance;
}

function skipForward(context: Context<Run>): void {
  const { store, run } = context;
  const { workbench } = store;
  for (let skipped = 0; skipped < MAX_SKIPPED; skipped++) {
    if (!store.state.traffic && isOnlySparesDue(run)) {
      workbench.say((t) => t.toolbar.nothingDue);
      return;
    }
    if (!workbench.stepOrOperate() || workbench.breakpoints.isInterrupted) return;
    if (isStop(context, run.frame().header.step)) return;
  }
}

/** Whether a step shows something, begins a caption, or has hit a breakpoint. A violation is a visible event. */
function isStop({ store, run }: Context<Run>, step: number): boolean {
  const { story, cluster } = store;
  const hit = cluster && store.workbench.breakpoints.latest(cluster);
  if (hit?.step === step && hit.branch === run.frame().header.branch) return true;
  const captionAt = (at: number) => {
    const state = stateAt(run, at);
    return story?.moments.length
      ? momentAt(story, state.frame().header)
      : captionOf(store.summary.scenario, state.linesCarriedOut());
  };
  return isVisibleStep(run, step) || captionAt(step - 1) !== captionAt(step);
}

/** Whether nothing but the timers of spares can happen until the user acts. */
function isOnlySparesDue(run: Run): boolean {
  const frame = run.frame();
  const { header, servers, messages } = frame;
  return (
    header.step === header.headStep &&
    servers.every((one) => isSpare(one) || (one.status !== STATUS.up && one.pendingWrites === 0)) &&
    servers.every((a) => servers.every((b) => !frame.link(a.id, b.id)?.flapping)) &&
    messages.slice(0, header.messages).every(({ arrivesMs }) => arrivesMs < 0) &&
    recentOperations(run).every(({ outcome }) => outcome !== null) &&
    run.linesCarriedOut() >= (run.experiment.script?.length ?? 0)
  );
}
