// What Next change and Previous change do. A figure has neither, and does not download this module.

import { findPreviousChange, nextChange } from '../../moves/next-change/changes.js';
import type { Context } from '../playback-commands.js';
import { captionAt, isHit, stepForward } from './stepping.js';

/** Goes to the next or the previous change, or to a caption or a breakpoint on the way. */
export function stepToChange(context: Context, direction: 1 | -1, limitMs?: number): void {
  const { store, player } = context;
  store.say('');
  player.pause();
  if (direction < 0) player.seek(previousStop(context));
  else skipToChange(context, limitMs);
}

function skipToChange(context: Context, limitMs?: number): void {
  const { store, run } = context;
  const { step: from, timeMs, events: since } = run.frame().header;
  const caption = captionAt(context, from);
  const advance = () => {
    if (!stepForward(context)) return false;
    const { step } = run.frame().header;
    return !isHit(context, step) && captionAt(context, step) === caption;
  };
  if (nextChange(run, advance, limitMs) !== 'gaveUp') return;
  const passedMs = Math.round(run.frame().header.timeMs - timeMs);
  // Any other campaign would have been a stop.
  const hasIgnored = run.lastEvents({ since, kinds: ['becomePreCandidate', 'becomeCandidate'] }).length > 0;
  store.liveStore.say((t) => t.toolbar[hasIgnored ? 'onlyIgnoredCampaigns' : 'noChange'](passedMs));
}

function previousStop(context: Context): number {
  const { store, run } = context;
  let low = Math.max(findPreviousChange(run), store.liveStore.breakpoints.previousHitStep(run));
  let high = Math.max(0, run.frame().header.step - 1);
  // If the caption of the step before began later than that, a binary search finds its first step.
  const caption = captionAt(context, high);
  while (low < high && captionAt(context, low) !== caption) {
    const middle = Math.floor((low + high) / 2);
    if (captionAt(context, middle) === caption) high = middle;
    else low = middle + 1;
  }
  return low;
}
