// No view says that an InstallSnapshot without data carries the snapshot. ` / ` separates lines.

import { expect, test } from 'vitest';
import { openCluster } from '../../testing/open-cluster.js';
import { record } from '../../testing/recordings.js';
import { emptyChunksIn } from '../analysis/cluster/empty-chunks.js';
import { explainMessage } from '../shell/explanations/explain.js';
import { drawRows } from '../views/rows/rows.js';
import { messagesAtRest } from '../views/shared/cluster/at-rest.js';
import { stillAt } from './picture/picture.js';
import { LIGHT } from './poster/colours.js';
import { ringScene } from './poster/ring/ring.js';
import type { PosterMoment } from './poster/view.js';

const SCRIPT = [
  'servers 3 / elect S1 / isolate S1 / elect S2 / write x = 1 / snapshot S2 / heal nowait',
  'wait for InstallSnapshot / > S2 asks. / wait for InstallSnapshot / > S2 sends.',
]
  .join(' / ')
  .replaceAll(' / ', '\n');

/** What the rows, the ring and the explanation say at a caption of the recorded figure. */
async function viewsAt(caption: number, language: 'en' | 'zh') {
  const scene = stillAt(await record(SCRIPT), caption, language).still.scenes[0] as PosterMoment;
  const { marks } = drawRows(scene, { width: 650, palette: LIGHT, isPicture: true });
  const { id = 0 } = scene.run.messages().find(({ kind }) => kind === 'InstallSnapshot') ?? {};
  return {
    rows: marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join('|'),
    ring: JSON.stringify(ringScene(scene, 650).ring.labels),
    explanation: explainMessage(scene.run, id, scene.t)?.text,
  };
}

test.for([
  ['en', 'InstallSnapshot (no data)', 'snapshot 1–3 to S1', 'S2 asks S1 how much', 'S2 is sending S1 a snapshot'],
  ['zh', 'InstallSnapshot（无数据）', '1–3 发往 S1', 'S2 询问 S1', 'S2 正在向 S1 发送快照'],
] as const)('the views tell an empty chunk from one with data (%s)', async ([language, name, cargo, asks, sends]) => {
  const [empty, full] = [await viewsAt(1, language), await viewsAt(2, language)];
  expect(empty.rows).not.toContain(cargo);
  expect(full.rows).toContain(cargo);
  for (const view of ['rows', 'ring'] as const) {
    expect(empty[view]).toContain(name);
    expect(full[view]).not.toContain(name);
  }
  expect(empty.explanation).toContain(asks);
  expect(full.explanation).toContain(sends);
});

test('a live run knows its empty chunks too', async () => {
  using cluster = await openCluster({ script: SCRIPT });
  const seen = new Set<string>();
  while (cluster.linesCarriedOut() < (cluster.experiment.script?.length ?? 0)) {
    cluster.step();
    for (const { id, rpc } of cluster.messages())
      if (rpc.type === 'InstallSnapshot') seen.add(`${rpc.data.length > 0} ${emptyChunksIn(cluster).has(id)}`);
  }
  expect([...seen]).toEqual(['true false', 'false true']);
});

test('a paused figure has neither the empty chunks nor the repeated replies of a slow restore', async () => {
  const start =
    'servers 3 / elect S1 / crash S3 / write x = 1 / snapshot S1 / disk S3 1s / restart S3 nowait / wait 500ms';
  const captions = Array.from({ length: 12 }, () => 'wait 7ms / > Look.');
  const figure = await record([start, ...captions].join(' / ').replaceAll(' / ', '\n'));
  const inFlight = new Set<string>();
  for (let caption = 1; caption <= captions.length; caption++) {
    const { run, story, highlight } = stillAt(figure, caption, 'en').still.scenes[0] as PosterMoment;
    const { messages, header } = run.frame();
    for (const { kind } of run.messages()) inFlight.add(kind);
    expect(messages.slice(0, header.messages).filter(messagesAtRest(run, story, highlight) ?? Boolean)).toEqual([]);
  }
  expect([...inFlight]).toEqual(expect.arrayContaining(['InstallSnapshot', 'InstallSnapshotReply']));
});
