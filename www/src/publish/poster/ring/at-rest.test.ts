// The replies that a figure and its poster draw at a caption.

import { expect, test } from 'vitest';
import { record } from '../../../../testing/recordings.js';
import { MESSAGE_KIND } from '../../../engine/frame.js';
import type { FigureOptions } from '../../../scenario/presentation/figure.js';
import { figureOf } from '../../../shell/markup.js';
import { messagesAtRest } from '../../../views/shared/cluster/at-rest.js';
import { asElement, runsIn } from '../../bake/recording.js';
import { stillOf } from '../moment.js';
import type { PosterMoment } from '../view.js';

test.each([
  ['a new entry', 'write x = 1 nowait; wait 27ms', 4],
  ['a heartbeat', 'wait for heartbeat; wait 17ms', 0],
  ['a heartbeat after an uncommitted entry', 'crash S3 S4 S5; write x = 1; wait for heartbeat; wait 17ms', 0],
])('of the replies to %s (%s), %i are drawn', async (_, lines, count) => {
  const { attributes, recording } = await record(`servers 5; elect S1; ${lines}; > Look.`.replaceAll('; ', '\n'));
  const figure = figureOf(asElement({ ...attributes, rest: '1' })) as FigureOptions;
  const { run, story, highlight } = stillOf(runsIn(recording), figure, '', 'en').scenes[0] as PosterMoment;
  const { messages, header } = run.frame();
  const replies = messages.slice(0, header.messages).filter(({ kind }) => kind === MESSAGE_KIND.appendEntriesReply);
  expect(replies).not.toEqual([]);
  expect(replies.filter(messagesAtRest(run, story, highlight) ?? Boolean)).toHaveLength(count);
});
