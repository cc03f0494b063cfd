// What Step and Back do. The element's API and the console count steps exactly, and do not come here.

import { recentOperations } from '../../analysis/clients/requests.js';
import { isVisibleStep, stateAt } from '../../analysis/events/step-events.js';
import { isSpare } from '../../analysis/index.js';
import { STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { captionOf } from '../../scenario/presentation/caption.js';
import { momentAt } from '../../scenario/presentation/story.js';
import type { Context } from '../playback-commands.js';
import { isInSandbox } from '../queries/sandbox.js';

/** One press passes at most this many steps, because a script may wait for a long time. */
const MAX_SKIPPED = 200;

/** Takes one step. The Sandbox goes on to the nearest step that shows something. */
export function stepOnce(context: Context<Run>, direction: 1 | -1): void {
  const { store, player } = context;
  store.say('');
  player.pause();
  const skips = isInSandbox(store);
  if (direction < 0) player.stepBack(skips ? distanceBack(context) : 1);
  else if (skips) skipForward(context);
  else store.liveStore.stepOrRequest();
}

function distanceBack(context: Context<Run>): number {
  const { step } = context.run.frame().header;
  let distance = 1;
  while (distance < Math.min(step, MAX_SKIPPED) && !isStop(context, step - distance)) distance++;
  return distance;
}

function skipForward(context: Context<Run>): void {
  for (let skipped = 0; skipped < MAX_SKIPPED; skipped++)
    if (!stepForward(context) || isStop(context, context.run.frame().header.step)) return;
}

/** Takes one step, and returns whether another may follow. */
export function stepForward({ store, run }: Context<Run>): boolean {
  const { liveStore } = store;
  if (!store.state.traffic && isOnlySparesDue(run)) {
    liveStore.say((t) => t.toolbar.nothingDue);
    return false;
  }
  return liveStore.stepOrRequest() && !liveStore.breakpoints.isInterrupted;
}

/** Whether a step shows something, begins a caption, or has hit a breakpoint. A violation is a visible event. */
const isStop = (context: Context<Run>, step: number): boolean =>
  isHit(context, step) || isVisibleStep(context.run, step) || captionAt(context, step - 1) !== captionAt(context, step);

export function isHit({ store, run }: Context<Run>, step: number): boolean {
  const hit = store.cluster && store.liveStore.breakpoints.latest(store.cluster);
  return hit?.step === step && hit.branch === run.frame().header.branch;
}

/** Identifies the caption that a step shows. */
export function captionAt({ store, run }: Pick<Context<Run>, 'store' | 'run'>, step: number): unknown {
  const { story } = store;
  if (story?.moments.length) return momentAt(story, stateAt(run, step).frame().header);
  return run.experiment.script?.length ? captionOf(store.summary.scenario, stateAt(run, step).linesCarriedOut()) : null;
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

/** Whether a step shows the same caption as the step before it. */
export const continuesCaption = (context: Pick<Context<Run>, 'store' | 'run'>, step: number): boolean =>
  step > 0 && captionAt(context, step) === captionAt(context, step - 1);
