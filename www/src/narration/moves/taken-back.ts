// Names a move that Undo or Rewind has taken back. The run stands just before it, so nothing is said of its result.

import type { Action, EventView } from '../../analysis/index.js';
import { askedBy, readGoalNote } from '../../analysis/membership-request.js';
import { readMoveNote } from '../../analysis/staging-move.js';
import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { namesIn } from '../../i18n/named.js';
import { stagingLabels } from '../../i18n/staging.js';
import { leadingReconnection } from '../../moves/reconnection.js';
import { z } from '../phrases/chinese.js';
import { describeActions, describeCluster, type Narration } from './narrate.js';
import { Situation } from './situation.js';

const en = {
  wrote: (entry: string) => `Just before you wrote ${entry}.`,
  read: (key: string) => `Just before you read ${key}.`,
  /** `sentence` begins with "You". */
  did: (sentence: string) => `Just before y${sentence.slice(1)}`,
  chose: (label: string) => `Just before you chose “${label}”.`,
  other: (action: string) => `Just before this action: ${action}.`,
};

const zh: typeof en = {
  wrote: (entry) => z`已回到写入 ${entry} 之前。`,
  read: (key) => z`已回到读取 ${key} 之前。`,
  did: (sentence) => `已回到这一操作之前：${sentence}`,
  chose: (label) => `已回到“${label}”之前。`,
  other: (action) => `已回到这一操作之前：${action}。`,
};

/**
 * Names the move with which `branch` goes on from the current step. The other sentences describe the cluster as it is now.
 * `null` if there is no such move, as after an interrupted search.
 */
export function narrateTakenBack(run: Cluster, branch: number | undefined, t: Strings): Narration | null {
  const { step, events } = run.frame().header;
  if (branch === undefined || !run.branches().some(({ id, headStep }) => id === branch && headStep > step)) return null;
  const [first] = run.at(step + 1, branch).events({ since: events, limit: 1 });
  if (first?.kind !== 'acted') return null;
  const now = new Situation(run, { step, actions: [] }, t);
  return { ...describeCluster(run, t), move: nameMove(now, first.data, reconnectionOn(run, branch), t) };
}

/** The actions of Reconnect, if `branch` goes on with those. */
function reconnectionOn(run: Cluster, branch: number): Action[] | undefined {
  const { step, events, servers } = run.frame().header;
  const { headStep = step } = run.branches().find(({ id }) => id === branch) ?? {};
  const next = run.at(Math.min(headStep, step + servers - 1), branch).events({ since: events });
  return leadingReconnection(
    next.flatMap(({ kind, data }) => (kind === 'acted' ? data : [])),
    servers,
  );
}

function nameMove(now: Situation, action: Action, reconnection: Action[] | undefined, t: Strings): string {
  const words = { en, zh }[now.language];
  const labels = stagingLabels(t);
  if (action.type === 'clientWrite')
    return words.wrote(t.isLabel(action.key, action.value) ? action.key : `${action.key} = ${action.value}`);
  if (action.type === 'clientRead') return words.read(action.key);
  const staging = readMoveNote(action);
  if (staging) return words.chose(namesIn(labels.name(staging.move), t));
  const goal = readGoalNote(action);
  const sentence =
    goal === null ? labels.asked(goal) : describeActions(now, reconnection ?? [goal ? askedBy(goal) : action]);
  if (sentence) return words.did(sentence);
  return words.other(t.happened({ kind: 'acted', server: null, data: action } as EventView));
}
