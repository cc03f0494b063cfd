import { expect, test } from 'vitest';
import { thumbnail } from './landing-runs.js';

test('a thumbnail of logs has a box for every entry, and the height of all its rows', async () => {
  const { light } = await thumbnail('logs 1 1 | 1 1 | 1\n> Look.', 'logs');
  expect(light.match(/<text/g)).toHaveLength(5);
  expect(light.match(/stroke-dasharray/g)).toHaveLength(5);
  expect(Number(/ height="([\d.]+)"/.exec(light)?.[1])).toBe(3 * 34);
});
