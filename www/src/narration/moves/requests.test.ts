// The sentences of buttons about retries and session reads. ` / ` separates the lines of a text.

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { en } from '../../i18n/en/index.js';
import { zh } from '../../i18n/zh/index.js';
import { compileButtons } from '../../moves/press.js';
import { takeOver } from '../../moves/take-over.js';
import { narratePress } from './button-press.js';

/** Presses each button once, and returns the last sentences in English and in Chinese. */
async function pressed(text: string, ...buttons: string[]): Promise<string[]> {
  const script = [...text.split(' / '), ...buttons.map((lines) => `button "B": ${lines}`)].join('\n');
  using authored = await openCluster({ script });
  authored.runScript();
  using cluster = await takeOver(authored);
  const moves = compileButtons(script).flatMap((press) => press(cluster));
  const move = moves.findLast(({ step }) => step < cluster.frame().header.step);
  return [en, zh].map((t) => {
    const narration = move && narratePress(cluster, move, t);
    return `${narration?.move} ${narration?.result}`;
  });
}

const THREE = 'servers 3 / elect S1';
const UNANSWERED = `${THREE} / isolate S1 / append x += a / elect S2`;

test.for([
  [UNANSWERED, 'retry to S3', 'S3 was not the leader.', 'S3 当时不是 Leader。'],
  [`${UNANSWERED} / crash S1`, 'retry to S3', 'S3 was not the leader.', 'S3 当时不是 Leader。'],
  [`${UNANSWERED} / crash S1`, 'retry to S1', 'S1 was down.', 'S1 当时没有运行。'],
] as const)('after %s, "%s" is refused', async ([text, button, english, chinese]) => {
  expect(await pressed(text, button)).toEqual([
    `Retry “append a to x”: refused. ${english} The outcome of the earlier attempt is still unknown. S2 is the leader.`,
    expect.stringContaining(`被拒绝。 ${chinese}之前那次请求的结果仍然未知。`),
  ]);
});

test('each retry of one press has its own answer', async () => {
  const [english] = await pressed(UNANSWERED, 'retry to S3; retry to S2');
  expect(english).toMatch(/^Retry “append a to x”: confirmed\..* Retry “append a to x”: refused\./);
});

test.for(['isolate S3', 'cut S1 S3', 'disk S3 2s'])(
  'after "%s", a session read waits for its server',
  async (fault) => {
    expect(await pressed(`${THREE} / write x = 1 / ${fault} / write x = 2`, 'read x from S3 session')).toEqual([
      'Read x: no answer. S3 had not applied all the entries that this client had already seen.',
      '读取 x：没有响应。 S3 当时还没应用完这个客户端已经见过的条目。',
    ]);
  },
);

test.for(['session', 'local'])('a refused %s read is not said to need a majority', async (mode) => {
  const [english] = await pressed(`${THREE} / crash S2 S3`, `read x from S3 ${mode}`);
  expect(english).toBe('Read x: refused. S3 was down.');
});

test.for([
  ['off', 'S1 did not recognise the retry as a duplicate, and executed it again.', '又执行了一次'],
  ['on', 'S1 recognised the retry as a duplicate, and skipped it.', '没有再执行'],
] as const)(
  'with client sessions %s, an unanswered retry is told as a duplicate',
  async ([state, english, chinese]) => {
    expect(
      await pressed(`${THREE} / rule client-sessions ${state} / disk S2 S3 900ms`, 'append x += a', 'retry'),
    ).toEqual([
      expect.stringContaining(`got no answer, but took effect. ${english}`),
      expect.stringContaining(chinese),
    ]);
  },
);
