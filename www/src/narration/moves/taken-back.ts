// Names a move that Undo or Rewind has taken back, or that Redo has brought back. Nothing is said of its result.

import type { Action, EventView } from '../../analysis/index.js';
import { askedBy, readGoalNote } from '../../analysis/membership-request.js';
import { readMoveNote } from '../../analysis/staging-move.js';
import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { namesIn } from '../../i18n/named.js';
import { stagingLabels } from '../../i18n/staging.js';
import { leadingReconnection } from '../../moves/reconnection.js';
import { MAX_LENGTH_IN_SENTENCE, shorten } from '../../util/shorten.js';
import { z } from '../phrases/chinese.js';
import { describeActions, describeCluster, type Narration } from './narrate.js';
import { Situation, type SituationOptions } from './situation.js';

const OPTIONS: SituationOptions = { maxValueLength: MAX_LENGTH_IN_SENTENCE };
/** The engine's words for an action have its keys and values whole. */
const MAX_ACTION_LENGTH = 80;

const before = {
  wrote: (entry: string) => `Just before you wrote ${entry}.`,
  read: (key: string) => `Just before you read ${key}.`,
  /** `sentence` begins with "You". */
  did: (sentence: string) => `Just before y${sentence.slice(1)}`,
  chose: (label: string) => `Just before you chose “${label}”.`,
  other: (action: string) => `Just before this action: ${action}.`,
};

type Words = typeof before;

const beforeZh: Words = {
  wrote: (entry) => z`已回到写入 ${entry} 之前。`,
  read: (key) => z`已回到读取 ${key} 之前。`,
  did: (sentence) => `已回到这一操作之前：${sentence}`,
  chose: (label) => `已回到“${label}”之前。`,
  other: (action) => `已回到这一操作之前：${action}。`,
};

const BEFORE = { en: before, zh: beforeZh };
const REDONE: typeof BEFORE = {
  en: {
    wrote: (entry) => `You wrote ${entry}.`,
    read: (key) => `You read ${key}.`,
    did: (sentence) => sentence,
    chose: (label) => `You chose “${label}”.`,
    other: (action) => `The action: ${action}.`,
  },
  zh: {
    wrote: (entry) => z`你写入了 ${entry}。`,
    read: (key) => z`你读取了 ${key}。`,
    did: (sentence) => sentence,
    chose: (label) => `你选择了“${label}”。`,
    other: (action) => `该操作是：${action}。`,
  },
};

/**
 * Names the move with which `branch` goes on from the current step. The other sentences describe the cluster as it is now.
 * `null` if there is no such move, as after an interrupted search.
 */
export function narrateTakenBack(run: Cluster, branch: number | undefined, t: Strings): Narration | null {
  const move = branch !== undefined && nameMoveAfter(run, run.frame().header.step, branch, BEFORE, t);
  return move ? { ...describeCluster(run, t), move } : null;
}

/** Names the move that follows `step` on the current branch. */
export const describeRedone = (run: Cluster, step: number, t: Strings): string | null =>
  nameMoveAfter(run, step, run.frame().header.branch, REDONE, t);

function nameMoveAfter(run: Cluster, step: number, branch: number, tense: typeof BEFORE, t: Strings): string | null {
  const { headStep = step } = run.branches().find(({ id }) => id === branch) ?? {};
  if (headStep <= step) return null;
  const { events, servers } = run.at(step, branch).frame().header;
  // Reconnect has an action for each link of its server.
  const next = run.at(Math.min(headStep, step + Math.max(1, servers - 1)), branch).events({ since: events });
  if (next[0]?.kind !== 'acted') return null;
  const actions = next.flatMap(({ kind, data }) => (kind === 'acted' ? data : []));
  const now = new Situation(run, { step, actions: [] }, t, OPTIONS);
  return nameMove(now, next[0].data, leadingReconnection(actions, servers), tense[now.language], t);
}

function nameMove(
  now: Situation,
  action: Action,
  reconnection: Action[] | undefined,
  words: Words,
  t: Strings,
): string {
  const labels = stagingLabels(t);
  if (action.type === 'clientWrite') {
    const key = now.shown(action.key);
    return words.wrote(t.isLabel(action.key, action.value) ? key : `${key} = ${now.shown(action.value)}`);
  }
  if (action.type === 'clientRead') return words.read(now.shown(action.key));
  const staging = readMoveNote(action);
  if (staging) return words.chose(namesIn(labels.name(staging.move), t));
  const goal = readGoalNote(action);
  const sentence =
    goal === null ? labels.asked(goal) : describeActions(now, reconnection ?? [goal ? askedBy(goal) : action]);
  if (sentence) return words.did(sentence);
  return words.other(
    shorten(t.happened({ kind: 'acted', server: null, data: action } as EventView), MAX_ACTION_LENGTH),
  );
}
