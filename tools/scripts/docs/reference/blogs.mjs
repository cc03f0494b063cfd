// The steps for each blog, from the table that the Embed page shows after a download.

import { runnerImport } from 'vite';
import { at } from '../../build/paths.mjs';
import { table } from './table.mjs';

const FILE = { name: 'failover.html', title: 'Failover', height: 460 };

const WORDS = {
  en: {
    address: '**The site’s path.** ',
    hugo: 'First get the figure’s file: open [the Embed page](embedding.md#publish-a-failover), and press **Download as one HTML file**. Below, replace `failover.html` with its name. The shortcode adds the path from `baseURL`, so the steps also work under a subpath.',
    frame: 'The iframe',
    aboutFrame: 'In most blogs, paste this code into the post as a paragraph of its own.',
    pasteFrame: 'Paste [the iframe](#the-iframe).',
    tried: 'Tried versions',
    head: ['Generator', 'Versions'],
    method:
      'The steps were followed in these generators, under the path `/blog/`, and checked in Chromium. The figure played on the post’s own page, on a home page that shows the post, and after a link from one of these pages to the other. Ghost and WordPress were not tried.',
  },
  zh: {
    address: '**网站的子路径**：',
    hugo: '先在[嵌入页面](embedding.md#publish-a-failover)把交互图下载为单个 HTML 文件，再把下文的 `failover.html` 换成它的文件名。短代码会自动加上 `baseURL` 中的路径，所以网站位于子路径时步骤相同。',
    frame: 'iframe 代码',
    aboutFrame: '多数博客都用这段代码，粘贴到文章中时要单独成段。',
    pasteFrame: '粘贴 [iframe 代码](#iframe-代码)。',
    tried: '验证过的版本',
    head: ['生成器', '版本'],
    method:
      '以上步骤在下列生成器中验证过：网站位于子路径 `/blog/`，浏览器为 Chromium。交互图在文章页、重复显示该文章的首页，以及站内跳转之后都能播放。Ghost 和 WordPress 没有验证。',
  },
};

/** @type {(syntax: string, code: string | undefined) => string} */
const fenced = (syntax, code) => `\`\`\`${syntax}\n${code}\n\`\`\``;

/** @param {'en' | 'zh'} language */
export async function blogsReference(language) {
  /** @type {{ module: typeof import('../../../../www/app/embed-builder/html-file/blogs.js') }} */
  const { module } = await runnerImport(at('www/app/embed-builder/html-file/blogs.ts'), { logLevel: 'error' });
  const { BLOGS, stepsFor } = module;
  const words = WORDS[language];
  const blogs = Object.values(BLOGS);
  /** @param {(typeof blogs)[number]} blog */
  const stepsOf = (blog) =>
    // Hugo's shortcode adds the site's path, so its steps fit every site as they are.
    stepsFor(
      blog,
      FILE,
      blog === BLOGS.hugo
        ? { kind: 'empty' }
        : { kind: 'folder', origin: blog.publish ? '' : 'https://example.org', path: '/blog/' },
    );
  // Most blogs end with the same code, which the page prints once.
  const frame = stepsOf(BLOGS.jekyll).at(-1)?.code;
  const sections = blogs.flatMap((blog) => {
    const steps = stepsOf(blog).map(({ text, code, syntax = 'html' }, index) => {
      if (code === frame) return `${index + 1}. ${words.pasteFrame}`;
      const note = syntax === 'js' ? '<!-- not run: it belongs in the configuration of a blog -->\n' : '';
      const block = code ? `\n\n${note}${fenced(syntax, code)}` : '';
      return `${index + 1}. ${text[language]}${block}`.replace(/\n(?=.)/g, '\n   ');
    });
    const about = blog === BLOGS.hugo ? words.hugo : (blog.publish ? words.address : '') + blog.aboutAddress[language];
    return [`## ${blog.name[language]}`, about, ...steps];
  });
  const tried = blogs.flatMap(({ name, tried }) => (tried ? [[name[language], tried]] : []));
  const shared = [`## ${words.frame}`, words.aboutFrame, fenced('html', frame)];
  return [...shared, ...sections, `## ${words.tried}`, words.method, table(words.head, tried)].join('\n\n');
}
