import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { failureOf } from '../../engine/error.js';
import { zh } from '../../i18n/zh/index.js';
import { openSource } from './source.js';

test.each(['text', 'script'])('in a scenario that is given as %s, a null field gets its default', async (origin) => {
  const scenario = { version: 5, id: 'mine', title: { en: 'Mine' }, cluster: { servers: 3 } };
  for (const [field, value] of Object.entries({ version: 3, id: 'inline', title: { en: 'Raft' } })) {
    const run = await openSource({ [origin]: JSON.stringify({ ...scenario, [field]: null }) });
    onTestFinished(() => run.dispose());
    expect(run.experiment).toMatchObject({ ...scenario, [field]: value });
  }
});

test('a compressed file in src is refused, with the remedy', async () => {
  vi.stubGlobal('document', { baseURI: 'https://example.org/' });
  vi.stubGlobal('fetch', async () => new Response(gzipSync('elect S1')));
  onTestFinished(() => void vi.unstubAllGlobals());
  const failure = await openSource({ src: 'story.raft.gz' }).then(() => expect.unreachable(), failureOf);
  expect(failure).toMatchObject({ code: 'invalidScenario', message: expect.stringContaining('decompress it') });
  expect(zh.error(failure)).toContain('请先解压');
});

test.each([
  ['jsonTooDeep', '128 levels', `{"script": ${'['.repeat(1_000_000)}${']'.repeat(1_000_000)}}`],
  ['jsonTooLarge', '16 MiB', `{"scenario": {}, "branches": [${'{},'.repeat(6_000_000)}{}]}`],
])('JSON past a limit is refused as %s, by the name of that limit', async (reason, limit, script) => {
  const failure = await openSource({ script }).then(() => expect.unreachable(), failureOf);
  expect(failure).toMatchObject({ reason, message: expect.stringContaining(limit) });
});

test('brackets in strings and comments do not count as nesting', async () => {
  const brackets = '['.repeat(150);
  const run = await openSource({
    script: `{"title": "\\"${brackets}", /* ${brackets} */ "cluster": {"servers": 3} // ${brackets}\n}`,
  });
  onTestFinished(() => run.dispose());
  expect(run.experiment.title).toEqual({ en: `"${brackets}` });
});
