import { expect, test } from 'vitest';
import { type CaptionScene, captionView } from './caption-view.js';
import { NO_HIGHLIGHT, parseHighlight } from './highlight.js';
import type { Phase } from './phase.js';
import type { Story } from './story.js';

/** The captions stand at 10, 20, 30 and so on. */
function storyOf(...texts: string[]): Story {
  const stops = texts.map((en, i) => ({ number: i + 1, text: { en }, step: i + 1, timeMs: i, at: 10 * (i + 1) }));
  return { branch: 0, headStep: texts.length, moments: stops, stops, knots: [{ step: 0, timeMs: 0, at: 0 }, ...stops] };
}

const STORY = storyOf('One.', 'Two.', 'Three.');

/** Between two stops, the picture has changed. */
function captionAt(story: Story, at: number) {
  const stop = story.stops.findLast((one) => one.at <= at);
  return stop ? { text: stop.text.en, isOutdated: stop.at < at } : null;
}

function view(phase: Phase, at: number, more: Partial<CaptionScene> & { story?: Story } = {}) {
  const { story = STORY } = more;
  return captionView({
    place: { story, at },
    phase,
    isHurrying: false,
    showsComing: true,
    title: 'A title',
    isTitleInLine: false,
    caption: captionAt(story, at),
    compared: null,
    hasLeftCaption: captionAt(story, at)?.isOutdated ?? false,
    highlight: NO_HIGHLIGHT,
    highlightOf: () => NO_HIGHLIGHT,
    words: ({ en }) => en,
    ...more,
  });
}

const lines = (...args: Parameters<typeof view>) =>
  view(...args)
    .lines.map(({ look, text }) => `${look} ${text}`)
    .join(' / ');

test.for<[Phase, number, string, string]>([
  ['previewing', 20, 'current Two.', 'current Two.'],
  ['paused', 0, '', ''],
  ['paused', 10, 'current One.', 'current One.'],
  ['paused', 15, 'earlier One.', 'earlier One.'],
  ['held', 15, 'coming Two.', 'earlier One.'],
  ['acting', 5, 'coming One.', ''],
  ['acting', 15, 'coming Two.', 'blank One.'],
  ['acting', 35, 'blank Three.', 'blank Three.'],
  ['resting', 10, 'current One.', 'current One.'],
  ['leading', 10, 'coming Two.', 'current One.'],
  ['leading', 30, 'current Three.', 'current Three.'],
])('%s at %i shows %j, or %j where no caption comes early', ([phase, at, early, late]) => {
  expect(lines(phase, at)).toBe(early);
  expect(lines(phase, at, { showsComing: false })).toBe(late);
  expect(lines(phase, at, { place: null })).toBe(late);
});

test.for([
  ['Who wins?', 'blank Who wins?'],
  ['谁会当选？', 'blank 谁会当选？'],
  ['（还能提交吗？）', 'blank （还能提交吗？）'],
  ['S1 asks: "Am I the leader?" ', 'blank S1 asks: "Am I the leader?" '],
  ['Can S1 still commit? Guess, then press Next.', 'blank Can S1 still commit? Guess, then press Next.'],
  ['S1 还能提交吗？先猜一猜。', 'blank S1 还能提交吗？先猜一猜。'],
  ['S2 wins.', 'coming Two.'],
])('the action after %j shows %j', ([text = '', shown]) => {
  expect(lines('acting', 15, { story: storyOf(text, 'Two.') })).toBe(shown);
});

const QUESTION = storyOf('Who?', 'S2.', 'Three.');
const highlighted = { highlightOf: () => parseHighlight('S1') };

test.for<[string, Phase, number, Parameters<typeof view>[2], string]>([
  ['Next keeps a question', 'acting', 15, { story: QUESTION, isHurrying: true }, 'leaving Who?'],
  ['a pause ends the hurry', 'paused', 10, { isHurrying: true }, 'current One.'],
  ['an answer keeps its whole rest', 'leading', 20, { story: QUESTION }, 'current S2.'],
  ['an answer leaves with the next action', 'acting', 21, { story: QUESTION }, 'coming Three.'],
  ['a highlight keeps its whole rest', 'leading', 10, highlighted, 'current One.'],
  ['a highlight leaves with the next action', 'acting', 11, highlighted, 'coming Two.'],
  ['a title can be the question', 'acting', 9, { title: 'Who?' }, ''],
  ['the answer to a title keeps its whole rest', 'leading', 10, { title: 'Who?' }, 'current One.'],
  ['a title in the line stays for a while', 'acting', 3, { isTitleInLine: true }, ''],
  ['a title in the line then gives way', 'acting', 4, { isTitleInLine: true }, 'coming One.'],
])('%s', ([, phase, at, more, shown]) => {
  expect(lines(phase, at, more)).toBe(shown);
});

test.for<[string[], Phase, number, string]>([
  [['One.', 'Other.'], 'paused', 10, 'current One.'],
  [['One.', 'Other.'], 'paused', 20, 'current Two. / current Other.'],
  [['One.', 'Other.'], 'acting', 15, 'coming Two. / coming Other.'],
  [['One.', 'Two.'], 'acting', 15, 'coming Two.'],
  [['One.', 'Other.'], 'leading', 20, 'coming Three. / current Other.'],
  [['Who?', 'Other.'], 'acting', 15, 'blank One. / blank Who?'],
])('beside a second run with %j, %s at %i shows %j', ([texts, phase, at, shown]) => {
  const story = storyOf(...texts);
  expect(lines(phase, at, { compared: { story, caption: captionAt(story, at) } })).toBe(shown);
});

test('a coming caption has its progress, and covers the reached one unless playback hides that', () => {
  expect(view('held', 12).coming).toMatchObject({ number: 2, progress: 0.2 });
  expect(view('held', 12).lines).toMatchObject([{ covers: [{ text: 'One.', look: 'earlier' }] }]);
  expect(view('acting', 12).lines).toMatchObject([{ covers: [] }]);
});

test('a screen reader gets a caption only while it is true', () => {
  expect([view('leading', 10), view('acting', 15), view('held', 15)].map(({ spoken }) => spoken)).toEqual([
    'One.',
    '',
    '',
  ]);
});

test('under the coming caption, only shared targets and the chart stay highlighted', () => {
  const highlight = parseHighlight('S1 S2 state vote:S3>S2 chart:latency');
  const more = { highlight, highlightOf: () => parseHighlight('S2 S3 state') };
  expect(view('acting', 15, more).highlight).toEqual(parseHighlight('S2 state chart:latency'));
  expect(view('paused', 15, more).highlight).toBe(highlight);
});

test('a note keeps its caption’s whole rest, and goes with the next step', () => {
  const server = { kind: 'server', id: 1 } as const;
  const note = { kind: 'note', on: server, text: 'leads' } as const;
  const noted: Partial<CaptionScene> = { highlight: [note], highlightOf: ({ number }) => (number === 1 ? [note] : []) };
  expect(view('leading', 10, noted)).toMatchObject({ coming: null, highlight: [note] });
  expect(view('acting', 15, noted).highlight).toEqual([]);
  expect(view('paused', 15, { ...noted, highlight: [server, note] }).highlight).toEqual([server]);
  // A later heartbeat does not outdate the caption, but it is not the noted message.
  const caption = { text: 'One.', isOutdated: false };
  expect(view('paused', 15, { ...noted, caption }).highlight).toEqual([]);
  // The next caption has the same note, but it may be false in between.
  expect(view('acting', 15, { ...noted, highlightOf: () => [note] }).highlight).toEqual([]);
});

test('the last caption keeps its notes on servers until it is outdated, but not those on messages', () => {
  const onServer = { kind: 'note', on: { kind: 'server', id: 1 }, text: 'leads' } as const;
  const onMessage = { ...onServer, on: { kind: 'messages', name: 'AppendEntries', from: 1, to: 2 } } as const;
  const highlight = [onServer, onMessage];
  const caption = { text: 'Three.', isOutdated: false };
  expect(view('paused', 35, { highlight, caption }).highlight).toEqual([onServer]);
  expect(view('paused', 35, { highlight }).highlight).toEqual([]);
});
