import { expect, test } from 'vitest';
import { signOf } from './server-shapes.js';

test('the cross of a stopped server has four arms, and none enters the line of its name', () => {
  const radius = 30;
  const halfLine = radius / 3;
  const arms = [...signOf('crashed', radius).matchAll(/M\S+ ([^L]+)L\S+ ([^M]+)/g)].map((arm) =>
    arm.slice(1).map(Number),
  );
  expect(arms).toHaveLength(4);
  for (const heights of arms)
    expect(heights.every((y) => y > halfLine) || heights.every((y) => y < -halfLine)).toBe(true);
});
