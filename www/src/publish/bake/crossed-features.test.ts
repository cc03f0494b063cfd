// Varies each text of the manual by names, views, given logs and `allow`, because features fail where two of them meet.

import { describe, expect, test } from 'vitest';
import { blocksOf, EXAMPLE_FILES } from '../../../../tools/scripts/docs/source.mjs';
import { openCluster } from '../../../testing/open-cluster.js';
import { record } from '../../../testing/recordings.js';
import { sampledInCi } from '../../../testing/sized.js';
import { emptyChunksIn } from '../../analysis/cluster/empty-chunks.js';
import { repeatedRepliesIn } from '../../analysis/cluster/repeated-replies.js';
import { failureOf } from '../../engine/error.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { VIEWS } from '../../scenario/presentation/figure.js';
import { captionHighlights } from '../../scenario/presentation/highlight.js';
import { endOf, startOf } from '../../scenario/presentation/story.js';
import { optionsIn } from '../../scenario/text-form/options.js';
import { isAction, outline } from '../../scenario/text-form/outline.js';
import { parse } from '../../scenario/text-form/parser/parse.js';
import { captionMoments } from '../../store/playback/run-ahead.js';
import type { Language } from '../../util/language.js';
import { sequenceOf, traceOf } from '../../views/sequence/rows.js';
import { captionNumbers, momentLayout, type RecordedFigure, stillAt } from '../picture/picture.js';

/** The start of each name, which no other text of a figure has. A number follows it. */
const STEMS: [stem: string, language: Language][] = [
  ['Rack ', 'en'],
  ['机房', 'zh'],
];
const DRAWN_VIEWS = VIEWS.filter((view) => view !== 'metrics' && view !== 'algorithm');

const TEXTS = EXAMPLE_FILES.flatMap(blocksOf)
  .filter(({ language, code }) => language === 'raft' && !/^\s*[{#]|^scenario /m.test(code))
  .filter(({ code }, at, all) => all.findIndex((other) => other.code === code) === at)
  // Captions and titles are the author's words, so they keep the names that they have.
  .map(
    ({ where, code }) => [where, without(code, 'title|show|allow|controls|lang').replace(/^>.*/gm, '> Look.')] as const,
  );

function without(text: string, commands: string): string {
  return text.replace(new RegExp(`^(${commands})\\b.*`, 'gm'), '');
}

const serverIds = (text: string): number[] =>
  Array.from({ length: outline(parse(text)).cluster.servers }, (_, at) => at + 1);

/** The text with other names for its servers. A client keeps its name. */
function renamed(text: string, nameOf: (id: number) => string): string {
  const { names = [] } = parse(text).settings;
  const lines = without(text, 'servers').replace(/(?:as |client:)?(?:"[^"]*"|[\p{L}\d]+)/gu, (word) => {
    const id = names.indexOf(word.replaceAll('"', '')) + 1 || Number(/^S(\d+)$/.exec(word)?.[1]);
    return id ? nameOf(id) : word;
  });
  return `servers ${serverIds(text).map(nameOf).join(' ')}\n${lines}`;
}

const named = (text: string, stem: string): string =>
  renamed(text, (id) => (stem.includes(' ') ? `"${stem}${id}"` : stem + id));

function withGivenLogs(text: string): string {
  return /^logs? /m.test(text)
    ? text
    : `logs ${serverIds(text)
        .map(() => '1 1')
        .join(' | ')}\n${text}`;
}

/** What neither names nor options may change. */
async function outcomeOf(script: string): Promise<object> {
  using cluster = await openCluster({ script });
  const moments = captionMoments(cluster);
  const highlights = captionHighlights(displayOf(cluster));
  return { moments, hash: cluster.traceHash(), highlights, warnings: parse(script).warnings };
}

/** `rows` cannot stand beside `ring`, and is drawn from the same recording. */
const recordWithAllViews = (text: string): Promise<RecordedFigure> =>
  record(`${text}\nshow ${DRAWN_VIEWS.filter((view) => view !== 'rows').join(' ')}`);

const showing = (figure: RecordedFigure, show: string): RecordedFigure => ({
  ...figure,
  attributes: { ...figure.attributes, show },
});

/** Each view says what it says with ids, and draws neither an id nor half a name. */
function expectNames(figure: RecordedFigure, withIds: RecordedFigure, stem: string, language: Language): void {
  // Lists of names have commas and no ranges. Where the diagram's axis begins depends on the width of the names.
  const words = (text: string): string =>
    text
      .replaceAll(stem, 'S')
      .replace(/[\d.]+\s?(ms|毫秒)/g, '')
      .replace(/S(\d)–S(\d)/g, (_, first, last) => 'S1S2S3S4S5S6S7S8S9'.slice(2 * first - 2, 2 * last))
      .replace(/[\s,]/g, '');
  const caption = captionNumbers(figure).at(-1);
  for (const view of DRAWN_VIEWS) {
    const draw = (one: RecordedFigure) => momentLayout(showing(one, view), caption, language)();
    const { alternative, marks } = draw(figure);
    expect.soft(words(alternative), view).toBe(words(draw(withIds).alternative));
    const drawn = marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join(' ');
    const garbled = new RegExp(`.{0,30}(\\bS\\d|${stem.trim()}(?! ?[\\d…])|undefined|NaN).{0,30}`, 'g');
    expect.soft(`${alternative} ${drawn}`.match(garbled), view).toBeNull();
  }
}

function expectArrows(given: RecordedFigure): void {
  // A hidden server has no arrows.
  const figure = { ...given, attributes: { ...given.attributes, hide: '' } };
  for (const caption of [undefined, ...captionNumbers(figure)])
    for (const scene of stillAt(showing(figure, 'sequence'), caption, 'en').still.scenes) {
      const { run, story } = scene;
      const { step } = run.frame().header;
      const first = Math.max(story ? startOf(story).step : 0, story?.given?.step ?? 0);
      const events = run.events({ since: run.at(first).frame().header.events, limit: 100_000 });
      const isRoutine = (id: number, at: number) =>
        emptyChunksIn(run.at(at)).has(id) || repeatedRepliesIn(run.at(at)).has(id);
      // A reply to an AppendEntries may be that to a heartbeat.
      const sent = events.flatMap(({ kind, data, message, step: at }) =>
        kind === 'sent' && (data.kind.startsWith('AppendEntries') ? data.entries > 0 : !isRoutine(Number(message), at))
          ? `${data.kind} ${data.from} ${data.to}`
          : [],
      );
      const arrows = sequenceOf(traceOf(scene).readTo(step), [], scene).rows.flatMap((row) =>
        row.kind === 'message' ? row.arrows.map(({ from, to }) => `${row.name} ${from} ${to}`) : [],
      );
      expect(
        sent.filter((one) => !arrows.includes(one)),
        `caption ${caption}`,
      ).toEqual([]);
    }
}

test('the manual has texts to vary', () => {
  expect(TEXTS.length).toBeGreaterThan(10);
});

describe.each(sampledInCi(TEXTS, { stride: 12 }))('%s', { tags: 'full' }, (_, text) => {
  test('names change neither the run nor what the views say', async () => {
    const plain = renamed(text, (id) => `S${id}`).replace(/.*/, `servers ${serverIds(text).length}`);
    const outcome = await outcomeOf(plain);
    const withIds = await recordWithAllViews(plain);
    expectArrows(withIds);
    for (const [stem, language] of STEMS) {
      expect(await outcomeOf(named(text, stem))).toEqual(outcome);
      expectNames(await recordWithAllViews(named(text, stem)), withIds, stem, language);
    }
  });

  test('allow changes nothing in the run', async () => {
    const playable = `allow crash write read partition snapshot\n${text}`;
    if ('compare' in optionsIn(text)) await expect(outcomeOf(playable)).rejects.toThrow('with compare');
    else expect(await outcomeOf(playable)).toEqual(await outcomeOf(text));
  });

  test('after given logs, there is something to play, and a sequence has its arrows', async ({ skip }) => {
    skip(text.includes('compactEvery'), 'the servers would compact the given logs');
    skip(/^learners /m.test(text), 'given logs need a cluster of only voters');
    skip(/ commits \d| gives nothing/.test(text), 'the given logs would shift its index, or set its key');
    const given = named(withGivenLogs(without(text, 'start|end|rest')), 'Rack ');
    const figure = await recordWithAllViews(given).catch((error) => {
      const { reason = '', message } = failureOf(error);
      // Other logs and terms can make a line impossible.
      skip(/^(logsTooLarge|cannotWin|noTie)$/.test(reason), message);
      throw error;
    });
    expectArrows(figure);
    const captionAtEnd = await recordWithAllViews(`${without(given, 'highlight|note|> Look')}\n> Look.`);
    expectArrows(captionAtEnd);
    const story = stillAt(captionAtEnd, undefined, 'en').still.scenes[0]?.story;
    const playsBeforeCaption = story && startOf(story).timeMs < (story.stops[0] ?? endOf(story)).timeMs;
    expect(playsBeforeCaption).toBe(parse(text).statements.some(({ type }) => type !== 'rule' && isAction(type)));
  });
});
