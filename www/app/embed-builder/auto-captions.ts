// Writes the captions of a run: one for the cluster at first, then one for each move and one for its result.

import type { Cluster } from '../../src/engine.js';
import { languageIn, type Strings } from '../../src/i18n/index.js';
import { leaderOf } from '../../src/model/index.js';
import { CAPTION_WORDS, STILL_WAITING } from '../../src/moves/caption-words.js';
import { describeCluster, type Narration, narrate, type UserMove } from '../../src/moves/narrate.js';
import { en, zh } from '../../src/moves/words.js';
import { actionsOf, isTooLong, readSavedRun } from '../../src/state/author-marks.js';
import { lessonFor } from '../../src/state/lessons.js';
import { pictureKey } from '../../src/state/story/story-pictures.js';
import { describeStep } from '../../src/steps/describe-step.js';
import type { Caption } from './annotations.js';
import { recordedMoves, withRefusal } from './recorded-moves.js';

/** After this many captions, further moves get none. */
const MAX_CAPTIONS = 12;
/** A figure plays 100,000 steps of a script, and captions take some of them. */
const MAX_STEPS = 90_000;

/** What has no captions. */
export type Omission = 'traffic' | 'laterMoves' | 'everything';

/** Captions the current branch up to the current step. Moves the run. */
export function captionRun(run: Cluster, t: Strings): { captions: Caption[]; omitted: Omission[] } {
  const end = run.frame().header.step;
  if (end === 0) return { captions: [], omitted: [] };
  if (end > MAX_STEPS || isTooLong(run)) return { captions: [], omitted: ['everything'] };

  // A scenario's own captions hold until the user first acts.
  const firstAction = Math.min(actionsOf(readSavedRun(run))[0]?.step ?? end, end);
  const fromLesson = (lessonFor(run)?.story.moments ?? [])
    .filter(({ step }) => step <= firstAction)
    .map(({ step, timeMs, text }) => ({ step, timeMs, text: text[languageIn(t.tag)] ?? text.en }));
  const hasOwn =
    fromLesson.length > 0 || run.experiment.script.slice(0, run.scriptPosition()).some(({ caption }) => caption);
  const { moves: all, hasTraffic } = recordedMoves(run);
  const moves = all.filter(({ step }) => !hasOwn || step >= firstAction);

  const omitted: Omission[] = hasTraffic ? ['traffic'] : [];
  const writer = new CaptionWriter(run, t, hasTraffic);
  // Without a move, the first election is all there is to see.
  if (!hasOwn && moves.length === 0) writer.addState(0);
  if (!hasOwn) writer.addState(moves[0]?.step ?? end);
  for (const [i, move] of moves.entries()) {
    if (writer.captions.length >= MAX_CAPTIONS) {
      omitted.push('laterMoves');
      break;
    }
    writer.addMove(withRefusal(run, move), moves[i + 1]?.step ?? end);
  }
  return { captions: [...fromLesson, ...writer.captions], omitted };
}

class CaptionWriter {
  readonly captions: Caption[] = [];
  readonly #run: Cluster;
  readonly #t: Strings;
  readonly #hasTraffic: boolean;
  #lastNarrated: UserMove | undefined;

  constructor(run: Cluster, t: Strings, hasTraffic: boolean) {
    const strings = { ...t, moveWords: CAPTION_WORDS[languageIn(t.tag)] };
    this.#run = run;
    this.#t = strings;
    this.#hasTraffic = hasTraffic;
  }

  /** Describes the cluster as it is at step `end`. */
  addState(end: number): void {
    this.#seekSettled(null, 0, end);
    const { result } = describeCluster(this.#run, this.#t, false);
    if (result !== this.captions.at(-1)?.text) this.#add(result);
  }

  /** Describes a move, and what it has led to by step `end`. */
  addMove(move: UserMove, end: number): void {
    const start = move.step + move.actions.length;
    const [first, last] = [this.#narrateAt(move, start), this.#narrateAt(move, end)];
    this.#run.seek(start);
    if (first) {
      this.#lastNarrated = move;
      const result = isSame(first, last) && first.result;
      // A snapshot that is taken at once needs no announcement.
      if (result && move.actions[0]?.type === 'snapshot' && !move.refused) this.#add(result);
      else this.#add(first.move, result);
      this.#addResult(move, start, end);
      return;
    }
    // A dropped message or a cut link has no narration. It may decide the move before it, or else change the cluster.
    this.#add(describeStep(this.#run, start, this.#t));
    if (this.#lastNarrated && this.#addResult(this.#lastNarrated, start, end)) return;
    this.#addResult(null, start, end);
  }

  /** Returns `false` if there is nothing new to say. */
  #addResult(move: UserMove | null, start: number, end: number): boolean {
    const [first, last] = [this.#narrateAt(move, start), this.#narrateAt(move, end)];
    const election = last !== null && this.#describeElection(start, last);
    if (!last || (isSame(first, last) && !election)) return false;
    this.#seekSettled(move, start, end);
    this.#add(move && last.move === first?.move ? this.#describeWait(move) : last.move, last.result, election);
    return true;
  }

  #describeWait({ step, actions }: UserMove): string | false {
    if (actions.length > 1 || actions[0]?.type !== 'clientWrite') return false;
    const [write] = this.#run.history({ since: this.#run.at(step).frame().header.clients, limit: 1 });
    return write?.outcome === null && STILL_WAITING[languageIn(this.#t.tag)];
  }

  /** Names a leader that was elected since `start`, unless the narration does. That of a write seldom does. */
  #describeElection(start: number, { result }: Narration): string | false {
    const earlierTerm = leaderOf(this.#run.at(start).frame())?.term ?? 0;
    const leader = leaderOf(this.#run.frame());
    if (!leader || leader.term <= earlierTerm) return false;
    const name = this.#t.serverName(leader.id);
    return !result.includes(name) && { en, zh }[languageIn(this.#t.tag)].newLeader(name);
  }

  /** Without a move, describes the cluster. */
  #narrateAt(move: UserMove | null, step: number): Narration | null {
    this.#run.seek(step);
    return move ? narrate(this.#run, move, this.#t, false) : describeCluster(this.#run, this.#t, false);
  }

  /**
   * Bisects for the step at which the description and the picture become those of `end`. The picture counts because a playing
   * figure hides a caption when it changes. With Auto traffic it never settles, so only the leader counts.
   */
  #seekSettled(move: UserMove | null, start: number, end: number): void {
    const keyAt = (step: number): string => {
      const narration = this.#narrateAt(move, step);
      return JSON.stringify([narration, this.#hasTraffic ? leaderOf(this.#run.frame())?.term : pictureKey(this.#run)]);
    };
    const settled = keyAt(end);
    let [low, high] = [start, end];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (keyAt(middle) === settled) high = middle;
      else low = middle + 1;
    }
    this.#run.seek(high);
  }

  #add(...sentences: (string | false)[]): void {
    const { step, timeMs } = this.#run.frame().header;
    this.captions.push({
      step,
      timeMs,
      text: sentences.filter(Boolean).join(languageIn(this.#t.tag) === 'zh' ? '' : ' '),
    });
  }
}

const isSame = (a: Narration | null, b: Narration | null): boolean => a?.move === b?.move && a?.result === b?.result;
