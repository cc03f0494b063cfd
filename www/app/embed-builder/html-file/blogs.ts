// The steps that put a downloaded file into each kind of blog. The Embed page shows them, the manual is generated from them,
// and www/consumers/blogs.spec.ts follows them.

import type { Language } from '../../../src/util/language.js';
import { frameTag } from '../snippets.js';
import { type Address, encodeName, FOLDER } from './file-address.js';

/** Backticks mark code. */
export type Text = Record<Language, string>;

export interface Step {
  text: Text;
  /** It is empty while the file's address is unknown. */
  code?: string;
  /** The language of `code`. Default: HTML. */
  syntax?: string;
}

export interface SavedFile {
  name: string;
  title: string;
  /** Of its frame, in pixels. */
  height: number;
}

export interface Blog {
  name: Text;
  /** What to enter as the address. */
  aboutAddress: Text;
  /** The steps after which the site serves the file unchanged from `FOLDER`. Without them, the file needs another host. */
  publish?: Step[];
  /** The steps that show it in a post. `src` is `null` if the author has entered no address. */
  embed(file: SavedFile, src: string | null): Step[];
  /** The versions in which the steps were followed. */
  tried?: string;
}

/** Hugo drops an iframe from Markdown. `relURL` adds the site's path to a relative address. */
const HUGO_SHORTCODE =
  '<iframe src="{{ .Get "src" | relURL }}" title="{{ .Get "title" }}" width="100%" height="{{ .Get "height" }}" frameborder="0" loading="lazy" style="height:{{ .Get "height" }}px"></iframe>';

/** The folder may also hold posts about Raft, which the generator must still render. */
const FIGURES = `${FOLDER}/*.html`;

const named = (name: string): Text => ({ en: name, zh: name });

const inFolder = (name: string): string => `${FOLDER}/${encodeName(name)}`;

const putInto = (parent: string, more: Text = { en: '', zh: '' }): Step => {
  const folder = `${parent}${FOLDER}/`;
  return {
    text: { en: `Put the file into \`${folder}\`${more.en}.`, zh: `把文件放进 \`${folder}\` 目录${more.zh}。` },
  };
};

const paste = (code: string): Step => ({
  code,
  text: { en: 'Paste this into the post, as a paragraph of its own.', zh: '把这段代码粘贴到文章中，单独成段。' },
});

const pasteFrame = ({ name, title, height }: SavedFile, src: string | null, style?: 'jsx'): Step[] => [
  paste(frameTag(src ?? `/${inFolder(name)}`, title, height, style)),
];

const pathOf = (setting: string, file: string): Text => ({
  en: `Enter the path from \`${setting}\` in \`${file}\`. Leave it empty if the site has none.`,
  zh: `填写 \`${file}\` 中 \`${setting}\` 的路径部分，没有子路径则留空。`,
});

const addedBy = (generator: string, setting: string): Text => ({
  en: `You can leave it empty: ${generator} then takes the path from \`${setting}\`.`,
  zh: `可以留空，${generator} 会自动加上 \`${setting}\` 中的路径。`,
});

const TABLE = {
  hugo: {
    name: named('Hugo'),
    aboutAddress: addedBy('Hugo', 'baseURL'),
    publish: [putInto('static/')],
    embed: ({ name, title, height }, src) => [
      {
        text: {
          en: 'Save this as `layouts/shortcodes/raft.html`, once for all figures.',
          zh: '把以下内容保存为 `layouts/shortcodes/raft.html`，所有交互图共用一份。',
        },
        code: HUGO_SHORTCODE,
      },
      {
        ...paste(`{{< raft src="${src ?? inFolder(name)}" title=${hugoString(title)} height="${height}" >}}`),
        syntax: 'text',
      },
    ],
    tried: '0.111.3, 0.162.1',
  },
  hexo: {
    name: named('Hexo'),
    aboutAddress: pathOf('url', '_config.yml'),
    publish: [
      putInto('source/'),
      {
        text: {
          en: 'In `_config.yml`, add this pattern to the existing `skip_render`. Then run `hexo clean`.',
          zh: '在 `_config.yml` 已有的 `skip_render` 中加上这条规则，然后运行 `hexo clean`。',
        },
        code: `skip_render:\n  - ${FIGURES}`,
        syntax: 'yaml',
      },
    ],
    embed: pasteFrame,
    tried: '8.1.2',
  },
  jekyll: {
    name: named('Jekyll'),
    aboutAddress: addedBy('Jekyll', 'baseurl'),
    publish: [putInto('', { en: ', beside `_config.yml`', zh: '（与 `_config.yml` 同级）' })],
    embed(file, src) {
      if (src !== null) return pasteFrame(file, src);
      // `frameTag` would escape the braces.
      const liquid = `{{ '/${inFolder(file.name)}' | relative_url }}`;
      return [paste(frameTag('SRC', file.title, file.height).replace('SRC', liquid))];
    },
    tried: '4.3.1',
  },
  eleventy: {
    name: named('Eleventy'),
    aboutAddress: {
      en: 'Enter your `pathPrefix`. Leave the field empty if you have no prefix, or if `HtmlBasePlugin` adds the prefix.',
      zh: '填写 `pathPrefix` 的值。没有设置，或者已启用 `HtmlBasePlugin`，则留空。',
    },
    publish: [
      putInto('', { en: ', beside `eleventy.config.js`', zh: '（与 `eleventy.config.js` 同级）' }),
      {
        text: {
          en: 'Add this to the function in `eleventy.config.js`, once for all figures.',
          zh: '在 `eleventy.config.js` 的配置函数中加上这两行，只需添加一次。',
        },
        code: `eleventyConfig.addPassthroughCopy('${FIGURES}');\neleventyConfig.ignores.add('${FIGURES}');`,
        syntax: 'js',
      },
    ],
    embed: pasteFrame,
    tried: '3.1.8',
  },
  mkdocs: {
    name: named('MkDocs'),
    aboutAddress: pathOf('site_url', 'mkdocs.yml'),
    publish: [putInto('docs/')],
    embed: pasteFrame,
    tried: '1.6.1, Material 9.8.1',
  },
  vitepress: {
    name: named('VitePress'),
    aboutAddress: pathOf('base', '.vitepress/config'),
    publish: [
      putInto('public/', {
        en: '. The folder `public` belongs beside your home page, `index.md`',
        zh: '（`public` 与首页 `index.md` 同级）',
      }),
    ],
    embed: pasteFrame,
    tried: '1.6.4',
  },
  docusaurus: {
    name: named('Docusaurus'),
    aboutAddress: pathOf('baseUrl', 'docusaurus.config.js'),
    publish: [
      putInto('static/', {
        en: '. Preview with `docusaurus start`. If your site has a base path, `docusaurus serve` wrongly shows your home page in the iframe',
        zh: '。请用 `docusaurus start` 预览：网站有子路径时，`docusaurus serve` 会在 iframe 里显示首页',
      }),
    ],
    embed: (file, src) => pasteFrame(file, src, 'jsx'),
    tried: '3.10.2',
  },
  astro: {
    name: named('Astro'),
    aboutAddress: pathOf('base', 'astro.config.mjs'),
    publish: [putInto('public/')],
    embed: pasteFrame,
    tried: '7.5.3',
  },
  html: {
    name: { en: 'Plain HTML', zh: '纯 HTML' },
    aboutAddress: {
      en: 'If the page is in the site’s top folder, leave the field empty. Otherwise enter the path at which the site is served, such as `/blog/`, or `/` if the site is at the root of its domain.',
      zh: '如果文章的 HTML 文件就放在网站的根目录，可以留空。如果文章在某个子目录里，请填写整个网站的子路径；网站直接部署在域名下时，填 `/`。',
    },
    publish: [putInto('', { en: ', in the top folder of your site', zh: '（位于网站根目录下）' })],
    // A relative address also works in a page that is opened from the disk.
    embed: ({ name, title, height }, src) => [
      {
        text: { en: 'Paste this into the page.', zh: '把这段代码粘贴到页面中。' },
        code: frameTag(src ?? inFolder(name), title, height),
      },
    ],
  },
  elsewhere: {
    name: { en: 'Hosted elsewhere', zh: '另行托管' },
    aboutAddress: {
      en: 'For Ghost, WordPress and other blogs that cannot serve an HTML file.',
      zh: '适用于 Ghost、WordPress 等无法直接托管 HTML 文件的博客。',
    },
    embed: ({ title, height }, src) => [
      {
        text: {
          en: 'Paste this into an HTML card in Ghost, or a Custom HTML block in WordPress. WordPress keeps an iframe only for users with `unfiltered_html`.',
          zh: '把这段代码粘贴到 Ghost 的 HTML 卡片或 WordPress 的“自定义 HTML”区块中。WordPress 只为有 `unfiltered_html` 权限的用户保留 iframe。',
        },
        code: src === null ? '' : frameTag(src, title, height),
      },
    ],
  },
} satisfies Record<string, Blog>;

export type BlogId = keyof typeof TABLE;
export const BLOGS: Record<BlogId, Blog> = TABLE;

const UPLOAD_ELSEWHERE: Step = {
  text: {
    en: 'Upload the file to a static host, such as GitHub Pages, and enter the file’s full address on the Embed page. Do not upload it to the blog: Ghost serves it as plain text, and WordPress may refuse it.',
    zh: '把文件上传到 GitHub Pages 等静态托管服务，再填写它的完整网址。不要上传到博客本身：Ghost 会把它当作纯文本返回，WordPress 可能拒绝上传。',
  },
};

const uploadTo = (src: string): Step => ({
  text: { en: `Publish the file, unchanged, at \`${src}\`.`, zh: `把文件原样发布到 \`${src}\`。` },
});

/** Where a post loads the file from. `null`: the address does not say. */
export function sourceOf(blog: Blog, name: string, address: Address): string | null {
  if (address.kind === 'empty' || address.kind === 'invalid') return null;
  const { kind, origin, path } = address;
  if (!blog.publish) return origin ? origin + path + (kind === 'file' ? '' : encodeName(name)) : null;
  // Without the site's origin, the frame also works in the generator's preview.
  return kind === 'file' ? origin + path : path + inFolder(name);
}

export function stepsFor(blog: Blog, file: SavedFile, address: Address): Step[] {
  const src = sourceOf(blog, file.name, address);
  if (!blog.publish) return [UPLOAD_ELSEWHERE, ...blog.embed(file, src)];
  const publish = src === null || src.endsWith(`/${inFolder(file.name)}`) ? blog.publish : [uploadTo(src)];
  return [...publish, ...blog.embed(file, src)];
}

/** Only a raw string of Hugo's keeps quotes and backslashes. */
function hugoString(text: string): string {
  const line = text.replace(/\s*[\r\n]\s*/g, ' ');
  return /["\\]/.test(line) ? `\`${line.replaceAll('`', "'")}\`` : `"${line}"`;
}
