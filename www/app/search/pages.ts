// Finds the site's pages by their keywords. They are not in the index, where they would change the ranking of the lessons.

import { type Hit, phrase, type Result, termsOf } from './search.js';
import { contains, unitsOf } from './tokenize.js';

interface Page extends Omit<Hit, 'kind'> {
  /** Separated by commas. */
  keywords: { en: string; zh: string };
}

/** A page's id is its path. */
export const PAGES: Page[] = [
  {
    id: '#resume',
    title: { en: 'Sandbox', zh: '沙盒' },
    detail: {
      en: 'Run a cluster, crash its servers and partition its network',
      zh: '运行一个集群，制造宕机和网络分区',
    },
    keywords: {
      en: 'sandbox, playground, simulator, simulation, visualization, visualisation, demo',
      zh: '沙盒, 沙箱, 模拟器, 可视化, 演示',
    },
  },
  {
    id: '#resume&lab',
    title: { en: 'Lab', zh: '实验室' },
    detail: {
      en: 'Analyse a run, inject random faults and search for violations',
      zh: '分析运行过程，随机注入故障，查找违反安全性的情况',
    },
    keywords: {
      en: 'lab, chaos, chaos testing, fuzzing, fault injection, model checking, explorer, metrics',
      zh: '实验室, 混沌, 故障注入, 模型检查, 模糊测试, 指标',
    },
  },
  {
    id: 'build.html',
    title: { en: 'Build your own Raft', zh: '动手实现 Raft' },
    detail: {
      en: 'Write Raft in the browser, and test it under faults',
      zh: '在浏览器里编写 Raft，并在各种故障下测试',
    },
    keywords: {
      en: 'build, implement, own Raft, my code, JavaScript, grader, homework',
      zh: '实现, 手写, 自己写, 作业, 评测',
    },
  },
  {
    id: 'challenges.html',
    title: { en: 'Challenges', zh: '挑战' },
    detail: { en: 'Puzzles and exam exercises', zh: '谜题和考试练习' },
    keywords: { en: 'challenge, puzzle, exercise, quiz, exam', zh: '挑战, 谜题, 练习, 习题, 考试' },
  },
  {
    id: 'embed-builder.html',
    title: { en: 'Embed a figure', zh: '嵌入交互图' },
    detail: { en: 'Make a figure for your post, or save it as a picture', zh: '为文章制作交互图，或保存为图片' },
    keywords: {
      en: 'embed, embedding, blog, post, iframe, slides, export, GIF, PNG, SVG',
      zh: '嵌入, 博客, 插图, 导出, 图片, 动图',
    },
  },
  {
    id: 'docs/devtools.html',
    title: { en: 'Debugging in the developer tools', zh: '在开发者工具中调试' },
    detail: {
      en: 'Docs · Step through a run, and stop at a line of Rust',
      zh: '文档（英文） · 单步执行，在 Rust 源码中设置断点',
    },
    keywords: {
      en: 'debug, debugger, devtools, dev tools, developer tools, breakpoint, set a breakpoint, step through, console, Chrome, Rust, wasm, WebAssembly',
      zh: '调试, 开发者工具, 断点, 单步, 控制台, 源码',
    },
  },
  {
    id: 'docs/first-figure.html',
    title: { en: 'Embedding a figure', zh: '如何嵌入交互图' },
    detail: {
      en: 'Docs · Put a figure in HTML, Markdown or an iframe',
      zh: '文档（英文） · 在 HTML、Markdown 或 iframe 中使用交互图',
    },
    keywords: {
      en: 'embed, embedding, blog, post, iframe, Markdown, HTML, web component, npm, Hugo, Hexo',
      zh: '嵌入, 博客, 组件',
    },
  },
  {
    id: 'docs/hosting.html',
    title: { en: 'Hosting the site', zh: '部署本站' },
    detail: {
      en: 'Docs · Serve your own copy from any static host',
      zh: '文档（英文） · 把本站部署到任意静态托管服务',
    },
    keywords: {
      en: 'hosting, self-host, deploy, deployment, static site, GitHub Pages, nginx, CDN, offline use, subpath, sub-path, subfolder, subdirectory, base path, base URL',
      zh: '部署, 托管, 自建, 静态网站, 离线使用, 子路径, 子目录',
    },
  },
];

/** Adds the matching pages to a result: before the lessons if a page's keywords cover most of the query, and otherwise after them. */
export function withPages(query: string, result: Result): Result {
  const text = query.normalize('NFKC');
  const [whole, units, terms] = [phrase(text), unitsOf(text), termsOf(text)];
  const matches = (name: string) =>
    contains(units, unitsOf(name)) || (whole.length >= 3 && phrase(name).startsWith(whole));
  const before: Hit[] = [];
  const after: Hit[] = [];
  for (const { keywords, ...page } of PAGES) {
    const names = [keywords, page.title].flatMap(({ en, zh }) => `${en}, ${zh}`.split(', '));
    if (!names.some(matches)) continue;
    const known = names.flatMap(termsOf);
    // Removes the Chinese keywords first. Chinese has no spaces, so a keyword would form terms with its neighbours.
    const rest = text.replace(new RegExp(keywords.zh.replaceAll(', ', '|'), 'g'), ',');
    const others = termsOf(rest).filter((term) => !known.includes(term));
    const isTopic = result.onlyCommonWords || others.length < Math.max(1, terms.length / 2);
    (isTopic ? before : after).push({ kind: 'page', ...page });
  }
  return {
    entries: [...before, ...result.entries, ...after],
    onlyCommonWords: result.onlyCommonWords && before.length === 0,
  };
}
