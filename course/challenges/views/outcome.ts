// Says what came of a move, in the Sandbox's sentences about its decisive steps.

import type { EventView } from '../../../www/src/analysis/index.js';
import { ROLE } from '../../../www/src/engine/frame.js';
import { can, type Run } from '../../../www/src/engine/run.js';
import type { Strings } from '../../../www/src/i18n/index.js';
import { describeStep } from '../../../www/src/narration/steps/describe-step.js';
import { languageIn } from '../../../www/src/util/language.js';
import type { PlayedMove } from '../index.js';
import type { ChallengeSession } from './session.js';

type Kind = EventView['kind'];

/** The most telling first. A rejected AppendEntries is routine repair, and would read as a failure. */
const DECISIVE: Kind[] = [
  'refused',
  'becomeLeader',
  'becomeFollower',
  'returned',
  'voteDenied',
  'entriesTruncated',
  'snapshotInstalled',
  'commitBlocked',
  'commitAdvanced',
];
/** The first kind is left out if the second has happened too, because it would only distract from that. */
const GIVES_WAY_TO: Partial<Record<Kind, Kind>> = {
  becomeFollower: 'becomeLeader',
  voteDenied: 'becomeFollower',
  commitAdvanced: 'returned',
};
const MAX_SENTENCES = 2;
const MAX_EVENTS = 200;

const outcomes = new WeakMap<PlayedMove, { tag: string; text: string }>();

/** Empty if nothing was decided. Also while a sentence could give away a secret rule or the answer to a question. */
export function outcomeOf(
  { attempt, isSecret }: Pick<ChallengeSession, 'attempt' | 'isSecret'>,
  i: number,
  t: Strings,
): string {
  const { run, moves, start } = attempt;
  const played = moves[i];
  const part = attempt.challenge.goal[attempt.status.parts.indexOf('current')];
  if (!played || isSecret || (part && 'answer' in part) || !can(run, 'cluster')) return '';
  const known = outcomes.get(played);
  if (known?.tag === t.tag) return known.text;
  const steps = decisiveSteps(run, (moves[i - 1] ?? start).step, played.step);
  const text = steps.map((step) => describeStep(run, step, t, true)).join(languageIn(t.tag) === 'zh' ? '' : ' ');
  outcomes.set(played, { tag: t.tag, text });
  return text;
}

/** The steps after `first` and up to `last` that are worth a sentence, in order. */
function decisiveSteps(run: Run, first: number, last: number): number[] {
  const since = run.at(first).frame().header.events;
  const latest = (kind: Kind): number | undefined =>
    run
      .at(last)
      .lastEvents({ since, kinds: [kind], limit: MAX_EVENTS })
      .find((event) => matters(run, event))?.step;
  const found = new Map<Kind | undefined, number | undefined>(DECISIVE.map((kind) => [kind, latest(kind)]));
  const steps = new Set(DECISIVE.flatMap((kind) => (found.get(GIVES_WAY_TO[kind]) ? [] : (found.get(kind) ?? []))));
  // Beside a decision, a request that a crashed server has missed would only distract.
  const lost = steps.size === 0 && latest('lost');
  return lost ? [lost] : [...steps].slice(0, MAX_SENTENCES).sort((a, b) => a - b);
}

function matters(run: Run, { kind, data, server, step }: EventView): boolean {
  if (kind === 'commitBlocked') return data.reason.type !== 'noQuorum';
  if (kind === 'lost') return data.entries > 0 || data.kind === 'RequestVote' || data.kind === 'PreVote';
  if (kind !== 'becomeFollower' && kind !== 'commitAdvanced') return true;
  // Only a leader steps down or commits. The others follow it.
  return server !== null && run.at(step - 1).frame().servers[server - 1]?.role === ROLE.leader;
}
