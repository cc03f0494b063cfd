// The shapes of what the workshop is asked for. Rust checks the meaning of documents.

import type { Level, Style } from '../../generated/workshop-glue.js';
import { rule } from '../argument-checks.js';
import * as is from '../arguments.js';
import { LEVELS } from '../catalog/names.js';
import { EXPORT_FORMATS } from '../formats/export.js';
import type { HistoryInput } from './protocol.js';

/** The styles of random fault injection. */
export const STYLES = [
  'swarm',
  'leader-crashes',
  'power-loss',
  'late-messages',
  'late-snapshots',
  'reconfiguration',
  'reads',
  'schemes',
  'calm',
  'full',
] as const satisfies readonly Style[];

/** In characters: more than any document within the limits of `raft-sim` has. */
const MAX_DOCUMENT = 256 << 20;
const MAX_STEPS = 100_000_000;
const MAX_STATES = 50_000_000;

export const text = is.longText(MAX_DOCUMENT);
export const format = is.oneOf(...EXPORT_FORMATS);

const level = is.oneOf(...LEVELS);
const search = { level, budget: is.integer(0) };
const depth = is.object(search);

/** The options of a consistency check; a level alone is enough. */
export function checkOptions(value: unknown): { level: Level | undefined; budget: number | undefined } {
  const { level: only, budget } = depth(typeof value === 'string' ? { level: value } : value, 'options');
  return { level: only, budget };
}

/** The data models of a history's keys. */
export const MODELS = ['cas-register', 'kv-append', 'kv'] as const;

/** A value of a key, as JSON. */
const initial: is.Check<string> = (value, path) => {
  if (typeof value === 'number') return String(is.integer(Number.MIN_SAFE_INTEGER)(value, path));
  return JSON.stringify(value === null || typeof value === 'boolean' ? value : text(value, path));
};
const reading = { initial, model: is.oneOf(...MODELS), nilMatchesAny: is.boolean };

function historyInput(history: unknown, { initial, model, nilMatchesAny }: Partial<HistoryInput>): HistoryInput {
  return { history: history instanceof Blob ? history : text(history, 'history'), initial, model, nilMatchesAny };
}

/** The arguments of `readHistory`. */
export const readingHistory = (history: unknown, options: unknown): HistoryInput =>
  historyInput(history, is.object(reading)(options, 'options'));

/** The arguments of `check`; a level alone is enough as options. */
export function checkingHistory(history: unknown, options: unknown) {
  const shape = is.object({ ...search, ...reading });
  const { level, budget, ...rest } = shape(typeof options === 'string' ? { level: options } : options, 'options');
  return { ...historyInput(history, rest), level, budget };
}

export const playing = is.object({ maxSteps: is.integer(0, MAX_STEPS) });
export const exploring = is.object({ maxStates: is.integer(1, MAX_STATES) });
export const analyzing = is.object({ budget: is.integer(0) });
export const nothing = is.object({});

const seed = is.integer(0);
const style = is.oneOf(...STYLES);
const without = is.list(rule);

const seeds: is.Check<[first: number, end: number]> = (value, path) =>
  typeof value === 'number' ? [0, seed(value, path)] : is.pair(seed)(value, path);

const styles: is.Check<Style[]> = (value, path) => {
  if (value === 'all') return [...STYLES];
  return Array.isArray(value) ? is.list(style)(value, path) : [style(value, path)];
};

export const sweep = is.object(
  { seeds, style: styles, without, faultRates: document, guided: is.boolean, diagnose: is.boolean },
  'seeds',
);
const failure = is.object({ style, seed, without, faultRates: document, guided: is.boolean }, 'style', 'seed');

/** The fields that identify a trial. A sweep's result stores its rates as `dials`; its other fields are ignored. */
export function failedTrial(value: unknown) {
  const { style, seed, without, dials, faultRates = dials, guided } = Object(value);
  return failure({ style, seed, without, faultRates, guided }, 'trial');
}

export const shrinking = is.object({ maxRuns: is.integer(0, 1_000_000) });

/** A document as JSON text. It may be an instance of a class. */
export function document(value: unknown, path: string): string {
  return text(typeof value === 'string' ? value : JSON.stringify(is.data(value, path, Object)), path);
}
