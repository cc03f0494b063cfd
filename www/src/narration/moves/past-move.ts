// Sentences about a move in a list of moves, where the answer to a request may have come after later moves.

import { TRAFFIC_CLIENT } from '../../analysis/sandbox.js';
import type { Run } from '../../engine/run.js';
import type { UserMove } from '../../moves/user-move.js';
import { MAX_LENGTH_IN_SENTENCE } from '../../util/shorten.js';
import { z } from '../phrases/chinese.js';
import { joinSentences } from '../phrases/counts.js';
import { freePlay } from './free-play.js';
import { type Narration, narrate } from './narrate.js';
import { requestsOf } from './requests.js';
import { type Names, Situation, type SituationOptions } from './situation.js';

const OPTIONS: SituationOptions = {
  // The user can no longer follow any advice.
  offersHeal: false,
  offersRestart: false,
  offersCrash: false,
  maxValueLength: MAX_LENGTH_IN_SENTENCE,
};

const nextActions = (count: number): string => `your next ${count === 1 ? 'action' : `${count} actions`}`;
const nextActionsZh = (count: number): string => (count === 1 ? '你的下一个操作' : `你接下来的 ${count} 个操作`);

const en = {
  answered: (count: number) => `The answer came only after ${nextActions(count)}.`,
  gaveUp: (count: number) => `The client gave up after ${nextActions(count)}.`,
};

const zh: typeof en = {
  answered: (count) => z`响应在${nextActionsZh(count)}之后才返回。`,
  gaveUp: (count) => z`客户端在${nextActionsZh(count)}之后才放弃等待。`,
};

/**
 * Like `narrate`, but without advice. If a request ended after some of `laterMoves`, the result first says so. Otherwise a
 * minority could seem to have committed a write, or a read that overlaps a write could seem stale.
 */
export function narratePastMove(run: Run, move: UserMove, laterMoves: readonly UserMove[], t: Names): Narration | null {
  const names = { ...t, freePlay, ignoredClient: TRAFFIC_CLIENT };
  const narration = narrate(run, move, names, OPTIONS);
  if (!narration || laterMoves.length === 0) return narration;
  const now = new Situation(run, move, names, OPTIONS);
  const sentences = [...describeLateAnswers(now, laterMoves), narration.result].filter(Boolean);
  return { ...narration, result: joinSentences(sentences, now.words.space) };
}

function describeLateAnswers(now: Situation, laterMoves: readonly UserMove[]): string[] {
  const strings = { en, zh }[now.language];
  return requestsOf(now, now.move).flatMap(({ answer, reply }) => {
    const count = reply ? laterMoves.filter(({ step }) => step < reply.step).length : 0;
    if (count === 0) return [];
    const describe = answer === 'unanswered' ? strings.gaveUp : strings.answered;
    return describe(count);
  });
}
