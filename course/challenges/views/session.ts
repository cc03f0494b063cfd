import { batch, computed, signal } from '@preact/signals-core';
import type { Run } from '../../../www/src/engine/run.js';
import { hasReached, type Position, placeOf } from '../../../www/src/scenario/presentation/story.js';
import { moveTo } from '../../../www/src/store/playback/pacing.js';
import { buildStory, pacedRun } from '../../../www/src/store/playback/run-ahead.js';
import type { Source } from '../../../www/src/store/sources/source.js';
import type { Store } from '../../../www/src/store/store.js';
import { copyText } from '../../../www/src/util/clipboard.js';
import {
  Attempt,
  type Challenge,
  decodeMoves,
  encodeMoves,
  type Move,
  type Replay,
  replayWithRule,
  scoreOf,
} from '../index.js';
import type { RunEvent } from '../simulation.js';
import { boundedRun } from './bounded-run.js';
import { invitationTo, linkedMoves, linkedScore, linkName, linkTo, loadChallenge } from './source.js';
import { moveText } from './text.js';

/** A wait plays at the usual speed of a figure, but takes at most this long. */
const SPEED = 0.04;
const MAX_ANIMATION_MS = 1_600;
/** The replay of the deciding moment covers this much of the timeline, at half that speed. */
const REPLAY_SPAN = 50;

/** Whose moves are shown: the learner's, the solution's, or either of these with the rule on. */
export type Scene =
  { kind: 'own' | 'solution'; attempt: Attempt } | (Replay & { kind: 'replay'; attempt: Attempt; of: Scene });

interface State {
  scene: Scene;
  hints: number;
  sawSolution: boolean;
  /** `unreadable` or `replayed`, until the learner changes the moves of a link. */
  link: 'unreadable' | 'replayed' | null;
  /** The link to the learner's moves, or the invitation to beat their score, once it has been asked for. */
  copied: { kind: 'moves' | 'invitation'; url: string; isOnClipboard: boolean } | null;
  /** Where the replay of the deciding moment begins, from then until the next move. */
  replayFrom: Position | null;
}

/** A challenge in one element: the learner's attempt, the help that was asked for, and which run the store shows. */
export class ChallengeSession {
  readonly challenge: Challenge;
  /** What links call it. */
  readonly name: string;
  readonly own: Attempt;
  /** The score of the friend whose link has opened the challenge. */
  readonly toBeat: number | null;
  /** The run of the scene, as the store has it. When the store disposes of it, the session ends. */
  run: Run;
  /** Once the attempt that is shown is solved, the event that the explanation names. */
  explainedEvent: RunEvent | undefined;
  readonly #store: Store;
  readonly #state;
  readonly #isAtEnd = computed(() => {
    const { run } = this.#store;
    return run === null || hasReached(run.frame().header, this.attempt.position);
  });
  readonly #isLookingBack = computed(() => !this.#store.state.playing && !this.isAtEnd);
  readonly #isAtDecision = computed(() => {
    const { run, state } = this.#store;
    const { replayFrom } = this.state;
    const event = this.explainedEvent;
    if (!run || !replayFrom || !event) return false;
    const { header } = run.frame();
    return hasReached(header, state.playing ? replayFrom : event) && header.timeMs < event.timeMs + 1;
  });
  /** Counts the changes of scene, so that one that was slow to open does not replace a later one. */
  #turn = 0;

  private constructor(store: Store, own: Attempt, name: string, { link, hints }: Pick<State, 'link' | 'hints'>) {
    this.#store = store;
    this.challenge = own.challenge;
    this.name = name;
    this.own = own;
    this.toBeat = linkedScore(name);
    const scene: Scene = { kind: 'own', attempt: own };
    this.#state = signal<State>({ scene, hints, sawSolution: false, link, copied: null, replayFrom: null });
    this.run = this.#runOf(own);
  }

  static async open(
    store: Store,
    { text, challenge: attribute = '', moves, hints }: Source,
  ): Promise<ChallengeSession> {
    const challenge = await loadChallenge(text ?? attribute);
    const name = linkName(text ?? attribute, challenge);
    const attempt = await Attempt.start(challenge);
    const linked = moves ?? linkedMoves(name);
    let decoded: Move[] | undefined;
    try {
      decoded = decodeMoves(linked ?? '');
    } catch {
      // The challenge can still be played from its start.
    }
    attempt.replay(decoded ?? []);
    return new ChallengeSession(store, attempt, name, {
      link: !decoded ? 'unreadable' : linked ? 'replayed' : null,
      hints: Math.min(Math.max(0, Math.trunc(Number(hints)) || 0), challenge.hints.length),
    });
  }

  /** Reading it subscribes to every change of the session. */
  get state(): Readonly<State> {
    return this.#state.value;
  }

  /** The attempt that is shown. */
  get attempt(): Attempt {
    return this.state.scene.attempt;
  }

  /** The views show the end of the last move. */
  get isAtEnd(): boolean {
    return this.#isAtEnd.value;
  }

  get isLookingBack(): boolean {
    return this.#isLookingBack.value;
  }

  /** The deciding moment is being replayed, or the run rests there. */
  get isAtDecision(): boolean {
    return this.#isAtDecision.value;
  }

  /** The actions and waits that the learner can make now. */
  get playable(): Move[] {
    return this.attempt === this.own ? this.own.offered().filter(({ type }) => type !== 'answer') : [];
  }

  /** The learner's own attempt is shown, and is not solved yet. */
  get isTrying(): boolean {
    return this.attempt === this.own && !this.own.status.solved;
  }

  /** The learner has not moved yet. */
  get isUntouched(): boolean {
    return this.attempt === this.own && this.own.moves.length === 0;
  }

  get score(): number {
    return scoreOf(this.own.moves.map(({ move }) => move));
  }

  /** The rule that is off must not be named yet. */
  get isSecret(): boolean {
    const { kind, attempt } = this.state.scene;
    return this.challenge.secret === true && kind !== 'replay' && !attempt.status.solved;
  }

  /** The learner's moves, as in a link. */
  get moves(): string {
    return encodeMoves(this.own.moves.map(({ move }) => move));
  }

  /** The store shows `run` for the first time. */
  begin(): void {
    this.#retell();
    this.#report();
  }

  play(move: Move): void {
    const { attempt } = this;
    const before = attempt.position;
    this.#change(() => {
      attempt.play(move);
      this.#retell();
      if (move.type === 'wait') this.#animate(before, attempt.position, SPEED);
    });
  }

  /** Takes back the last move. */
  undo(): void {
    this.#change(() => this.#takeBack(1), { undone: true });
  }

  startOver(): void {
    this.#change(() => this.#takeBack(Number.POSITIVE_INFINITY));
  }

  hint(): void {
    this.#set({ hints: this.state.hints + 1 });
    this.#report();
  }

  showSolution(): Promise<void> {
    return this.#enter(async () => ({ kind: 'solution', attempt: await Attempt.start(this.challenge) }));
  }

  /** Replays the moves that are shown with the rule on, and pauses where Raft stops them. */
  replayWithRule(): Promise<void> {
    const { scene } = this.state;
    const moves = scene.attempt.moves.map(({ move }) => move);
    return this.#enter(async () => ({ kind: 'replay', of: scene, ...(await replayWithRule(this.challenge, moves)) }));
  }

  /** Leaves the replay or the solution. */
  back(): void {
    const { scene } = this.state;
    this.#show(scene.kind === 'replay' ? scene.of : { kind: 'own', attempt: this.own });
    if (scene.attempt !== this.own) scene.attempt.dispose();
  }

  /** Looks at a position of the attempt that is shown. */
  lookAt(position: Position): void {
    this.#store.player?.pause();
    moveTo(pacedRun(this.run), position);
    this.#store.changed();
  }

  /** Plays up to the event that the explanation names, and rests there. */
  replayDecision(): void {
    const event = this.explainedEvent;
    const { story, storyPlayer } = this.#store;
    if (!event || !story || !storyPlayer) return;
    storyPlayer.show(Math.max(0, placeOf(story, event) - REPLAY_SPAN));
    const { step, timeMs } = this.run.frame().header;
    const replayFrom = { step, timeMs };
    this.#set({ replayFrom });
    this.#animate(replayFrom, event, SPEED / 2);
  }

  say(notice: string): void {
    this.#store.say(notice);
  }

  copyLink(): Promise<void> {
    return this.#copy('moves', linkTo(this.name, this.moves));
  }

  /** Offers a link that has the score and not the moves. On a phone, that opens the system's share sheet. */
  async invite(): Promise<void> {
    const url = invitationTo(this.name, this.score);
    const title = this.#store.t.words(this.challenge.title);
    // The link is also shown, so it does not matter if the user closes the sheet.
    if (matchMedia('(pointer: coarse)').matches) navigator.share?.({ title, url }).catch(() => {});
    await this.#copy('invitation', url);
  }

  async #copy(kind: 'moves' | 'invitation', url: string): Promise<void> {
    const isOnClipboard = await copyText(url);
    this.#set({ copied: { kind, url, isOnClipboard } });
  }

  #set(patch: Partial<State>): void {
    this.#state.value = { ...this.#state.peek(), ...patch };
  }

  /** Changes the moves of the attempt that is shown. */
  #change(work: () => void, { undone = false } = {}): void {
    const isOwn = this.attempt === this.own;
    this.#turn++;
    this.#store.player?.pause();
    batch(() => {
      this.say('');
      work();
      this.#set({ replayFrom: null, ...(isOwn && { link: null, copied: null }) });
    });
    if (isOwn) this.#report({ undone });
  }

  #takeBack(count: number): void {
    this.attempt.undo(count);
    this.#show(this.state.scene);
  }

  async #enter(open: () => Promise<Scene>): Promise<void> {
    const turn = ++this.#turn;
    const scene = await open();
    if (turn !== this.#turn) return scene.attempt.dispose();
    this.#show(scene);
    if (scene.kind === 'replay' && scene.stop) this.lookAt(scene.stop);
    if (scene.kind !== 'solution') return;
    this.#set({ sawSolution: true });
    this.#report();
  }

  /** The views get a new run, so that they forget what they knew of later steps. */
  #show(scene: Scene): void {
    this.#turn++;
    batch(() => {
      this.#set({ scene, replayFrom: null });
      this.run = this.#runOf(scene.attempt);
      this.#store.replace(this.run, false);
      this.#retell();
    });
  }

  #runOf(attempt: Attempt): Run {
    const run = boundedRun(
      attempt.run,
      () => ({ start: attempt.start, end: attempt.position }),
      () => run === this.run && this.#dispose(),
    );
    return run;
  }

  /** Gives the timeline one numbered mark for each move, and shows its end. */
  #retell(): void {
    const { attempt, run } = this;
    const { t } = this.#store;
    const { event } = this.challenge.explanation;
    this.explainedEvent = event && attempt.status.solved ? attempt.findEvent(event) : undefined;
    const moments = attempt.moves.map((played, i) => {
      const text = { en: moveText(played, 'en', run, t), zh: moveText(played, 'zh', run, t) };
      return { step: played.step, timeMs: played.timeMs, number: i + 1, text };
    });
    const story = buildStory(pacedRun(run), run.frame().header.branch, moments, attempt.start, attempt.position);
    if (this.#store.playback) this.#store.playback.known = story;
    this.lookAt(attempt.position);
  }

  /** Plays from one position to a later one, at `speed` or faster. With reduced motion, it jumps there. */
  #animate(from: Position, to: Position, speed: number): void {
    const { story, player, storyPlayer, playback, state } = this.#store;
    const [start, goal] = story ? [placeOf(story, from), placeOf(story, to)] : [0, 0];
    this.lookAt(state.still || goal <= start ? to : from);
    if (state.still || goal <= start || !player || !storyPlayer || !playback) return;
    player.speed = speed * Math.max(1, (goal - start) / (SPEED * MAX_ANIMATION_MS));
    this.#store.play();
    playback.isPlayingTo = true;
    storyPlayer.stopAt(goal);
  }

  #report({ undone = false } = {}): void {
    const { hints, sawSolution, link } = this.state;
    this.#store.host.notify('challengechange', {
      id: this.challenge.id,
      moves: this.moves,
      hints,
      solved: this.own.status.solved,
      helped: hints > 0 || sawSolution,
      replayed: link === 'replayed',
      undone,
    });
  }

  #dispose(): void {
    this.#turn++;
    const { scene } = this.#state.peek();
    const attempts = [this.own, scene.attempt, ...(scene.kind === 'replay' ? [scene.of.attempt] : [])];
    for (const attempt of new Set(attempts)) attempt.dispose();
  }
}
