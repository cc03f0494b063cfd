import { expect, test } from 'vitest';
import { decodeLink } from '../../engine/formats/link.js';
import { Cluster } from '../../engine.js';
import { escapeMarkup } from '../../util/escape.js';
import { planPage } from '../bake/index.js';
import { record } from './recorder.js';

const SITE = { folder: 'raft', read: () => undefined };

/** Its current branch writes `shown`, and its other one `secret`. */
async function branchedRun(): Promise<Cluster> {
  const run = await Cluster.create({ servers: 3, seed: 1 });
  run.advance(500);
  const { step } = run.frame().header;
  for (const value of ['secret', 'shown']) {
    run.seek(step);
    run.client('A').put('x', value);
    run.advance(100);
  }
  return run;
}

test.for(['link', 'recording'])('the figure of a %s has only its current branch', async (kind) => {
  using run = await branchedRun();
  const text = kind === 'link' ? await run.link() : run.save();
  const valuesIn = async (source = '') =>
    (kind === 'link' ? await decodeLink(source) : source).match(/secret|shown/g)?.sort();
  expect(await valuesIn(text)).toEqual(['secret', 'shown']);

  const { attributes, recording } = await record(text);
  expect(await valuesIn(attributes.source)).toEqual(['shown']);
  expect(recording).not.toContain('secret');

  const page = `<pre><code class="language-raft">${escapeMarkup(text)}</code></pre>`;
  const plan = await planPage('index.html', Buffer.from(page), SITE);
  expect(await valuesIn(plan?.baked[0]?.attributes.source)).toEqual(['shown']);
});
