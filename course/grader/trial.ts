// Validates a trial that comes from a file or from a program.

import { isCount, isObject, quote } from './simulation/validate.js';
import { STYLES } from './styles.js';
import { CALM, RANDOM, scriptedTest } from './tests.js';
import type { Action, Trial } from './types.js';

const MAX_MS = 600_000;
const MAX_ACTIONS = 10_000;

type Check = (value: unknown) => boolean;

export const between =
  (min: number, max: number): Check =>
  (value) =>
    isCount(value) && value >= min && value <= max;

export function demand(path: string, value: unknown, check: Check): void {
  if (!check(value)) throw new TypeError(`${path} cannot be ${quote(value)}.`);
}

/** Returns its argument, or throws a `TypeError` that names the first wrong field. */
export function checkTrial(json: unknown): Trial {
  demand('trial', json, isObject);
  const { test, stage, servers, seed, actions, endMs, note, adaptedTo } = json as Trial;
  const script = scriptedTest(test);
  const isTime: Check = (value) => typeof value === 'number' && value >= 0 && value <= MAX_MS;
  demand('trial.test', test, () => script !== undefined || ['run', CALM.id, RANDOM.id].includes(test));
  demand('trial.stage', stage, between(script?.stage ?? 1, 4));
  demand('trial.servers', servers, between(script?.servers ?? 2, script?.servers ?? 9));
  demand('trial.seed', seed, isCount);
  demand('trial.endMs', endMs, isTime);
  demand('trial.actions', actions, () => Array.isArray(actions) && actions.length <= MAX_ACTIONS);
  const optional = (check: Check) => (value: unknown) => value === undefined || check(value);
  demand(
    'trial.note',
    note,
    optional((value) => typeof value === 'string'),
  );
  demand(
    'trial.adaptedTo',
    adaptedTo,
    optional((value) => Array.isArray(value) && value.every((style) => STYLES.includes(style))),
  );
  const server: Check = (value) => value === 'leader' || between(1, servers)(value);
  const link = { from: optional(server), to: optional(server) };
  const fields: Record<Action['type'], Record<string, Check>> = {
    timeout: { server },
    propose: { server, command: (value) => typeof value === 'string' },
    compact: { server, keep: optional(isCount) },
    crash: { server, afterEffects: optional(isCount) },
    restart: { server },
    partition: { servers: (value) => Array.isArray(value) && value.every(server) },
    cut: link,
    hold: link,
    release: link,
    heal: {},
    duplicate: { afterMs: isTime },
    delay: { afterMs: isTime },
    drop: {},
  };
  actions.forEach((action, i) => {
    const path = `trial.actions[${i}]`;
    demand(path, action, isObject);
    demand(`${path}.type`, action.type, () => Object.hasOwn(fields, action.type));
    demand(`${path}.atMs`, action.atMs, (value) => isTime(value) && action.atMs >= (actions[i - 1]?.atMs ?? 0));
    const { type, atMs: _, ...given } = action;
    for (const name of Object.keys({ ...fields[type], ...given }))
      demand(
        `${path}.${name}`,
        (given as Record<string, unknown>)[name],
        fields[type][name] ?? ((value) => value === undefined),
      );
  });
  return json as Trial;
}
