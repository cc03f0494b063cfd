// The commands that need no engine. `commands/handlers.ts` has the whole table.

import { nextMark } from '../analysis/events/timeline-marks.js';
import type { Selection } from '../analysis/index.js';
import { type Ability, can, type Run, type RunWith } from '../engine/run.js';
import type { Cluster } from '../engine.js';
import { hasReached, parseMoment } from '../scenario/presentation/story.js';
import type { Commands } from './commands/commands.js';
import { moveTo, positionOf } from './playback/pacing.js';
import type { Player } from './playback/player.js';
import { captionMoments, pacedRun, resolveMoment } from './playback/run-ahead.js';
import type { Store } from './store.js';

type PlaybackCommand =
  | ('togglePlay' | 'speed' | 'step' | 'end' | 'seekStep' | 'seekTime' | 'seekStory' | 'moment' | 'mark')
  | ('stepOnce' | 'select' | 'focus' | 'quorums' | 'explain' | 'showPanel' | 'reset');

export type Handler<Detail> = (store: Store, detail: Detail) => void;

export interface Context<R extends Run = Cluster> {
  store: Store;
  run: R;
  player: Player;
}

/** Makes a handler that needs a run, and does nothing without one. */
export function onRun<Detail>(handle: (context: Context<Run>, detail: Detail) => void): Handler<Detail> {
  return (store, detail) => {
    const { run, player } = store;
    if (!run || !player) return;
    handle({ store, run, player }, detail);
    store.changed();
  };
}

/** Like `onRun`, but the handler also does nothing if the run lacks `ability`. */
export function needing<A extends Ability, Detail>(
  ability: A,
  handle: (context: Context<RunWith<A>>, detail: Detail) => void,
): Handler<Detail> {
  return onRun((context, detail) => can(context.run, ability) && handle(context as Context<RunWith<A>>, detail));
}

/** Makes a handler pause playback first. It is for commands that move to another moment. */
export function paused<Detail>(handle: Handler<Detail>): Handler<Detail> {
  return (store, detail) => {
    store.player?.pause();
    store.storyPlayer?.begin();
    handle(store, detail);
  };
}

export const PLAYBACK_COMMANDS: { [K in PlaybackCommand]: Handler<Commands[K]> } = {
  togglePlay: onRun(togglePlay),
  speed: onRun(({ player }, speed) => {
    player.speed = speed;
  }),
  step: onRun(({ store, player }, steps) => {
    store.say('');
    if (steps < 0) player.stepBack(-steps);
    else player.step(steps);
  }),
  stepOnce: (store, direction) => PLAYBACK_COMMANDS.step(store, direction),
  end: onRun(({ store, run, player }) => {
    store.say('');
    if (can(run, 'cluster') && store.liveStore.breakpoints.aim(null)) player.fastForward(run.frame().header.headStep);
    else store.playback?.toEnd();
  }),
  seekStep: onRun(({ player }, step) => player.seek(step)),
  seekTime: paused(onRun(({ run }, timeMs) => run.seekTime(Math.min(timeMs, run.frame().header.endTimeMs)))),
  seekStory: paused(onRun(({ store }, at) => store.storyPlayer?.show(at, store.story))),
  moment: paused(onRun(showMoment)),
  mark: onRun(jumpToMark),

  select,
  focus(store, focus) {
    store.set({ focus });
    // Of the Sandbox's tabs, only Inspect and Events have the entry's drawing.
    if (focus?.kind === 'entry' && ['spacetime', 'algorithm', 'rules'].includes(store.state.tab))
      store.showTab('inspect');
  },
  quorums: onRun(
    ({ store, run }, quorums) =>
      (can(run, 'events') || store.loader.source.recorded !== undefined) && store.set({ quorums }),
  ),
  explain: needing('events', (context, event) => {
    if (event === null) context.store.set({ explained: null, focus: null, subject: null, asksWhy: false });
    else explain(context, event, null);
  }),
  showPanel: (store, tab) => store.showTab(tab),
  reset: (store) => store.loader.reset(),
};

function togglePlay({ store, player }: Context<Run>): void {
  if (!player.playing) {
    store.play();
    return;
  }
  // A reader pauses to finish a sentence, so the coming caption stays. At a stop, the figure shows that stop's caption.
  const { storyPlayer, story } = store;
  if (story?.stops.every(({ at }) => at !== storyPlayer?.timeMs)) storyPlayer?.hold();
  player.pause();
}

function select(store: Store, selection: Selection): void {
  store.set({ selection, focus: selection });
  // Announce the selected server, because keyboard shortcuts now act on it.
  if (selection.kind === 'server') store.host.announce('select', store.t.serverName(selection.id));
  // The list of actions stays open, so that the user sees the row of what they choose in the server's menu.
  if (selection.kind === 'server' && store.state.tab === 'events' && store.state.showsActions) return;
  // Diagram and Algorithm follow the selection themselves.
  if (['events', 'rules'].includes(store.state.tab)) store.showTab('inspect');
}

export function explain({ store, run }: Context<Run>, event: number | null, subject: Selection | null): void {
  const explained = event === null ? null : ([run.frame().header.branch, event] as const);
  const focus = explained ? ({ kind: 'event', branch: explained[0], id: explained[1] } as const) : subject;
  // `subject` is copied, so that asking about it again counts as a change and explains its current state.
  store.set({ explained, focus, subject: subject && { ...subject }, asksWhy: true });
  store.showTab('events');
}

function showMoment({ store }: Context<Run>, moment: string): void {
  // Validate the moment first: `rejoin` discards the user's actions, which an invalid moment must not cause.
  if (store.playback?.known) parseMoment(moment, store.playback.known.moments);
  store.playback?.rejoin();
  const { run, cluster } = store;
  const story = store.playback?.known;
  if (!run) return;
  const paced = pacedRun(run);
  if (story && run.frame().header.branch !== story.branch) cluster?.switchBranch(story.branch, 0);
  const before = positionOf(paced);
  try {
    moveTo(paced, resolveMoment(run, moment, story?.moments ?? captionMoments(run)));
    store.say('');
  } catch (error) {
    moveTo(paced, before);
    throw error;
  }
}

/** Goes to the next or previous mark of the timeline, and names it. */
function jumpToMark({ store, run, player }: Context<Run>, direction: 1 | -1): void {
  const { markers } = store.summary;
  const { header } = run.frame();
  const stops = store.playback?.stops ?? [];
  const stop =
    direction > 0 ? stops.find((one) => !hasReached(header, one)) : stops.findLast((one) => !hasReached(one, header));
  if (stop) PLAYBACK_COMMANDS.moment(store, String(stop.number));
  if (stops.length > 0) return;
  const mark = nextMark(store.loader.liveStore?.foldMoves(markers) ?? markers, run.frame().header.step, direction);
  if (!mark) {
    store.say(store.t.noMark(direction));
    return;
  }
  player.seek(mark.step);
  // A violation's marker names its invariant only from that step on.
  const there = markers.filter(({ step }) => step === mark.step);
  const named = run.markers({ since: there[0]?.id ?? 0, commits: false, limit: there.length });
  store.say(store.t.markName(nextMark(named, mark.step - 1, 1) ?? mark));
}
