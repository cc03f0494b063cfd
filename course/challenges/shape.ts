// Checks the fields of a challenge. Conditions, actions and scenarios are checked by the engine, in `read.ts`.

import { rule } from '../../www/src/engine/argument-checks.js';
import * as is from '../../www/src/engine/arguments.js';
import type { Bilingual } from '../../www/src/scenario/lessons/lesson.js';
import { MOVE_TYPES } from './patterns.js';
import { type Challenge, LEVELS, type Move } from './types.js';

/** The most moves in an attempt, and so in a solution or a link. */
export const MAX_MOVES = 200;
const MAX_WAIT_MS = 60_000;

type Shape = Record<string, is.Check<unknown>>;

const text = is.longText(2_000);
const document: is.Check<unknown> = (value, path) => is.data(is.plain(value, path), path);
const duration = is.integer(1, MAX_WAIT_MS);
const moveType = is.oneOf(...MOVE_TYPES);

function atLeast<T>(min: number, list: is.Check<T[]>): is.Check<T[]> {
  return (value, path) => {
    const items = list(value, path);
    return items.length >= min ? items : is.refuse(`${path}[${items.length}]`, { type: 'given' }, undefined);
  };
}

/** A text with further fields. A string or a single language stands for both languages. */
function worded(shape: Shape = {}, ...required: string[]): is.Check<Bilingual & Record<string, unknown>> {
  const check = is.object<Shape>({ en: text, zh: text, ...shape }, ...required);
  return (value, path) => {
    const fields = check(typeof value === 'string' ? { en: value } : value, path);
    const { en, zh } = fields as Partial<Bilingual>;
    const either = en || zh || is.refuse(`${path}.en`, { type: 'given' }, undefined);
    return { ...fields, en: either, zh: zh || either };
  };
}

const wait = is.object({ type: moveType, until: is.oneOf('change'), ms: duration });
const answer = is.object({ type: moveType, option: is.count(1) }, 'option');

/** A bare name stands for `{ type: name }`. */
function pattern(value: unknown, path: string): { type: Move['type'] } & Record<string, unknown> {
  if (typeof value === 'string') return { type: moveType(value, path) };
  const fields = document(value, path) as Record<string, unknown>;
  const type = moveType(fields.type, `${path}.type`);
  if (type === 'wait') for (const ms of [fields.ms].flat()) wait({ ...fields, ms }, path);
  return { ...fields, type };
}

function move(value: unknown, path: string): Move {
  const fields = pattern(value, path);
  if (fields.type === 'answer') answer(fields, path);
  return fields as Move;
}

export const checkedMoves = is.list(move, MAX_MOVES);

const option = worded({ correct: is.boolean, reason: worded() });
const options: is.Check<unknown> = (value, path) => {
  const list = atLeast(2, is.list(option, 8))(value, path);
  return list.some(({ correct }) => correct) ? list : is.refuse(`${path}[0].correct`, { type: 'given' }, undefined);
};

const PARTS = {
  reach: worded({ reach: document }),
  hold: worded({ hold: document, ms: duration }, 'ms'),
  move: worded({ move: pattern }),
  limit: worded({ limit: is.count(), of: is.list(moveType) }),
  answer: worded({ answer: options }),
};

const part: is.Check<object> = (value, path) => {
  const keys = Object.keys(is.plain(value, path));
  const kinds = Object.keys(PARTS) as (keyof typeof PARTS)[];
  const kind = kinds.find((name) => keys.includes(name));
  if (kind) return PARTS[kind](value, path);
  const other = keys.find((key) => key !== 'en' && key !== 'zh');
  return is.refuse(path, { type: 'oneOf', names: kinds }, other);
};

const goal: is.Check<unknown> = (value, path) => {
  const parts = is.list(part, 12)(value, path);
  // Limits alone would be met before the first move.
  return parts.some((one) => !('limit' in one))
    ? parts
    : is.refuse(`${path}[${parts.length}]`, { type: 'given' }, undefined);
};

const lessonStart = is.object({ lesson: text, run: text, step: is.count(), cluster: document }, 'lesson', 'step');
const start: is.Check<unknown> = (value, path) =>
  ('scenario' in is.plain(value, path) ? is.object({ scenario: document }) : lessonStart)(value, path);

const event = is.object({ kind: text, server: is.count(1), data: document }, 'kind');

const challenge = is.object(
  {
    version: is.integer(1, 1),
    id: is.longText(100),
    title: worded(),
    level: is.oneOf(...LEVELS),
    lessons: is.list(text),
    brief: worded(),
    start,
    without: rule,
    secret: is.boolean,
    show: text,
    highlight: text,
    allow: is.list(pattern, 50),
    goal,
    deadEnds: is.list(worded({ when: document, during: is.list(is.count(1)) }, 'when'), 12),
    hints: is.list(worded(), 3),
    solution: atLeast(1, checkedMoves),
    best: is.object({ moves: atLeast(1, checkedMoves), reason: worded() }, 'moves'),
    explanation: worded({ event, moment: worded() }),
    withRule: worded({ event }),
  },
  ...(['version', 'id', 'title', 'brief', 'start', 'goal', 'solution', 'explanation'] as const),
);

/** A parsed file as a `Challenge`. It throws an error whose `details.path` names a wrong field, such as `challenge.goal[1].ms`. */
export const checkedChallenge = (value: unknown): Challenge =>
  ({ lessons: [], allow: [], deadEnds: [], hints: [], ...challenge(value, 'challenge') }) as unknown as Challenge;
