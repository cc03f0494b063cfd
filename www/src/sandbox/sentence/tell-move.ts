// The sentences about the user's moves. Import it on demand.

import { milestonesAround } from '../../analysis/milestones/index.js';
import type { RecordedMove } from '../../analysis/staging-move.js';
import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { namesIn } from '../../i18n/named.js';
import { stagingLabels } from '../../i18n/staging.js';
import { livePlay } from '../../narration/moves/free-play.js';
import { type Narration, narrate, narrateCluster, type UserMove } from '../../narration/moves/narrate.js';
import type { SituationOptions } from '../../narration/moves/situation.js';
import { describeStaging } from '../../narration/staging/describe.js';
import { moveToNarrate } from '../../store/live/move-list.js';
import { languageIn } from '../../util/language.js';
import { MAX_LENGTH_IN_SENTENCE } from '../../util/shorten.js';

export { narrateTakenBack } from '../../narration/moves/taken-back.js';

type Narrator = (t: Strings) => Narration;

const OPTIONS: SituationOptions = { maxValueLength: MAX_LENGTH_IN_SENTENCE };

/** Describing a staging move replays it. */
const narrators = new WeakMap<RecordedMove, Narrator>();

/** What the latest move has led to by the current step. */
export function tellMove(run: Cluster, strings: Strings): Narration | null {
  const move = moveToNarrate(run);
  const t = { ...strings, freePlay: livePlay };
  if (!move?.staging) return move && narrate(run, move, t, OPTIONS);
  const narrator = narrators.get(move.staging) ?? narratorOf(run, move.staging);
  narrators.set(move.staging, narrator);
  return narrator(t);
}

/** Names a staging move while it is replayed, and then tells its result. Once the run goes on, news replaces the details. */
function narratorOf(run: Cluster, recorded: RecordedMove): Narrator {
  const stepBefore = recorded.begin - 1;
  // Split vote crashes a working leader in the step before its first note.
  const [crash] = milestonesAround(run, stepBefore - 1).of('leaderCrashed', stepBefore - 1);
  const crashed = recorded.move.kind === 'splitVote' && crash?.step === stepBefore ? crash.server : undefined;
  const made: UserMove = { step: crashed ? stepBefore - 1 : stepBefore, actions: [] };
  const afterwards: UserMove = { step: recorded.end, actions: [] };
  const texts = new Map<string, string[]>();
  return (t) => {
    const { step, violations } = run.frame().header;
    const labels = stagingLabels(t);
    if (step < recorded.end)
      return { move: `${namesIn(labels.name(recorded.move), t)}…`, result: '', sentences: [], isProblem: false };
    const isPast = step > recorded.end;
    const key = `${t.tag} ${isPast}`;
    if (!texts.has(key)) texts.set(key, describeStaging(run, recorded, t, { isPast }));
    const [move = '', ...details] = texts.get(key) ?? [];
    const news = narrateCluster(run, violations > 0 ? made : afterwards, t, OPTIONS);
    const isBroken = news.sentences.some(({ topic }) => topic === 'violation');
    if (isPast || isBroken) return { ...news, move };
    if (crashed) details.push(labels.crashedFirst(t.serverName(crashed)));
    const result = details.join(languageIn(t.tag) === 'zh' ? '' : ' ');
    return { move, result, sentences: [], isProblem: recorded.outcome !== 'done' };
  };
}
