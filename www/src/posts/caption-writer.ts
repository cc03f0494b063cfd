// Writes the captions of a post: one for each move, and one at each step where something followed from it.

import type { Cluster } from '../engine.js';
import { languageIn, type Strings } from '../i18n/index.js';
import type { RecordedMove } from '../model/directed-move.js';
import { logHas } from '../model/milestones/index.js';
import { eventsOfStep } from '../model/step-events.js';
import { type StagedEntry, stagedEntries } from '../moves/staging/staged-entries.js';
import { CAPTION_WORDS, POST_WORDS } from '../narration/moves/caption-strings.js';
import { describeLostElection, describeSplitVote } from '../narration/moves/elections.js';
import { describeCluster, narrate, type UserMove } from '../narration/moves/narrate.js';
import { requestsOf } from '../narration/moves/requests.js';
import { pickSentences, type Sentence, say, type Topic } from '../narration/moves/sentences.js';
import { type Names, Situation } from '../narration/moves/situation.js';
import { describeDirected, directedWords } from '../narration/moves/staging/describe.js';
import { isOverwritten } from '../narration/moves/writes.js';
import { describeStep } from '../narration/steps/describe-step.js';
import { TRAFFIC_CLIENT } from '../state/operator.js';
import { pictureKey } from '../state/story/story-pictures.js';
import type { Caption } from './annotations.js';
import { type TurningPoint, TurningPoints } from './turning-points.js';

/** The reader of a post cannot act on advice. */
const NO_ADVICE = { offersHeal: false, offersRestart: false };

/** What is told at the step of a turning point. */
const TOPICS_AT: Record<Exclude<TurningPoint['type'], 'electionLost' | 'splitVote'>, readonly Topic[]> = {
  elected: ['violation', 'newLeader', 'rival'],
  steppedDown: ['stepDown'],
  committed: ['request'],
  overwritten: ['violation', 'request'],
  lost: ['violation'],
  snapshotInstalled: ['snapshot'],
  violation: ['violation'],
};
/** The topics that describe a state. Each is told at the step from which it holds. */
const STATE_TOPICS: readonly Topic[] = ['answer', 'obstacle', 'membership', 'leader', 'rival', 'detail'];

/** Create it while the run is at the last step of the post. Its methods move the run. */
export class CaptionWriter {
  readonly #run: Cluster;
  readonly #t: Strings & Names;
  readonly #words: (typeof POST_WORDS)['en'];
  readonly #hasTraffic: boolean;
  readonly #end: number;
  readonly #points: TurningPoints;
  /** By step. A caption's `move` comes first, and is never left out. */
  readonly #drafts = new Map<number, { timeMs: number; move: string; sentences: Sentence[] }>();
  /** The requests that have no answer at the end. */
  readonly #waiting: UserMove[] = [];
  readonly #moveSteps = new Set<number>();
  readonly #directed: readonly RecordedMove[];
  #lastNarrated: UserMove | undefined;

  constructor(run: Cluster, t: Strings, hasTraffic: boolean, directed: readonly RecordedMove[]) {
    this.#directed = directed;
    this.#run = run;
    this.#t = { ...t, moveWords: CAPTION_WORDS[languageIn(t.tag)], ignoredClient: TRAFFIC_CLIENT };
    this.#words = POST_WORDS[languageIn(t.tag)];
    this.#hasTraffic = hasTraffic;
    this.#end = run.frame().header.step;
    this.#points = new TurningPoints(run, TRAFFIC_CLIENT);
  }

  /** A sentence is left out if it has been told since the last move or election. */
  captions(): Caption[] {
    const space = languageIn(this.#t.tag) === 'zh' ? '' : ' ';
    let told: string[] = [];
    return [...this.#drafts]
      .sort(([a], [b]) => a - b)
      .flatMap(([step, { timeMs, move, sentences }]) => {
        if (this.#moveSteps.has(step) || sentences.some(({ topic }) => topic === 'newLeader')) told = [];
        const picked = pickSentences(sentences.filter(({ text }) => !told.includes(text)));
        told.push(...picked);
        const text = [move, ...picked].filter(Boolean).join(space);
        return text ? { step, timeMs, text } : [];
      });
  }

  /** Describes the cluster as it is at step `end`. Without a move, the way to the first leader is all there is to see. */
  addOpening(end: number, isWholePost: boolean): void {
    const describe = (): Sentence[] => describeCluster(this.#run, this.#t, NO_ADVICE).sentences;
    if (isWholePost) {
      this.#run.seek(0);
      this.#add('', describe());
    }
    for (const point of this.#points.between(0, end))
      if (point.type === 'splitVote' || point.type === 'violation') this.#addTurningPoint(point);
    this.#seekFirstLike(0, end, () => [describe(), this.#picture()]);
    this.#add('', describe());
  }

  /** Describes a move, and what follows up to step `end`. The answer to a request is told whenever it comes. */
  addMove(move: UserMove, end: number): void {
    const start = move.step + move.actions.length;
    this.#moveSteps.add(start);
    this.#run.seek(start);
    const first = narrate(this.#run, move, this.#t, NO_ADVICE);
    const [action] = move.actions;
    const isRequest = Boolean(first && action && 'client' in action);
    if (!first) this.#add(describeStep(this.#run, start, this.#t));
    // A snapshot that is taken at once needs no announcement.
    else if (
      action?.type === 'snapshot' &&
      !move.refused &&
      !this.#run.frame().servers.some((one) => one.takingSnapshot)
    )
      this.#add(first.result);
    else this.#add(first.move, action && 'voters' in action ? only(first.sentences, ['membership']) : []);
    // A dropped or delivered message may decide the move before it.
    if (first || !(action && 'message' in action)) this.#lastNarrated = first && !isRequest ? move : undefined;

    for (const point of this.#points.between(move.step, end)) this.#addTurningPoint(point);
    // Between the presses of a staged run no time passes, so nobody waits for a leader.
    const isInterlude = this.#directed.length > 0 && end === start && end < this.#end && !move.refused;
    if (isRequest) this.#addAnswers(move, end);
    else if (first || end > start) this.#addState(start, end, Boolean(first) && !isInterlude);
  }

  /** Gives a directed move one caption, at its last step, and describes what follows up to step `end`. */
  addDirected(move: RecordedMove, end: number): void {
    this.#moveSteps.add(move.end);
    this.#lastNarrated = undefined;
    this.#run.seek(move.end);
    const [summary = '', ...details] = describeDirected(this.#run, move, this.#t);
    const { sentences } = describeCluster(this.#run, this.#t, { ...NO_ADVICE, since: move.begin });
    const rivals =
      move.move.kind === 'elect' ? say('detail', ...only(sentences, ['rival']).map(({ text }) => text)) : [];
    this.#add(summary, [...say('detail', ...details), ...only(sentences, ['violation', 'request']), ...rivals]);
    for (const point of this.#points.between(move.end, end)) this.#addTurningPoint(point);
  }

  /** Says how the run ends, unless the last caption still describes it. */
  addEnding(): void {
    for (const entry of stagedEntries(this.#run, this.#directed)) this.#addOverwrite(entry);
    const last = Math.max(...this.captions().map(({ step = 0 }) => step));
    this.#seekFirstLike(last, this.#end, () => this.#picture());
    const now = this.#situation();
    const waiting = this.#waiting.flatMap((move) => {
      const then = this.#situation(move);
      const calls = requestsOf(then, move).flatMap(({ call }) => (isOverwritten(then, call) ? [] : call));
      return calls.map((call) => (call.kind === 'get' ? this.#words.readOf(call.key) : then.entries([call])));
    });
    if (!this.#drafts.get(last)?.sentences.some(({ text }) => text === this.#words.stillWaiting))
      this.#add('', say('detail', ...waiting.map(this.#words.unanswered)));
    if (this.#run.frame().header.step === last) return;
    const { leader, members } = now.network;
    const equal = members.filter(
      (one) => one !== leader && one.lastIndex === leader?.lastIndex && one.lastTerm === leader.lastTerm,
    );
    // Equal last entries prove equal logs only while Raft's guarantees hold.
    if (leader && equal.length > 0 && now.isSafe)
      this.#add('', say('leader', this.#words.sameLogs(now.name(leader), now.names(equal), equal.length)));
    else this.#add('', describeCluster(this.#run, this.#t, NO_ADVICE).sentences);
  }

  /** A client's write has its own sentence, which does not say that a majority stored it. */
  #addOverwrite({ entry, step, holders, tally }: StagedEntry): void {
    const isOnMajority = 2 * tally.have > tally.total;
    if (entry.kind === 'command' && !isOnMajority) return;
    const losers = (): number[] => holders.filter((id) => logHas(this.#run, id, entry) === false);
    this.#seekFirstLike(step, this.#end, losers);
    const now = this.#situation();
    const { leader } = now.network;
    const isTruncated = eventsOfStep(this.#run, this.#run.frame().header.step).some(
      ({ kind }) => kind === 'entriesTruncated',
    );
    if (!leader || !isTruncated || losers().length === 0) return;
    const draft = this.#drafts.get(this.#run.frame().header.step);
    // That a server has caught up is the same news.
    if (draft) draft.sentences = draft.sentences.filter(({ topic }) => topic !== 'detail');
    const { overwrites } = directedWords(this.#t);
    this.#add(
      '',
      say('request', overwrites(now.name(leader), entry.index, entry.term, now.names(losers()), isOnMajority)),
    );
  }

  #addTurningPoint(point: TurningPoint): void {
    this.#run.seek(point.step);
    if (point.type !== 'splitVote' && point.type !== 'electionLost') {
      const { sentences } = describeCluster(this.#run, this.#t, { ...NO_ADVICE, since: point.step - 1 });
      this.#add('', only(sentences, TOPICS_AT[point.type]));
      return;
    }
    const now = this.#situation();
    if (point.type === 'splitVote') this.#add('', say('elections', describeSplitVote(now, point)));
    else if (point.refusers.length === 0 && !now.network.hasQuorum(now.server(point.server)))
      this.#add('', say('elections', this.#words.cannotWin(now.name(point.server), point.preVote)));
    else this.#add('', say('elections', describeLostElection(now, point)));
  }

  #addAnswers(move: UserMove, end: number): void {
    for (const [i, action] of move.actions.entries()) {
      const request: UserMove = { step: move.step + i, actions: [action] };
      const start = move.step + move.actions.length;
      const tell = () => narrate(this.#run, request, this.#t, NO_ADVICE);
      const explain = (): Sentence[] => only(tell()?.sentences, ['answer', 'obstacle']);
      const answered = 'client' in action ? this.#points.answerStep(action.client, request.step + 1) : undefined;
      if (answered === undefined) this.#waiting.push(request);
      else {
        this.#run.seek(Math.max(start, answered));
        this.#add(tell()?.move ?? '', explain());
      }
      // How far a write has come matters if the next move interrupts it.
      if ((answered ?? Number.POSITIVE_INFINITY) <= end || move.actions.length > 1) continue;
      if (this.#seekFirstLike(start, end, explain) > start && explain().length > 0)
        this.#add('', [...say('answer', this.#words.stillWaiting), ...explain()]);
      else if ((end > start || this.#directed.some(({ begin }) => begin === end + 1)) && 'value' in action)
        this.#add('', explain());
    }
  }

  /** Tells the state at step `end`. One that already held at `start` is told only if `tellsUnchanged`, or if it is an obstacle. */
  #addState(start: number, end: number, tellsUnchanged: boolean): void {
    const move = this.#lastNarrated;
    const topics: readonly Topic[] = move?.actions[0]?.type === 'snapshot' ? ['answer', 'snapshot'] : STATE_TOPICS;
    const describe = (): Sentence[] => {
      const narration = move && narrate(this.#run, move, this.#t, NO_ADVICE);
      return only((narration ?? describeCluster(this.#run, this.#t, { ...NO_ADVICE, since: start })).sentences, topics);
    };
    const hasChanged = this.#seekFirstLike(start, end, describe) > start;
    this.#add('', hasChanged || tellsUnchanged ? describe() : only(describe(), ['obstacle']));
  }

  /** A playing figure hides a caption when the picture changes. With Auto traffic it never settles. */
  #picture(): string {
    return this.#hasTraffic ? '' : pictureKey(this.#run);
  }

  #situation(move: UserMove = { step: this.#run.frame().header.step, actions: [] }): Situation {
    return new Situation(this.#run, move, this.#t, NO_ADVICE);
  }

  /** Bisects for the step at which `read` begins to return what it does at `end`. Seeks there, and returns that step. */
  #seekFirstLike(start: number, end: number, read: () => unknown): number {
    const keyAt = (step: number): string => {
      this.#run.seek(step);
      return JSON.stringify(read());
    };
    const settled = keyAt(end);
    let [low, high] = [start, end];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (keyAt(middle) === settled) high = middle;
      else low = middle + 1;
    }
    this.#run.seek(high);
    return high;
  }

  /** Adds to the caption of the current step. Of two moves there, the later one comes first: it has caused the answer to the other. */
  #add(move: string, sentences: readonly Sentence[] = []): void {
    const { step, timeMs } = this.#run.frame().header;
    const earlier = this.#drafts.get(step);
    const first = move || earlier?.move || '';
    const all = [...say('answer', earlier?.move), ...(earlier?.sentences ?? []), ...sentences];
    this.#drafts.set(step, { timeMs, move: first, sentences: all.filter(({ text }) => text !== first) });
  }
}

const only = (sentences: readonly Sentence[] | undefined, topics: readonly Topic[]): Sentence[] =>
  sentences?.filter(({ topic }) => topics.includes(topic)) ?? [];
