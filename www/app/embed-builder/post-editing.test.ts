import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import type { Cluster } from '../../src/engine.js';
import { withPlaced } from '../../src/publish/captions/annotations.js';
import { momentAt } from '../../src/scenario/presentation/story.js';
import { buildStory, captionMoments, pacedRun } from '../../src/store/playback/run-ahead.js';
import { readingMs, StoryPlayer } from '../../src/store/playback/story-player.js';
import { markOutdatedSteps } from '../../src/store/playback/visible-state.js';
import type { Source } from '../../src/store/sources/source.js';
import { fixture } from '../../testing/examples.js';
import { openCluster } from '../../testing/open-cluster.js';
import { stepInRun } from './annotated-scenario.js';
import { addressOf, type Choices, choicesFor, figureOf, sandboxAddress, withCaptions } from './choices.js';
import { optionsForTitle, switchView } from './options.js';

async function open(source: Source): Promise<Cluster> {
  const run = await openCluster(source);
  onTestFinished(() => run.dispose());
  return run;
}

/** A write at 500 ms, and a crash of the leader at 700 ms. */
async function sandbox(seed = 1): Promise<Cluster> {
  const run = await open({ servers: 5, seed, preset: 'paper' });
  run.advance(500);
  run.client('A').put('x', '1');
  run.advance(200);
  run.crash(2);
  run.advance(600);
  return run;
}

const at = (hash: string): Choices => choicesFor({ search: '', hash });
const hashOf = (choices: Choices): string => addressOf(choices, '') ?? '';
const textsOf = ({ annotations }: Choices): string[] => annotations.captions.map(({ text }) => text);
const publish = async (choices: Choices): Promise<Cluster> =>
  open({ src: (await figureOf(at(hashOf(choices)), ''))?.link });

/** With the empty `id`, the run is posted as by an element on another page. */
async function post(run: Cluster, earlier?: Choices, id = 'one'): Promise<Choices> {
  const posted = at(`${await run.link()}&captions=auto${id && `&run=${id}`}`);
  const { choices } = await withCaptions(posted, 'en', earlier && hashOf(earlier));
  return at(hashOf(choices));
}

/** Sets a title, rewrites the first caption and that of the crash, and removes the second. */
function edit(choices: Choices): Choices {
  const captions = choices.annotations.captions
    .map((one, i) => {
      const text = i === 0 ? 'Calm.' : one.text.replace(/^S2 crashes.*/, 'Boom.');
      return text === one.text ? one : { ...one, text, isGenerated: false };
    })
    .toSpliced(1, 1);
  return { ...choices, annotations: { ...choices.annotations, title: 'Mine', captions } };
}

test('edits and options stay when the run goes on', async () => {
  const run = await sandbox();
  const first = edit(await post(run));
  Object.assign(first.options, { allow: 'crash', rest: '3' });
  run.restart(2);
  const second = await post(run, first);
  expect(textsOf(second).slice(0, 3)).toEqual(['Calm.', expect.stringContaining('confirms the write'), 'Boom.']);
  expect(textsOf(second).at(-1)).toContain('S2 restarts');
  expect(second).toMatchObject({ annotations: { title: 'Mine', unplaced: [] }, options: first.options });
});

test.for([
  ['rewritten', [{ text: 'Mine.', isGenerated: false }], true],
  ['rewritten in an address that lists no removed steps', [{ text: 'Mine.', isGenerated: false }], false],
  ['removed', [], true],
] as const)('a caption stays %s after a second write and its Undo', async ([, edits, listsRemoved]) => {
  const run = await open({ servers: 5, seed: 1, preset: 'paper' });
  const write = (value: string) => {
    run.client('A').put('x', value);
    run.advance(200);
  };
  run.advance(500);
  write('1');
  const { step } = run.frame().header;
  const first = await post(run);
  first.annotations.captions = first.annotations.captions.flatMap((one) =>
    one.text.includes('confirms the write') ? edits.map((edited) => ({ ...one, ...edited })) : one,
  );
  write('2');
  const second = await post(run, first);
  if (!listsRemoved) second.annotations.removed = [];
  run.seek(step);
  const third = await post(run, second);
  expect(textsOf(third)).toEqual(textsOf(first));
  expect(textsOf(third).join()).not.toContain('confirms the write');
});

test('a post of 0.1.9 keeps each of its captions when its run goes on, and gets no second one for the same news', async () => {
  const { edited } = JSON.parse(
    readFileSync(new URL('../../fixtures/1a5f9a50/embed-page.json', import.meta.url), 'utf8'),
  );
  const earlier = at(new URL(edited.address, 'https://example.org/').hash);
  const run = await open({ src: earlier.run?.src });
  run.advance(20);
  run.restart(2);
  const { captions, unplaced } = (await post(run, earlier, '')).annotations;
  expect(captions.slice(0, -1)).toMatchObject(earlier.annotations.captions);
  expect([captions.at(-1)?.text, unplaced]).toEqual([expect.stringContaining('S2 restarts'), []]);
});

test('an unmarked caption in the wording of 0.1.9 does not count as typed when its step is gone', async () => {
  const run = await sandbox();
  const earlier = await post(run);
  earlier.annotations.captions = earlier.annotations.captions.map((one) => ({
    ...one,
    isGenerated: false,
    text: one.text.replace('S2 replicates and confirms the write x = 1.', 'The write x = 1 is confirmed.'),
  }));
  expect(textsOf(earlier).join()).toContain('is confirmed');
  run.seekTime(400);
  run.crash(1);
  const next = await post(run, earlier);
  expect([textsOf(next), next.annotations.unplaced]).toEqual([textsOf(await post(run)), []]);
});

test('the generated captions of a post of 0.1.10 do not count as typed, whatever their wording', async () => {
  const { address, typed } = JSON.parse(fixture('d17e570c', 'browser-storage.json')).expected.post;
  const earlier = at(new URL(address, 'https://example.org/').hash);
  for (const one of earlier.annotations.captions) if (one.isGenerated) one.text += ' Other words.';
  const run = await open({ src: earlier.run?.src });
  run.seekTime(790);
  run.crash(1);
  run.advance(500);
  const next = await post(run, earlier, earlier.runId);
  expect(textsOf(next)).toEqual(textsOf(await post(run)).with(1, typed));
  expect(next.annotations.unplaced).toEqual([]);
});

test('a new post opens where the majority is lost, and an earlier post keeps its opening', async () => {
  const run = await sandbox();
  const earlier = await post(run);
  for (const type of ['crash', 'restart'] as const)
    for (const server of [1, 3]) {
      run.act({ type, server });
      run.advance(700);
    }
  const openingOf = (one: Choices) => textsOf(one)[Number(one.options.rest) - 1];
  const first = await post(run);
  expect(openingOf(first)).toContain('S3 crashes');
  expect((await post(run, earlier)).options.rest).toBeUndefined();
  // The same number names another caption here.
  const edited = edit(first);
  expect(openingOf(await post(run, edited))).toBe(openingOf(edited));
});

const attributesOf = async (choices: Choices) => (await figureOf(at(hashOf(choices)), ''))?.attributes;

test('a new post opens on its most telling moment, and an earlier one as it did', async () => {
  const run = await sandbox();
  const first = await post(run);
  await expect(attributesOf(first)).resolves.toMatchObject({ start: '1', rest: '' });
  await expect(attributesOf(await post(run, first))).resolves.toMatchObject({ start: '1', rest: '' });
  const atStart = at(`${hashOf(first)}&rest=none`);
  run.restart(2);
  for (const one of [atStart, await post(run, atStart)])
    await expect(attributesOf(one)).resolves.not.toHaveProperty('rest');
});

/** Types into the field Title, and reloads the page. */
function typeTitle(choices: Choices, title: string): Choices {
  const options = optionsForTitle(choices, title);
  return at(hashOf({ ...choices, options, annotations: { ...choices.annotations, title } }));
}

test('typing a title adds its view, and opening one does not', async () => {
  const run = await sandbox();
  const opened = at(`${hashOf(await post(run))}&title=Mine`);
  for (const one of [opened, await post(run, opened), typeTitle(opened, 'Mine')])
    expect(one.options.show).toBe('ring logs caption');
  const typed = typeTitle(opened, 'Mine!');
  for (const one of [typed, await post(run, typed), await post(await sandbox(2), typed)])
    await expect(attributesOf(one)).resolves.toMatchObject({ show: 'title ring logs caption' });
  expect(typeTitle(typed, ' ').options.show).toBe('ring logs caption');
  expect(typeTitle(typeTitle(typed, ''), 'A').options.show).toBe('title ring logs caption');
});

test('the view of the title stays off once the user has switched it off, also in the next post of the run', async () => {
  const run = await sandbox();
  const typed = typeTitle(await post(run), 'Mine');
  const off = at(hashOf({ ...typed, ...switchView(typed, 'title', false) }));
  for (const one of [off, typeTitle(off, ''), await post(run, off)])
    await expect(attributesOf(typeTitle(one, 'New'))).resolves.toEqual({
      show: 'ring logs caption',
      start: '1',
      rest: '',
    });
  expect(hashOf({ ...off, ...switchView(off, 'title', true) })).toBe(hashOf(typed));
  expect(typeTitle(await post(run, off, 'two'), 'New').options.show).toContain('title');
});

test('a typed caption is listed as unplaced where the run differs, until the user decides', async () => {
  const run = await sandbox();
  const first = edit(await post(run));
  first.options.end = '3';
  run.seekTime(690);
  run.crash(3);
  run.advance(900);
  const second = await post(run, first);
  expect(textsOf(second).join('|')).toMatch(/^Calm\.\|[^|]*confirms the write[^|]*\|S3 crashes/);
  expect(second.options.end).toBeUndefined();
  expect((await post(run, second)).annotations.unplaced).toEqual(['Boom.']);
  expect((await post(await sandbox(2), first)).annotations).toMatchObject({
    title: 'Mine',
    unplaced: ['Calm.', 'Boom.'],
  });
});

test('an address says which captions are generated, and a placed text replaces only those', async () => {
  const { captions } = (await post(await sandbox())).annotations;
  const [first] = captions;
  const placed = { step: first?.step ?? 0, timeMs: first?.timeMs ?? 0, text: 'Mine.' };
  expect(withPlaced(captions, placed)).toEqual([placed, ...captions.slice(1)]);
  const edited = at(`#v1:AAAA&caption=${placed.timeMs}ms-step${placed.step}+Edited.&generated=x.0.2`).annotations;
  expect(withPlaced(edited.captions, placed).map(({ text }) => text)).toEqual(['Edited.', 'Mine.']);
});

test('the texts of a draft whose run is damaged are listed', async () => {
  const { annotations } = await post(await sandbox(), at('#v1:AAAA&title=Mine&caption=5ms+Calm.&run=one'));
  expect(annotations.unplaced).toEqual(['Mine', 'Calm.']);
});

test('a post of another run starts clean, even if the two runs are equal', async () => {
  const run = await sandbox();
  const clean = await post(run, undefined, 'two');
  await expect(post(run, edit(await post(run)), 'two')).resolves.toEqual(clean);
});

test.for([
  ['', ''],
  ['', 'one'],
  ['one', ''],
])('with the ids "%s" and "%s", edits stay only if the run goes on', async ([before, after]) => {
  const run = await sandbox();
  const first = edit(await post(run, undefined, before));
  run.restart(2);
  await expect(post(run, first, after)).resolves.toMatchObject({
    annotations: { title: 'Mine' },
    runId: after || before || undefined,
  });
  run.seekTime(690);
  run.crash(3);
  const startedOver = await open({ servers: 5, seed: 1, preset: 'paper' });
  for (const other of [run, startedOver, await sandbox(2)])
    await expect(post(other, first, after)).resolves.toEqual(await post(other, undefined, after));
});

test("the Sandbox gets the run's id and names, and the figure does not", async () => {
  const link = await (await sandbox()).link();
  const parts = `&${new URLSearchParams({ display: '{"names":["A"]}', run: 'one' })}`;
  const { choices } = await withCaptions(at(`${link}&select=S1${parts}&captions=auto`), 'en');
  const reloaded = at(hashOf(edit(choices)));
  expect(sandboxAddress(reloaded)).toBe(`./${link}&select=S1${parts}`);
  const blank = { ...reloaded, annotations: { title: '', captions: [] } };
  for (const one of [reloaded, blank]) expect(JSON.stringify(await figureOf(one, ''))).not.toContain('run=');
  expect(at(`${link}&run=a%26b`).runId).toBeUndefined();
});

test('a published figure is editable as a whole, wherever it was opened', async () => {
  const first = await post(await sandbox());
  expect((await post(await publish(first))).annotations.title).toBe('');
  first.annotations.title = 'Published';
  const opened = await publish(first);
  const moments = captionMoments(opened);
  opened.seek(moments[0]?.step ?? 0);
  const second = await post(opened);
  expect([second.annotations.title, textsOf(second)]).toEqual(['Published', textsOf(first)]);
  const again = await publish(edit(second));
  expect(again.experiment.title.en).toBe('Mine');
  const edited = captionMoments(again);
  expect(edited.map(({ text }) => text.en)).toEqual(textsOf(edit(first)));
  expect(edited.map(({ timeMs }) => timeMs)).toEqual(moments.toSpliced(1, 1).map(({ timeMs }) => timeMs));

  opened.crash(1);
  expect((await post(opened)).annotations.unplaced).toEqual(textsOf(first).slice(1));
});

test('all captions of a text can be removed', async () => {
  const run = await open({ script: 'servers A B C\n> Start.\nelect A\n> Elected.' });
  const choices = await post(run);
  expect(textsOf(choices)).toEqual(['Start.', 'Elected.']);
  choices.annotations.captions = [];
  expect(captionMoments(await publish(choices))).toEqual([]);
});

test('each step of the preview maps to the step of the run that has the same events', async () => {
  const run = await sandbox();
  const choices = await post(run);
  const figure = await figureOf(choices, '');
  const preview = await publish(choices);
  const moments = captionMoments(preview);
  for (let step = 0; step <= (moments.at(-1)?.step ?? 0); step++) {
    preview.seek(step);
    run.seek(stepInRun(step, moments, figure?.addedCaptions));
    expect(run.frame().header.events, `step ${step}`).toBe(preview.frame().header.events);
  }
});

test('a playing post of 24 moves shows each caption for its reading time', async () => {
  const run = await sandbox();
  for (let i = 0; i < 11; i++) {
    run.client(`c${i}`).put('x', String(i));
    run.advance((i % 3) * 20);
    run.act({ type: i % 2 ? 'crash' : 'restart', server: 2 });
    run.advance(200);
  }
  const figure = await publish(await post(run));
  const moments = markOutdatedSteps(figure, captionMoments(figure));
  const paced = pacedRun(figure);
  const story = buildStory(paced, 0, moments, { step: 0, timeMs: 0 }, moments.at(-1) ?? paced);
  // One unit of the axis is a frame of 25 ms.
  const restAt = (moment?: (typeof moments)[number]): number => readingMs(moment?.text.en ?? '') / 25;
  const player = new StoryPlayer(paced, paced, {
    story: () => story,
    isPlaying: () => true,
    loops: () => false,
    restAt,
  });
  const frames = new Map<unknown, number>();
  for (player.show(0); player.nextTimeMs >= 0; player.advanceTo(player.timeMs + 1, 1_000)) {
    const { header } = figure.frame();
    const moment = momentAt(story, header);
    if (header.step < (moment?.outdatedAt ?? Number.POSITIVE_INFINITY))
      frames.set(moment, (frames.get(moment) ?? 0) + 1);
  }
  expect(moments.length).toBeGreaterThan(30);
  expect(moments.slice(0, -1).filter((one) => (frames.get(one) ?? 0) < restAt(one))).toEqual([]);
});
