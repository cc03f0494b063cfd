// The events that an element dispatches when its state changes.

import { effect } from '@preact/signals-core';
import { whileAlive } from '../../store/failure.js';
import type { Notify } from '../../store/runs/run-monitor.js';
import type { Store } from '../../store/store.js';
import { layoutOf } from '../../store/tabs.js';
import { reachedMoment } from '../../ui/controls/caption-view.js';

/** Reports changes of the tab, of playback and of the caption, until `signal` aborts. */
export function reportChanges(store: Store, notify: Notify, signal: AbortSignal): void {
  for (const report of [reportViews, reportPlaying, reportMoments])
    signal.addEventListener('abort', report(store, notify));
}

/** Dispatches `momentchange`. Returns a function that stops it. */
function reportMoments(store: Store, notify: Notify): () => void {
  const current = () => {
    const { run, playback } = store;
    // After a reader's move, playback follows another story, in which the author's captions do not apply.
    const story = playback && playback.story === playback.known ? playback.known : null;
    return { run, story, moment: reachedMoment(store) };
  };
  let reported: Partial<ReturnType<typeof current>> = {};
  const report = () => {
    const now = whileAlive(current);
    if (!now?.run || (now.run === reported.run && now.story === reported.story && now.moment === reported.moment))
      return;
    reported = now;
    notify('momentchange', { number: now.moment?.number ?? 0, inStory: now.story !== null });
  };
  return effect(() => {
    // This subscribes to the position, which `report` reads later.
    whileAlive(current);
    // Report after the calls queued for a new run, so that a page that opens at step 3 gets no event for step 0.
    setTimeout(report);
  });
}

/** Dispatches `playingchange`. Returns a function that stops it. */
function reportPlaying(store: Store, notify: Notify): () => void {
  const isPlaying = (): boolean => store.player?.playing ?? false;
  let reported = false;
  // A pause that ends in the same task is no change, as when the engine takes over from a recording.
  const report = (): void => {
    if (isPlaying() === reported) return;
    reported = !reported;
    notify('playingchange', { playing: reported });
  };
  const stop = effect(() => {
    // Each change of the player also counts as one of the run.
    void store.run;
    if (isPlaying() !== reported) queueMicrotask(report);
  });
  return () => {
    stop();
    queueMicrotask(report);
  };
}

/** Dispatches `viewchange`. Returns a function that stops it. */
function reportViews(store: Store, notify: Notify): () => void {
  let reported = store.state.tab;
  // Only the latest tab is reported. Otherwise a page that copies each event into `tab` would switch between tabs forever.
  const report = () => {
    const { tab } = store.state;
    if (tab === reported) return;
    reported = tab;
    notify('viewchange', { layout: layoutOf(tab), tab });
  };
  return effect(() => {
    if (store.state.tab !== reported) queueMicrotask(report);
  });
}
