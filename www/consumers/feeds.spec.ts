// What `raft-playground bake` does with feeds, also those of real generators, and which of its old files it deletes.
// src/publish/bake/feed/feed.test.ts has the cases of a single feed.

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { brotliCompressSync, gunzipSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { at } from '../../tools/scripts/build/paths.mjs';
import { serve, visit } from './support/browser.js';
import { need, titled, write } from './support/generator-setup.js';
import { Project } from './support/project.js';

const SITE = 'https://example.org/blog/';
const IMAGE = /raft\/images\/\w+\.svg/g;

const blockOf = (value: string) =>
  `<pre><code class="language-raft">show logs caption\nservers 1\nelect S1\nwrite x = ${value}\n> Written.</code></pre>`;
const rss = (html: string) =>
  `<?xml version="1.0"?>\n<rss version="2.0"><channel><link>${SITE}</link><item><link>${SITE}post.html</link><description><![CDATA[${html}]]></description></item></channel></rss>`;

let project: Project;
const read = (file: string) => readFile(project.at(file), 'utf8');
const bake = (...args: string[]) => project.tool('raft-playground', 'bake', ...args);
const imageIn = async (feed: string) => `site/${(await read(feed)).match(IMAGE)?.[0]}`;

async function start(tools: string[] = [], app?: string): Promise<void> {
  project = await Project.with(tools, app);
  vi.stubEnv('XDG_CACHE_HOME', project.at('cache'));
}

beforeEach(() => () => void vi.unstubAllEnvs());

/** Writes the post and the feed, as a generator that does not empty its output folder. */
const build = (html: string, inFeed = html) => write(project, { 'site/post.html': html, 'site/feed.xml': rss(inFeed) });

async function filesIn(folder: string): Promise<string[]> {
  const entries = await readdir(project.at(folder), { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => relative(project.folder, join(parentPath, name))).sort();
}

/** A file's text, with that of all gzip and base64 in it. */
function decoded(bytes: Buffer): string {
  if (bytes.readUInt16BE() === 0x1f8b) return decoded(gunzipSync(bytes));
  const text = bytes.toString('latin1');
  return [text, ...(text.match(/[\w+/-]{64,}/g) ?? []).map((run) => decoded(Buffer.from(run, 'base64')))].join();
}

async function filesWith(text: string): Promise<string[]> {
  const found = [];
  for (const file of await filesIn('site'))
    if (decoded(await readFile(project.at(file))).includes(text)) found.push(file);
  return found;
}

test('a feed gets an image, which is drawn once, and a replaced value stays in no file', {
  tags: 'quick',
}, async () => {
  await start();
  await build(blockOf('hunter2'));
  await expect(bake('site', '--check')).resolves.toContain('feed.xml: 1 block to replace with an image');
  await expect(read('site/feed.xml')).resolves.toBe(rss(blockOf('hunter2')));
  expect(existsSync(project.at('cache'))).toBe(false);

  await expect(bake('site')).resolves.toContain('feed.xml: 1 block replaced with an image');
  await expect(bake('site')).resolves.toContain('Nothing has changed.');
  const image = await imageIn('site/feed.xml');
  const [recording = ''] = await filesIn('site/raft/recordings');
  await expect(filesWith('hunter2')).resolves.toEqual(['site/post.html', image, recording]);
  await write(project, { 'index.html': `<img src="${image}">` });
  const { page } = await visit(await serve(project.folder));
  await expect.poll(() => page.evaluate(() => document.images[0]?.naturalWidth)).toBeGreaterThan(0);

  // A run was killed while it wrote the post.
  await write(project, { [`site/.${randomUUID()}.tmp`]: await read('site/post.html') });
  await build(blockOf('public'));
  await expect(bake('site')).resolves.toContain('Deleted 3 old files');
  await expect(filesWith('hunter2')).resolves.toEqual([]);
  await expect(filesWith(relative('site/raft', recording))).resolves.toEqual([]);

  for (const cached of await filesIn('cache')) await write(project, { [cached]: '<svg><title>Cached.</title></svg>' });
  await build(blockOf('public'));
  await bake('site');
  await expect(imageIn('site/feed.xml').then(read)).resolves.toContain('Cached.');
});

test('an image stays while a page has its figure or names it, and the files of the user always stay', async () => {
  await start();
  await build(blockOf('a'));
  await bake('site');
  const image = await imageIn('site/feed.xml');
  const own = ['images/0123456789ab.svg', 'images/logo.svg', 'recordings/0123456789ab.json.gz', 'recordings/notes.tmp'];
  await write(project, Object.fromEntries(own.map((name) => [`site/raft/${name}`, '<svg/>'])));

  await build(blockOf('a'), 'The post has left the feed.');
  await expect(bake('site')).resolves.not.toContain('Deleted');
  await build(`<img src="${relative('site', image)}">`, '');
  await expect(bake('site')).resolves.toContain('Deleted 1 old file');
  await expect(filesWith('Written.')).resolves.toEqual([image]);

  // Git has converted its line ends.
  await write(project, { [image]: (await read(image)).replaceAll('\n', '\r\n') });
  await build('No figure.');
  await bake('site');
  const left = [...(await filesIn('site/raft/images')), ...(await filesIn('site/raft/recordings'))];
  expect(left).toEqual(own.map((name) => `site/raft/${name}`));
  await expect(read('site/raft/.raft-playground.json')).resolves.not.toContain('recordings/');
});

test('a link with another branch is an error, whose link leaves that branch in no file', async () => {
  await start();
  await write(project, {
    'link.mjs': `import { Cluster } from 'raft-playground/engine';
      const run = await Cluster.create({ servers: 1, seed: 1 });
      run.advance(500);
      const { step } = run.frame().header;
      for (const value of ['hunter2', 'public']) {
        run.seek(step);
        run.client('A').put('x', value);
      }
      console.log(await run.link());`,
  });
  const elementOf = (link = '') => `<raft-playground src="${link.trim()}"></raft-playground>`;
  await build(elementOf(await project.run('node', ['link.mjs'])));
  await expect(filesWith('hunter2')).resolves.toEqual(['site/feed.xml', 'site/post.html']);
  const error = await bake('site').catch(String);
  expect(error).toMatch(/exit code 1\n.*site\/post.html:1: this figure plays one of the 2 branches/s);
  await build(elementOf(/^#v1:.*/m.exec(error)?.[0]));
  await bake('site');
  await expect(filesWith('hunter2')).resolves.toEqual([]);
});

test('a recording stays while any file of the site names it, and --check lists it once none does', {
  tags: 'quick',
}, async () => {
  await start();
  await write(project, { 'site/index.html': 'Home.', 'site/a.html': blockOf('a') });
  await bake('site');
  const recordings = await filesIn('site/raft/recordings');
  // Neither of these lists is served.
  await write(project, { 'site/.git/index': recordings.join(), 'site/raft/recordings/.DS_Store': recordings.join() });
  let page = 'a.html';
  for (const next of ['a', 'a.php', '.drafts/a.html', 'a.html.gz']) {
    await mkdir(dirname(project.at('site', next)), { recursive: true });
    await rename(project.at('site', page), project.at('site', next));
    page = next;
    if (page.endsWith('.gz')) await writeFile(project.at('site', page), gzipSync(await read(`site/${page}`)));
    await expect(bake('site')).resolves.toContain(`because ${page} names it`);
    expect(existsSync(project.at(...recordings))).toBe(true);
  }
  await rm(project.at('site', page));
  await expect(bake('site', '--check')).resolves.toContain(`${recordings[0]}: an old file to delete`);
  await expect(bake('site')).resolves.toContain('Deleted 1 old file');
});

test('--check lists the recording of a baked figure whose text has been edited in place', async () => {
  await start();
  await write(project, { 'site/a.html': blockOf('a') });
  await bake('site');
  const [recording] = await filesIn('site/raft/recordings');
  await write(project, { 'site/a.html': (await read('site/a.html')).replace('write x = a', 'write x = b') });
  await expect(bake('site', '--check')).resolves.toContain(`${recording}: an old file to delete`);
  await expect(filesIn('site/raft/recordings')).resolves.toEqual([recording]);
});

test.for([true, false])('compressed copies go with an old file (which is still there: %s)', async (hasOriginal) => {
  await start();
  await build(blockOf('hunter2'));
  await bake('site');
  const madeFiles = async () => [...(await filesIn('site/raft/images')), ...(await filesIn('site/raft/recordings'))];
  for (const file of [...(await madeFiles()), 'site/post.html']) {
    const content = await readFile(project.at(file));
    for (const [extension, pack] of Object.entries({ gz: gzipSync, br: brotliCompressSync, zst: zstdCompressSync }))
      await writeFile(project.at(`${file}.${extension}`), pack(content));
    if (!hasOriginal) await rm(project.at(file));
  }
  await build('No figure.');
  await bake('site');
  await expect(madeFiles()).resolves.toEqual([]);
});

test('a site inside another one deletes its own old recordings, and not those of the outer site', async () => {
  await start();
  await write(project, { 'site/index.html': blockOf('outer'), 'site/blog/index.html': 'Blog.' });
  await bake('site', '--folder', 'blog/raft');
  await expect(bake('site', '--folder', 'blog/raft')).resolves.toContain('Nothing has changed.');
  const recordings = await filesIn('site/blog/raft/recordings');
  for (const page of [blockOf('inner'), 'Blog.']) {
    await write(project, { 'site/blog/index.html': page });
    await expect(bake('site/blog')).resolves.toContain('baked with --folder blog/raft');
  }
  await expect(filesIn('site/blog/raft/recordings')).resolves.toEqual(recordings);
  await write(project, { 'site/index.html': 'Home.' });
  await expect(bake('site', '--folder', 'blog/raft')).resolves.toContain('Deleted 1 old file');
});

// One run is stopped at its first such call, while another runs from start to end.
test.for(['renameSync', 'unlinkSync'])(
  'two runs at once both succeed, if one overtakes the other at %s',
  async (call) => {
    await start();
    await write(project, {
      'site/post.html': blockOf('a'),
      [`site/.${randomUUID()}.tmp`]: '',
      'overtake.mjs': `import { execFileSync } from 'node:child_process';
      import fs from 'node:fs';
      import { syncBuiltinESMExports } from 'node:module';
      const original = fs.${call};
      let isFirst = true;
      fs.${call} = (path, ...rest) => {
        if (isFirst && fs.existsSync(path)) {
          isFirst = false;
          execFileSync(process.execPath, process.argv.slice(1), { stdio: 'inherit' });
        }
        return original(path, ...rest);
      };
      syncBuiltinESMExports();`,
    });
    const args = ['--import=./overtake.mjs', 'node_modules/raft-playground/bin/raft-playground.mjs', 'bake', 'site'];
    await expect(project.run('node', args)).resolves.toMatch(/1 baked figure.*1 baked figure/s);
    await expect(bake('site')).resolves.toContain('Nothing has changed.');
  },
);

test('nothing is deleted with --check, or if a page cannot be read', async () => {
  await start();
  await build(blockOf('a'));
  await bake('site');
  await build('No figure.');
  const files = await filesIn('site/raft');
  await bake('site', '--check');
  await write(project, { 'site/deep.html': '<div>'.repeat(2_000) + blockOf('a') });
  await expect(bake('site')).rejects.toThrow(/deep\.html: warning: this could not be read, so bake keeps 2 old files/);
  await expect(filesIn('site/raft')).resolves.toEqual(files);
});

test('a feed is one whatever its name, and one that names a missing image is an error', async () => {
  await start();
  const feeds = ['site/feed/index.html', 'site/rss'];
  const buildFeeds = () => write(project, Object.fromEntries(feeds.map((name) => [name, rss(blockOf('a'))])));
  await write(project, { 'site/post.html': blockOf('a') });
  await buildFeeds();
  await expect(bake('site')).resolves.toContain('1 baked figure in 1 page');
  for (const feed of feeds) {
    const html = read(feed).then((xml) => parseXml(xml).root?.text);
    await expect(html).resolves.toContain(`<img src="${SITE}raft/images/`);
    await expect(imageIn(feed).then(read)).resolves.toContain('Written.');
  }

  await rm(project.at('site/raft'), { recursive: true });
  await expect(bake('site')).rejects.toThrow(/exit code 1\n.*site\/rss: its image raft\/images\/\w+\.svg is missing/s);
  await buildFeeds();
  await bake('site');
  await expect(imageIn('site/rss').then(read)).resolves.toContain('Written.');
});

test('a feed that 0.3.0 has baked keeps its text, and its image until the figure changes', async () => {
  await start();
  await cp(at('www/fixtures/2397d1a1/baked-feed'), project.at('site'), { recursive: true });
  // The fixture lacks the list of hashes, by which `bake` knows its own style sheet.
  await rm(project.at('site/raft/baked.css'));
  const [feed, images] = [await read('site/feed.xml'), await filesIn('site/raft/images')];
  await expect(bake('site')).resolves.not.toContain('warning');
  await expect(read('site/feed.xml')).resolves.toBe(feed);
  await expect(filesIn('site/raft/images')).resolves.toEqual(images);

  await write(project, { 'site/feed.xml': rss('The post has left the feed.') });
  await bake('site');
  await expect(filesIn('site/raft/images')).resolves.toEqual(images);

  // The caption, which is the image's title, stays the same.
  await write(project, {
    'site/posts/a.html': (await read('site/posts/a.html')).replace('write x = 1', 'write x = 2'),
  });
  await bake('site');
  await expect(filesIn('site/raft/images')).resolves.toEqual([]);
});

describe("in the feeds of a real generator, each image is its post's figure", { tags: 'nightly' }, () => {
  /** Without its line ends, the first text is only a title, and the second has a mistake. */
  const TEXTS = {
    failover: 'title Failover\nservers 3\nelect S1\n> S1 leads.\n\ncrash S1\nelect S2\n> S2 takes over <& "wins">.',
    write: 'servers 3\nshow rows caption\nelect S1\nwrite x = 1\n> S1 提交了 x = 1。',
  };
  const LANGUAGES = { failover: 'en', write: 'zh' };
  const POSTS = ['failover', 'write'] as const;
  const layout = (language: string, content: string) =>
    `<!doctype html><html lang="${language}"><head><meta charset="utf-8"></head><body>${content}`;
  const postsIn = (folder: string, frontMatter = '') =>
    Object.fromEntries(
      POSTS.map((name) => {
        const text = `Before.\n\n\`\`\`raft\n${TEXTS[name]}\n\`\`\`\n\nAfter.\n`;
        return [
          `${folder}/${name}.md`,
          titled(`${name}\ndate: 2024-01-02\ntongue: ${LANGUAGES[name]}${frontMatter}`, text),
        ];
      }),
    );

  /** The HTML of each item, with its title and its other texts. */
  function itemsOf(feed: string): string[] {
    if (feed.trimStart().startsWith('{'))
      return JSON.parse(feed).items.map((item: object) => Object.values(item).join());
    const itemsIn = (node: unknown): string[] => {
      if (!(node instanceof XmlElement)) return [];
      return /^(item|entry)$/.test(node.name) ? [node.text] : node.children.flatMap(itemsIn);
    };
    return itemsIn(parseXml(feed).root);
  }

  const withoutComments = (svg: string) => svg.replace(/<!--.*?-->/g, '').trim();

  async function expectFigures(folder: string, feeds: string[]): Promise<void> {
    await expect(bake(folder)).resolves.not.toContain('warning');
    for (const name of POSTS) {
      await write(project, { [`${name}.raft`]: TEXTS[name] });
      await project.tool('raft-playground', 'picture', `${name}.raft`, '--animate', '--lang', LANGUAGES[name]);
      const film = withoutComments(await read(`${name}.svg`));
      for (const feed of feeds) {
        const item = itemsOf(await read(`${folder}/${feed}`)).find((one) => one.includes(`/${name}/`)) ?? '';
        expect(item).toMatch(new RegExp(`Before.*<a href="${SITE}[^"]*${name}/"><img src="${SITE}raft/.*After`, 's'));
        expect(item).not.toContain('<pre');
        for (const image of item.match(IMAGE) ?? [])
          await expect(read(`${folder}/${image}`).then(withoutComments)).resolves.toBe(film);
      }
    }
  }

  test('Hexo, which removes the line ends', async () => {
    await start(['hexo@8.1.2', 'hexo-renderer-marked@7.0.1', 'hexo-generator-feed@3.0.0'], 'hexo');
    const feed = 'feed: { type: [atom, rss2], path: [atom.xml, rss.xml] }';
    await write(project, {
      '_config.yml': `theme: plain\nurl: ${SITE}\nhighlight: { exclude_languages: [raft] }\n${feed}`,
      'themes/plain/layout/post.njk': layout('{{ page.tongue }}', '{{ page.content | safe }}'),
      // Without a description, Hexo's summary would cut a block off.
      ...postsIn('source/_posts', '\ndescription: A post.'),
    });
    await project.tool('hexo', 'generate');
    await expectFigures('public', ['atom.xml', 'rss.xml']);
  });

  test('Eleventy', async () => {
    await start(['@11ty/eleventy@3.1.8', '@11ty/eleventy-plugin-rss@3.1.0']);
    const feeds = { atom: 'atom.xml', rss: 'rss.xml', json: 'feed.json' };
    await write(project, {
      'eleventy.config.mjs': `import { feedPlugin } from '@11ty/eleventy-plugin-rss';
        export const config = { pathPrefix: '/blog/' };
        export default function (eleventy) {
          const metadata = { title: 'Notes', language: 'en', base: 'https://example.org/', author: { name: 'Author' } };
          for (const [type, path] of Object.entries(${JSON.stringify(feeds)}))
            eleventy.addPlugin(feedPlugin, { type, outputPath: '/' + path, collection: { name: 'posts' }, metadata });
        }`,
      '_includes/post.liquid': layout('{{ tongue }}', '{{ content }}'),
      ...postsIn('posts', '\nlayout: post\ntags: posts'),
    });
    await project.tool('eleventy');
    await expectFigures('_site', Object.values(feeds));
  });

  test('Hugo, minified', async () => {
    await need('hugo', 'hugo', 'version');
    await start();
    // Hugo's own feed has summaries, and this divider makes each whole post one.
    const posts = Object.entries(postsIn('content/posts')).map(([file, text]) => [file, `${text}\n<!--more-->\n`]);
    await write(project, {
      'hugo.toml': `baseURL = '${SITE}'`,
      'layouts/_default/single.html': layout('{{ .Params.tongue }}', '{{ .Content }}'),
      ...Object.fromEntries(posts),
    });
    await project.run('hugo', ['--minify', '--config', 'hugo.toml']);
    await expectFigures('public', ['index.xml', 'posts/index.xml']);
  });
});
