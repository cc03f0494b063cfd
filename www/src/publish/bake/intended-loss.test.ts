// A text may tell how an operator loses data.

import { expect, test } from 'vitest';
import { record } from '../markdown/recorder.js';
import { pictureOf } from '../picture/picture.js';
import { generatedFiles, type PagePlan, planPage, writePage } from './index.js';

const LOSS = 'servers 3\nelect S1\nwrite x = 1\nwipe S1 S2 S3\n> Every disk is erased.';

async function bake(text: string): Promise<string> {
  const page = `<!doctype html><meta charset="utf-8"><pre><code class="language-raft">${text}</code></pre>`;
  const plan = (await planPage('index.html', Buffer.from(page), { folder: 'raft', read: () => undefined })) as PagePlan;
  return Buffer.from(writePage(plan, { hasEngine: false, generated: generatedFiles([plan]) })).toString();
}

test('an intended loss is baked and drawn', async () => {
  expect(await bake(LOSS)).toContain('Acknowledged Writes Last');
  expect(pictureOf(await record(LOSS), { language: 'en' })).toContain('Acknowledged Writes Last');
});

test('a false expect stops a picture', async () => {
  await expect(record(`${LOSS}\nexpect S1 is leader`)).rejects.toThrow('line 6: S1 is stopped');
});
