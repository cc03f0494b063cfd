// Pages of `raft` blocks in the markup of each supported highlighter, among random neighbours.

import { Random } from '../../course/challenges/exercises/random.js';

/** `other()` returns markup of the author's, or nothing. */
type Highlighter = (lines: string[], other: () => string) => string;

const each = (lines: string[], wrap: (line: string, number: number) => string, between = ''): string =>
  lines.map((line, at) => wrap(line, at + 1)).join(between);
const numbers = (lines: string[], between = '\n'): string => each(lines, (_, number) => `${number}`, between);
const plain = (lines: string[]): string => lines.join('\n');
const spans = (lines: string[], between = '\n'): string =>
  each(lines, (line) => `<span class="line"><span>${line}</span></span>`, between);

export const HIGHLIGHTERS: Record<string, Highlighter> = {
  commonMark: (lines, other) =>
    `<div class="highlight">${other()}<pre><code class="language-raft">${plain(lines)}\n</code></pre>${other()}</div>`,
  rouge: (lines, other) =>
    `<div class="language-raft">${other()}<div class="highlight">${other()}<pre class="highlight"><code>${plain(lines)}</code></pre></div>${other()}</div>`,
  rougeTable: (lines, other) =>
    `<figure class="highlight">${other()}<pre><code data-lang="raft"><table><tr><td class="gutter"><pre class="lineno">${numbers(lines)}\n</pre></td><td><pre>${plain(lines)}\n</pre></td></tr></table></code></pre>${other()}</figure>`,
  chromaStyles: (lines, other) =>
    `<div class="highlight">${other()}<pre><code data-lang="raft">${each(lines, (line, number) => `<span style="display:flex"><span style="user-select:none"> <a href="#l-${number}">${number + 7}</a></span><span>${line}\n</span></span>`)}</code></pre>${other()}</div>`,
  chromaTable: (lines, other) =>
    `<div class="highlight">${other()}<div class="chroma">\n<table class="lntable"><tr><td class="lntd">\n<pre><code>${each(lines, (_, number) => `<span class="lnt">${number}\n</span>`)}</code></pre></td>\n<td class="lntd">\n<pre><code data-lang="raft">${each(lines, (line) => `<span class="line"><span class="cl">${line}\n</span></span>`)}</code></pre></td></tr></table>${other()}</div></div>`,
  sphinx: (lines, other) =>
    `<div class="highlight-raft">${other()}<div class="highlight"><pre><span></span>${each(lines, (line, number) => `<span class="linenos">${number}</span>${line}\n`)}</pre><button class="copybtn"><svg><title>Copy to clipboard</title></svg></button>${other()}</div></div>`,
  mkDocsTable: (lines, other) =>
    `<div class="language-raft highlight">${other()}<table><tr><td class="linenos"><div><pre>${numbers(lines)}</pre></div></td><td class="code"><div><pre><span></span><nav><button></button></nav><code>${plain(lines)}</code></pre>${other()}</div></td></tr></table></div>`,
  pandoc: (lines, other) =>
    `<div class="sourceCode">${other()}<pre class="sourceCode raft"><code>${each(lines, (line, number) => `<span><a href="#cb-${number}"></a>${line}</span>`, '\n')}</code></pre>${other()}</div>`,
  docutils: (lines, other) =>
    `${other()}<pre class="code raft">${each(lines, (line, number) => `<small class="ln">${number} </small><code>${line}\n</code>`)}</pre>${other()}`,
  hexo: (lines, other) =>
    `<figure class="highlight raft">${other()}<table><tr><td class="gutter"><pre>${numbers(lines, '<br>')}</pre></td><td class="code"><pre>${spans(lines, '<br>')}<br></pre></td></tr></table>${other()}</figure>`,
  prism: (lines, other) =>
    `<div class="code-toolbar">${other()}<pre class="language-raft"><code>${plain(lines)}<span class="line-numbers-rows">${each(lines, () => '<span></span>')}</span></code></pre><div class="toolbar"><div class="toolbar-item"><span>Raft</span></div><div class="toolbar-item"><button class="copy-to-clipboard-button">Kopieren</button></div>${other()}</div></div>`,
  docusaurus: (lines, other) =>
    `<div class="language-raft">${other()}<div><pre><code>${each(lines, (line) => `<span class="token-line"><span>${line || '\n'}</span><br></span>`)}</code></pre><div><button><svg></svg></button></div>${other()}</div></div>`,
  vitePress: (lines, other) =>
    `<div class="language-raft">${other()}<button class="copy"></button><span class="lang">raft</span><pre><code>${spans(lines)}</code></pre><div class="line-numbers-wrapper">${numbers(lines, '<br>')}</div>${other()}</div>`,
  shikiWithoutNewlines: (lines, other) =>
    `${other()}<pre data-language="raft"><code>${spans(lines, '')}</code></pre>${other()}`,
  expressiveCode: (lines, other) =>
    `<div class="expressive-code">${other()}<figure><figcaption>${other()}</figcaption><pre data-language="raft"><code>${each(lines, (line, number) => `<div class="ec-line"><div class="gutter"><div class="ln">${number}</div></div><div class="code">${line || '\n'}</div></div>`)}</code></pre><div class="copy"><div></div><button><div></div></button></div></figure>${other()}</div>`,
  cells: (lines, other) =>
    `${other()}<pre><code class="language-raft"><table>${each(lines, (line, number) => `<tr><td>${number}</td><td>${line}</td></tr>`, '\n')}</table></code></pre>${other()}`,
  buttonWithoutCode: (lines, other) =>
    `${other()}<pre class="raft"><button>Copy</button>${plain(lines)}</pre>${other()}`,
  marp: (lines, other) => `${other()}<marp-pre><code class="language-raft">${plain(lines)}</code></marp-pre>${other()}`,
};

/** `#` becomes a number that no other neighbour has. */
const NEIGHBOURS = [
  '<h3 data-n="#">Raft</h3>',
  '<h4 data-n="#">1</h4>',
  '<span data-n="#" class="title">post-#.raft</span>',
  '<span data-n="#">#</span>',
  '<div data-n="#" class="gutter">A note</div>',
  '<div data-n="#" class="copyright">© 2026</div>',
  '<ul data-n="#"><li>A majority decides.</li></ul>',
  '<table data-n="#"><tr><td>3</td><td>5</td></tr></table>',
  '<pre data-n="#"><code class="language-go">func main() {}</code></pre>',
  '<a data-n="#" href="page-#.html"></a>',
  '<div data-n="#" id="target-#"></div>',
  '<img data-n="#" alt="" width="9" height="9">',
  '<svg data-n="#" width="9" height="9"></svg>',
  '<button data-n="#">Run it</button>',
  '<input data-n="#">',
  '<hr data-n="#">',
  '<style data-n="#" media="print"></style>',
  '<script data-n="#" type="application/json">#</script>',
];

export interface RandomPage {
  html: string;
  /** The text of each block. */
  sources: string[];
  /** The markup of each neighbour. It has the attribute `data-n`. */
  neighbours: string[];
}

/** One block of each highlighter. `crowding` is the probability of a neighbour in each place that can have one. */
export function randomPage(seed: number, crowding = 0.4): RandomPage {
  const random = new Random(seed);
  const page: RandomPage = { html: '', sources: [], neighbours: [] };
  for (const [name, highlight] of Object.entries(HIGHLIGHTERS)) {
    const lines = ['servers 1', ...random.pick([[], [''], ['', '', '  show caption']]), `> ${name} 2`];
    // In a box that names the language, any `pre` is a `raft` block.
    const isMarkedOutside = /^<(div|figure) class="[^"]*raft/.test(highlight(lines, () => ''));
    const choices = NEIGHBOURS.filter((markup) => !(isMarkedOutside && markup.startsWith('<pre')));
    const other = () => {
      if (!random.chance(crowding)) return '';
      const markup = random.pick(choices).replaceAll('#', `${page.neighbours.length}`);
      page.neighbours.push(markup);
      return markup;
    };
    page.html += highlight(
      lines.map((line) => line.replace('>', '&gt;')),
      other,
    );
    page.sources.push(lines.join('\n'));
  }
  return page;
}
