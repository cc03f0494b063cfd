// The commands `record` and `compile`, and the Markdown plugins without a site generator.

import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { raftSim } from '../../tools/scripts/build/paths.mjs';
import { Cluster } from '../src/engine.js';
import { RecordedRun } from '../src/scenario/recorded/recorded-run.js';
import { serve, visit } from './support/browser.js';
import { Project } from './support/project.js';

const TEXT = 'servers 3\nelect S1\n\nwrite x = 1\n> <i>S1</i> commits "{{ x }}".';

/** Prints the HTML of a Markdown file from either plugin, or the error. */
const RENDER = `
  import { readFileSync } from 'node:fs';
  import MarkdownIt from 'markdown-it';
  import markdownItRaft from 'raft-playground/markdown-it';
  import remarkRaft from 'raft-playground/remark';
  import rehypeStringify from 'rehype-stringify';
  import remarkParse from 'remark-parse';
  import remarkRehype from 'remark-rehype';
  import { unified } from 'unified';

  const [plugin, path] = process.argv.slice(1);
  const value = readFileSync(path, 'utf8');
  const remark = unified().use(remarkParse).use(remarkRaft).use(remarkRehype).use(rehypeStringify);
  try {
    console.log(String(plugin === 'remark' ? remark.processSync({ path, value }) : new MarkdownIt().use(markdownItRaft).render(value, { path })));
  } catch ({ name, message, details }) {
    console.log(name, details.line, message);
  }`;

let project: Project;
beforeAll(async () => {
  const remark = ['unified@11.0.6', 'remark-parse@11.0.0', 'remark-rehype@11.1.2', 'rehype-stringify@10.0.1'];
  project = await Project.with(['markdown-it@15.3.0', ...remark]);
  await writeFile(project.at('write.raft'), TEXT);
});

const command = (...args: string[]) => project.tool('raft-playground', ...args);

async function render(plugin: string, markdown: string): Promise<string> {
  await writeFile(project.at('post.md'), markdown);
  return project.run(process.execPath, ['--input-type=module', '--eval', RENDER, plugin, 'post.md']);
}

test('both plugins and `record` write figures that need no engine', { tags: 'quick' }, async () => {
  const block = `\`\`\`raft\n${TEXT}\n\`\`\``;
  const figures = [
    await render('remark', block),
    await render('markdown-it', block),
    await command('record', 'write.raft'),
    await command('record', 'write.raft', '--out', 'public/figures/write.json'),
  ];
  expect(figures[3]).toContain('recorded="/figures/write.json"');
  await command('copy', 'public/raft');
  const head = '<!doctype html><meta charset="utf-8"><script type="module" src="/raft/raft-playground.js"></script>';
  await writeFile(project.at('public/index.html'), head + figures.join(''));

  const { page, problems } = await visit(await serve(project.at('public')));
  const elements = await page.locator('raft-playground').all();
  expect(elements).toHaveLength(figures.length);
  for (const figure of elements) {
    await figure.scrollIntoViewIfNeeded();
    // The figure rests on its only caption.
    await figure.locator('[part~="caption"]').getByText('<i>S1</i> commits "{{ x }}".').waitFor();
    await expect.poll(() => figure.getAttribute('source')).toBe(TEXT);
    await expect.poll(() => figure.evaluate((element) => element.textContent?.trim())).toBe(TEXT);
  }
  await expect
    .poll(() => page.evaluate('performance.getEntries().some(({ name }) => name.endsWith(".wasm"))'))
    .toBe(false);
  expect(problems).toEqual([]);
});

test.for(['remark', 'markdown-it'])('%s names the line of a mistake in a quotation, with CRLF', async (plugin) => {
  const lines = ['```raft', 'elect S1', '```', '', '> ~~~raft title="x"', '> elect S1', '>', '> crsh S1', '> ~~~'];
  await expect(render(plugin, lines.join('\r\n'))).resolves.toBe(
    'RaftError 8 post.md:8: there is no command "crsh"; did you mean "crash"?\n',
  );
});

test.for(['remark', 'markdown-it'])(
  '%s refuses a link with another branch, and gives one that it takes',
  async (plugin) => {
    using run = await Cluster.create({ servers: 1, seed: 1 });
    run.fork();
    const post = (link = '') => `Text.\n\n~~~raft\n${link}\n~~~`;
    const [error, link] = (await render(plugin, post(await run.link()))).split('\n');
    expect(error).toMatch(/^RaftError 3 post.md:3: this figure plays one of the 2 branches/);
    await expect(render(plugin, post(link))).resolves.toContain(`source="${link}"`);
  },
);

test.for(['remark', 'markdown-it'])('%s leaves other blocks alone', async (plugin) => {
  const html = await render(plugin, '```raftx\nelcet\n```\n\n````md\n```raft\nelcet\n```\n````\n\n    raft');
  expect(html).not.toContain('<raft-playground');
  expect(html.match(/<pre>/g)).toHaveLength(3);
});

/** Runs Node, and keeps its two outputs apart. */
const node = (...args: string[]) =>
  promisify(execFile)(process.execPath, args, { cwd: project.folder, maxBuffer: 1e8 });
/** The progress of a long run, from 0% to 100%, and nothing else. */
const progress = (prefix: string) =>
  new RegExp(`^${Array.from({ length: 11 }, (_, i) => `${prefix}: recording [\\d,]+ steps: ${10 * i}%\\n`).join('')}$`);

test('25 servers for 90 s are recorded, with progress', async () => {
  await writeFile(project.at('long.raft'), 'servers 25\nelect S1\nwait 60s\nwait 30s\n> S1 still leads.');
  const { stdout, stderr } = await node(
    'node_modules/.bin/raft-playground',
    'record',
    'long.raft',
    '--out',
    'long.json',
  );
  expect(stdout).toMatch(/^<raft-playground .*<\/raft-playground>\n$/s);
  expect(stderr).toMatch(progress('raft-playground'));
  const { moments } = RecordedRun.parse(await readFile(project.at('long.json'), 'utf8'));
  expect(moments.at(-1)?.step).toBeGreaterThan(40_000);
});

test('a plugin shows the progress of a long block, with its place', async () => {
  await writeFile(project.at('long.md'), '```raft\nelect S1\n```\n\n```raft\nservers 25\nelect S1\nwait 9s\n```');
  const { stdout, stderr } = await node('--input-type=module', '--eval', RENDER, 'markdown-it', 'long.md');
  expect(stdout.match(/<raft-playground /g)).toHaveLength(2);
  expect(stderr).toMatch(progress('long.md:5'));
});

test('raft-sim runs what `compile` prints', async () => {
  await writeFile(project.at('utf16.raft'), `\ufeff${TEXT}`, 'utf16le');
  const json = await command('compile', 'write.raft');
  await expect(command('compile', 'utf16.raft')).resolves.toBe(json);
  await writeFile(project.at('write.json'), json);
  await expect(project.run(raftSim, ['run', 'write.json', '--transcript'])).resolves.toMatch(
    /S1 wins the election.*write to x succeeded/s,
  );
});

test.for([
  [['record', 'wrong.raft', '--out', 'write.raft'], 1, 'wrong.raft:2: there is no command "elcet"; did you mean'],
  [['compile', 'wrong.raft'], 1, 'wrong.raft:2: there is no command "elcet"; did you mean'],
  [['compile', 'missing.raft'], 1, 'missing.raft: ENOENT'],
  [['record', 'fenced.md'], 1, 'fenced.md: this is Markdown'],
  [['compile', 'story.gz'], 1, 'story.gz: the file is not UTF-8 or UTF-16 text'],
  [['picture', 'story.gz'], 1, 'story.gz: the file is not UTF-8 or UTF-16 text'],
  [['compile', 'huge.json'], 1, 'huge.json: the file has more than 16 MiB, the size limit'],
  [['compile', '-'], 1, 'stdin: there is no scenario in it'],
  [['record', 'write.raft', '--out', './write.raft'], 1, 'write.raft is the scenario'],
  [['record'], 2, 'record needs a file'],
  [['record', 'write.raft', '--url', '/x.json'], 2, '.*--url needs --out'],
  [['compile', 'write.raft', '--debug'], 2, 'compile has no option --debug'],
] as const)('raft-playground %j is refused', async ([args, code, message]) => {
  await writeFile(project.at('wrong.raft'), 'servers 3\nelcet S1');
  await writeFile(project.at('story.gz'), gzipSync(TEXT));
  if (args[1] === 'huge.json') await writeFile(project.at('huge.json'), Buffer.alloc(17 * 2 ** 20, '['));
  await writeFile(project.at('fenced.md'), 'A post.\n\n```raft\nelect S1\n```');
  await expect(command(...args)).rejects.toThrow(new RegExp(`exit code ${code}\nraft-playground: ${message}`));
  await expect(readFile(project.at('write.raft'), 'utf8')).resolves.toBe(TEXT);
});
