// What a picture and a poster show of a moment.

import { textContent } from 'domutils';
import { describe, expect, test } from 'vitest';
import { record } from '../../../testing/recordings.js';
import { measure, wrapped } from '../../ui/graphics/text.js';
import { generatedFiles, type PagePlan, planPage, writePage } from '../bake/index.js';
import { all, parseHtml } from '../bake/page/html.js';
import { LIGHT } from '../poster/colours.js';
import { captionNumbers, type PictureOptions, pictureOf } from './picture.js';

const LED = 'servers 3\nelect S1\nwrite x = 1\n';
const GIVEN = 'show logs diagram caption\nlogs 1 1 3 3 4 | 1 1 3 | 1 1 2 2 2 2\n> Differs.\nelect S1\n> Repaired.';

const texts = (markup: string, selector = 'text') => all(parseHtml(markup), selector).map(textContent);

const picture = async (text: string, options: Partial<PictureOptions> = {}) =>
  pictureOf(await record(text), { language: 'en', ...options });

async function poster(text: string): Promise<string> {
  const page = `<!doctype html><meta charset="utf-8"><pre><code class="language-raft">${text}</code></pre>`;
  const plan = (await planPage('index.html', Buffer.from(page), { folder: 'raft', read: () => undefined })) as PagePlan;
  return Buffer.from(writePage(plan, { hasEngine: false, generated: generatedFiles([plan]) })).toString();
}

describe.each([
  ['picture', picture],
  ['poster', poster],
])('a %s shows', (kind, draw) => {
  // A poster has the marks of its figure. A picture has some of them as a table or as notes.
  const either = (inPicture: RegExp, inPoster: RegExp) => (kind === 'picture' ? inPicture : inPoster);
  test.each([
    ['votes', 'servers 4\nsplit-vote S1 S3\nhighlight votes', /2 of 4 votes.*voted S1.*voted S3/],
    ['timeouts', `${LED}highlight timeouts`, /(Follower\|\d+ ms.*){2}/],
    ['the timeouts of a crowd', 'servers 10\nelect S1\nhighlight timeouts', /(S\d+: \d+ ms\|){9}/],
    [
      'progress',
      `${LED}crash S3\nwrite x = 2\nhighlight progress`,
      either(/nextIndex\|matchIndex\|S1\|–\|–\|S2\|4\|3\|S3\|\d\|2/, /x=2\|M\|N\|S3.*x=1\|M.*matchIndex/),
    ],
    [
      'state',
      `${LED}highlight state`,
      either(/(x = 1.*){3}lastApplied\|S1\|2/, /(x = 1.*){3}(x=1\|A.*){3}lastApplied/),
    ],
    ['quorums', `${LED}highlight quorums`, /elected S1\|counted for #2\|in both/],
    ['a read', `${LED}read x`, either(/Client \w at S1: get x → 1/, /client A\|get x\|→ 1/)],
    [
      'a stale read',
      `rule read-index off\n${LED}isolate S1\nelect S2\nwrite x = 2\nread x from S1`,
      /x = 1.*x = 2.*get x.→ 1 \(stale\)/,
    ],
    [
      'a joint entry',
      'servers A B C\nelect A\nchange C D E nowait\nwait for replication',
      /a majority of old and of new.*(joint|C_old,new)/,
    ],
    [
      'a refused vote',
      'logs 1 2 | 1 1 1 | 1 2\ntimeout S2 nowait\nwait for vote to arrive\nhighlight vote:S2>S1',
      /1\|#3\|term 1\s<\s2.*2\|#2\|Refused: log is less up to date/,
    ],
    ['copies', `${LED}isolate S1\nwrite x = 2\nhighlight copies`, /1 copy, 2 needed\|Too few copies/],
    ['another drawing as text', `${LED}highlight indexes`, /S2: nextIndex 3, matchIndex 2/],
    ['an early entry of a long log', `${LED}${'write y = 2\n'.repeat(14)}highlight S1#2`, /\|x=1\|/],
    [
      'an overwritten entry',
      `${LED}isolate S1\nappend X\nelect S2\nheal\nhighlight S1#3`,
      either(/Entry 3 \(X, term 1\) was overwritten on S1/, /no-op\|X\|S2.*overwritten/),
    ],
    [
      'highlighted messages',
      `${LED}write x = 2 nowait\nwait for replication\nhighlight AppendEntriesReply`,
      /AppendEntriesReply/,
    ],
  ])('%s', async (_, text, expected) => {
    expect(texts(await draw(`${text}\n> Look.`)).join('|')).toMatch(expected);
  });

  test('the messages since the previous caption in a diagram', async () => {
    const svg = await draw(`show diagram caption\nrest 2\n${LED}> One.\nwrite x = 2\n> Two.`);
    expect(texts(svg)).toContain('AppendEntries');
    expect(texts(svg, 'title').join()).toMatch(/Space-time diagram, .* ms\. AppendEntries: S1 → S2, S1 → S3\./);
    expect(texts(svg)).not.toContain('RequestVote');
    // resvg aborts on a translucent layer outside the picture.
    expect(svg).not.toContain(' opacity=');
  });

  test('the badges of the quorums on their servers, and in the legend', async () => {
    const markup = parseHtml(await draw(`${LED}highlight quorums\n> Look.`));
    const ring = all(markup, 'svg').findLast((svg) => textContent(svg).includes('in both')) ?? markup;
    for (const colour of [LIGHT.candidate, LIGHT.leader])
      expect(all(ring, `path[stroke="${colour}"][stroke-width="1.7"]`).length).toBeGreaterThanOrEqual(3);
  });

  test('every label of a highlighted state', async () => {
    const labels = [100, 200, 300, 400].map((value) => `SET balance ${value}`);
    const text = `servers 3\nelect S1\n${labels.map((label) => `append "${label}"\n`).join('')}wait 200ms\nhighlight state\n> Look.`;
    expect(texts(await draw(text)).join(' ')).toContain(`applied ${labels.join(', ')}`);
  });

  test('nothing of the history behind given logs', async () => {
    const before = await draw(`rest 1\n${GIVEN}`);
    expect(
      texts(before).filter(
        (text) => !/^(S?\d|Logs|Differs\.|conflicting|not known to be committed|term|…)$/.test(text),
      ),
    ).toEqual([]);
    expect(all(parseHtml(before), `path[fill="${LIGHT.ink}"]`)).toEqual([]);
    const after = texts(await draw(`rest 2\n${GIVEN}`)).join();
    expect(after).toContain('RequestVote');
    expect(after).not.toMatch(/PreVote|x=/);
  });

  test('no empty logs, and no title that the author did not write', async () => {
    expect(texts(await draw('servers 4\nsplit-vote S1 S3'), 'title,.raft-caption').join()).not.toMatch(
      /log entry|4 servers/,
    );
  });
});

describe('a picture', () => {
  test('names its messages while something else is highlighted', async () => {
    const markup = await picture('elect S1 nowait\nwait for RequestVoteReply\nhighlight votes\n> Votes.');
    expect(texts(markup)).toContain('RequestVoteReply');
  });

  test('shows the chosen caption, and lists a read only at the caption after it', async () => {
    const figure = await record(`${LED}read x\n> One.\ncrash S2\n> Two.\n> Three.`);
    const shown = captionNumbers(figure).map((caption) => texts(pictureOf(figure, { language: 'en', caption })));
    expect(shown.map((lines) => lines.at(-1))).toEqual(['One.', 'Two.', 'Three.']);
    expect(shown.map((lines) => lines.join().includes('at S1: get x'))).toEqual([true, false, false]);
    expect(() => pictureOf(figure, { language: 'en', caption: 4 })).toThrow(/4/);
  });

  test('keeps markup and colour codes as text, also in dark colours', async () => {
    const caption = `</text><script>a</script> &amp; $& fill="${LIGHT.ink}"`;
    const svg = await picture(`${LED}> ${caption}`, { theme: 'dark', language: 'zh' });
    const elements = all(parseHtml(svg), 'svg,svg *');
    expect([...new Set(elements.map(({ name }) => name))].sort()).toEqual([
      'g',
      'path',
      'rect',
      'svg',
      'text',
      'title',
    ]);
    expect(elements.filter(({ attribs }) => Object.values(LIGHT).includes(attribs.fill ?? ''))).toEqual([]);
    expect(texts(svg).at(-1)).toBe(caption);
    expect(texts(svg, 'title')[0]).toContain('各日志条目的任期');
  });

  test.each(['Many short words. ', 'W', '任期（term）更高，所以“拒绝”投票。'])('wraps a caption of "%s"', (part) => {
    const text = part.repeat(30);
    const lines = wrapped(text, 15, 200);
    expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
    expect(lines.filter((line) => measure(line, 15) > 200 || /^[，。）”]|[（“]$/.test(line))).toEqual([]);
  });
});
