import { expect, test } from 'vitest';
import { describeAge } from './age.js';

const at = (day: number, hour: number, minute = 0) => new Date(2026, 5, day, hour, minute).getTime();

test.each([
  [at(10, 9), 'just now', '刚刚'],
  [at(10, 10), 'just now', '刚刚'],
  [at(10, 8, 55), '5 minutes ago', '5分钟前'],
  [at(10, 1), '8 hours ago', '8小时前'],
  [at(9, 23), 'yesterday', '昨天'],
  [at(3, 12), '7 days ago', '7天前'],
])('case %#: an age is told by the clock and the calendar', (time, en, zh) => {
  expect([describeAge(time, 'en', at(10, 9)), describeAge(time, 'zh', at(10, 9))]).toEqual([en, zh]);
});
