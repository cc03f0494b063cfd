// What the site saves has the names, notes and captions that were shown, and the Embed page opens it again.

import { expect, test, vi } from 'vitest';
import { Cluster } from '../../src/engine.js';
import { withPlaced } from '../../src/publish/captions/annotations.js';
import { shownText } from '../../src/publish/markdown/shown-text.js';
import { recordFigure } from '../../src/publish/record-figure.js';
import { displayOf, withDisplayLink } from '../../src/scenario/presentation/display.js';
import { captionMoments } from '../../src/store/playback/run-ahead.js';
import { postUrl } from '../../src/store/sharing/embedding.js';
import { recordingFile } from '../../src/store/sharing/recording-file.js';
import { openCluster } from '../../testing/open-cluster.js';
import { addressOf, type Choices, choicesFor, figureOf, withCaptions } from './choices.js';
import { sourceTags } from './html-file/format.js';
import { addressOfFile } from './open-file.js';
import { publish } from './published.js';
import { scenarioFile } from './scenario-file.js';

const HOME = new URL('https://example.org/raft/');
const NAMES = ['Oslo', 'Rome', 'Bern'];
const TEXT = `title Three cities
servers Oslo Rome Bern
elect Oslo
note Oslo first note
> Oslo leads.
append greeting
note Rome second note
> Rome has the entry.`;

vi.stubGlobal('location', HOME);

async function open(hash: string): Promise<Choices> {
  const choices = choicesFor({ search: '', hash });
  return choices.annotations.isPending ? (await withCaptions(choices, 'en')).choices : choices;
}

const openFile = async (content: BlobPart, name: string): Promise<Choices> =>
  open(await addressOfFile(new File([content], name), 'en'));

const postOf = async (run: Cluster): Promise<Choices> => open(new URL(await postUrl(run, HOME)).hash);

async function playedText(script = TEXT): Promise<Cluster> {
  const run = await openCluster({ script });
  captionMoments(run);
  return run;
}

async function saveAsScenario(choices: Choices) {
  const figure = (await figureOf(choices, '')) ?? expect.unreachable();
  return scenarioFile((await publish(choices, figure, '')).address);
}

/** The names, and each caption with the note that it shows. */
async function shownBy(source: { text: string } | Choices) {
  const figure = 'source' in source ? await figureOf(source, '') : null;
  using run = await openCluster('source' in source ? { script: figure?.script, src: figure?.attributes.src } : source);
  const { names, highlights = [] } = displayOf(run);
  const noteOf = (number: number) => /first|second/.exec(highlights[number - 1] ?? '')?.[0];
  return { names, captions: captionMoments(run).map(({ text, number }) => [text.en, noteOf(number)]) };
}

const WHOLE = {
  names: NAMES,
  captions: [
    ['Oslo leads.', 'first'],
    ['Rome has the entry.', 'second'],
  ],
};

test('a saved recording has the display data of the run’s link, and the engine alone opens it too', async () => {
  using run = await playedText();
  const text = await recordingFile(run).text();
  using fromFile = await openCluster({ text });
  using fromLink = await openCluster({ src: withDisplayLink(await run.link(), displayOf(run)) });
  expect(displayOf(fromFile)).toEqual(displayOf(fromLink));
  expect(displayOf(fromFile)).toMatchObject({ names: NAMES, labels: ['greeting'] });
  using plain = await Cluster.load(text);
  expect(plain.traceHash()).toBe(run.traceHash());
  expect(await recordingFile(plain).text()).toBe(plain.save());

  fromFile.fork();
  expect(await shownBy({ text: await shownText(await recordingFile(fromFile).text()) })).toEqual(WHOLE);
});

test('a post and its saved scenario keep the names, and each note stays with its caption', async () => {
  using run = await playedText();
  const choices = await postOf(run);
  expect(await shownBy(choices)).toEqual(WHOLE);
  const [, second = expect.unreachable()] = choices.annotations.captions;
  const added = ['Start.', 'Still the start.'].map((text) => ({ step: 0, timeMs: 0, text }));
  choices.annotations.captions = [...added, { ...second, text: 'Rewritten.' }];
  const { kind, text } = await saveAsScenario(choices);
  const captions = [...added.map((one) => [one.text, undefined]), ['Rewritten.', 'second']];
  expect([kind, await shownBy({ text })]).toEqual(['scenario', { names: NAMES, captions }]);
  expect(text).not.toContain('first');
  (await Cluster.fromScenario(text)).dispose();

  const reopened = await openFile(text, 'three-cities.json');
  expect(reopened).toMatchObject({ source: 'run', annotations: { title: 'Three cities' } });
  expect(await shownBy(reopened)).toEqual({ names: NAMES, captions });
});

test('generated captions use the names, also those of a post that was stored without them', async () => {
  using run = await playedText();
  run.crash(2);
  run.advance(100.5);
  const choices = await postOf(run);
  expect(choices.annotations.captions.map(({ text }) => text).join()).toContain('Rome crashes');
  const stored = addressOf(choices, '')?.replace('Rome+crashes', 'S2+crashes') ?? '';
  expect((await open(stored)).annotations.captions).toEqual(choices.annotations.captions);
});

test('a caption between two events of one instant is in the saved recording, and can be edited again', async () => {
  using run = await playedText(`cluster {"network": {"latencyMs": [10, 10]}}\n${TEXT}`);
  run.advance(0.5);
  run.propose(1, 'x=1');
  const holders = () => run.frame().servers.filter(({ lastIndex }) => lastIndex === 3).length;
  while (holders() < 2) run.step();
  const { step, timeMs, nextTimeMs } = run.frame().header;
  expect(nextTimeMs).toBe(timeMs);
  const choices = await postOf(run);
  const own = choices.annotations.captions.filter(({ isGenerated }) => !isGenerated);
  choices.annotations.captions = withPlaced(own, { step, timeMs, text: 'Only one follower has it.' });
  const expected = { ...WHOLE, captions: [...WHOLE.captions, ['Only one follower has it.', undefined]] };

  const { kind, text } = await saveAsScenario(choices);
  expect([kind, await shownBy({ text })]).toEqual(['recording', expected]);
  const reopened = await openFile(text, 'three-cities.json');
  expect(reopened.annotations).toMatchObject({ title: 'Three cities', captions: [{}, {}, { step }] });
  expect(await shownBy(reopened)).toEqual(expected);
  expect(await shownBy(await saveAsScenario(reopened))).toEqual(expected);
});

test('a recording opens as a post of its whole branch, and so does a recorded run', async () => {
  using run = await playedText();
  run.seek(3);
  for (const content of [recordingFile(run), await recordFigure({ source: TEXT })])
    expect(await shownBy(await openFile(content, 'run.json'))).toEqual(WHOLE);
});

test.for([
  ['figure.raft', TEXT, TEXT],
  ['mistake.raft', 'srevers 3', 'srevers 3'],
  ['json.raft', '{ "cluster": ', '{ "cluster": '],
  ['notes.txt', `\ufeff${TEXT}`, TEXT],
  ['post.md', `\`\`\`raft\n${TEXT}\n\`\`\``, TEXT],
  ['figure.html', sourceTags('#script=servers+3'), 'servers 3'],
] as const)('%s opens under Text', async ([name, content, text]) => {
  expect(await openFile(content, name)).toMatchObject({ source: 'text', text });
});

test.for([
  ['page.html', '<p>\nwrite x = 1', 'notOurs'],
  ['picture.png', new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0, 0]), 'notOurs'],
  ['latin.raft', new Uint8Array([0x3e, 0x20, 0xe9]), 'notText'],
  ['empty.raft', '', 'empty.raft is empty.'],
  ['cut.json', '{ "cluster": ', 'cut.json'],
] as const)('%s is refused', async ([name, content, message]) => {
  await expect(openFile(content, name)).rejects.toThrow(message);
});
