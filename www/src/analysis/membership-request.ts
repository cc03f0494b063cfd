// Add server, Change voters and Stop each record one note. Its text is stored data: see docs/reference/compatibility.md.

import type { Action } from './index.js';
import { NOTE_PREFIX } from './move-notes.js';

/** A membership change that takes several requests: new servers first join as learners and catch up. */
export interface MembershipGoal {
  /** The servers that are to vote. */
  voters: readonly number[];
  /** `true`: they replace the voters, through joint consensus. `false`: they are promoted one at a time. */
  joint: boolean;
}

export type MembershipAction = Extract<Action, { type: 'changeMembership' }>;

/** The note that asks for `goal`, in place of any change in progress. `null` stops that change. */
export function goalNote(goal: MembershipGoal | null): Action {
  const words = goal ? [goal.joint ? 'voters' : 'add', ...goal.voters] : ['stop'];
  return { type: 'note', text: NOTE_PREFIX + words.join(' ') };
}

const NOTE = new RegExp(`^${NOTE_PREFIX}(?:stop|(add|voters)((?: [1-9]\\d?)+))$`);

/** The inverse of `goalNote`. It is `undefined` for any other action. */
export function readGoalNote(action: Action): MembershipGoal | null | undefined {
  const match = action.type === 'note' && NOTE.exec(action.text);
  if (!match) return undefined;
  const [, word, ids] = match;
  if (!ids) return null;
  const voters = ids.trim().split(' ').map(Number);
  return new Set(voters).size === voters.length ? { voters, joint: word === 'voters' } : undefined;
}

/** The one action that says what a press has asked for. Add server puts its server last. */
export const askedBy = ({ voters, joint }: MembershipGoal): MembershipAction =>
  joint
    ? { type: 'changeMembership', voters: [...voters] }
    : { type: 'changeMembership', addVoter: voters.at(-1) ?? 0 };

/** Whether an action is one of the requests that carry out a goal. */
export function servesGoal(action: Action, { voters, joint }: MembershipGoal): boolean {
  if (action.type !== 'changeMembership') return false;
  if ('addLearner' in action) return voters.includes(action.addLearner);
  if ('addVoter' in action) return !joint && voters.includes(action.addVoter);
  return joint && 'voters' in action && hasSameIds(action.voters, voters);
}

/** Whether these voters are what a goal asks for. */
export const meetsGoal = (voters: readonly number[], goal: MembershipGoal): boolean =>
  goal.joint ? hasSameIds(voters, goal.voters) : goal.voters.every((id) => voters.includes(id));

const hasSameIds = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));
