// Random actions with Undo, Redo, Rewind and branches. Each write has a value of its own, so a value shows what has leaked.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Random } from '../../../course/challenges/exercises/random.js';
import { decodeLink } from '../../src/engine/formats/link.js';
import { Cluster, STATUS } from '../../src/engine.js';
import { refuseOtherBranches } from '../../src/publish/markdown/shown-text.js';
import { readFigure, recordFigure } from '../../src/publish/record-figure.js';
import { displayOf, withDisplayLink } from '../../src/scenario/presentation/display.js';
import { endOf } from '../../src/scenario/presentation/story.js';
import { unzipped } from '../../src/scenario/recorded/figure-file.js';
import { COMMANDS } from '../../src/store/commands/handlers.js';
import { captionMoments, runAhead } from '../../src/store/playback/run-ahead.js';
import { addressOf as sandboxLink } from '../../src/store/sharing/addresses.js';
import { embeddedLink, embedHtml, postUrl } from '../../src/store/sharing/embedding.js';
import type { Store } from '../../src/store/store.js';
import { openCluster } from '../../testing/open-cluster.js';
import { openSandbox, play, reload, runOf, stepOf } from '../../testing/sandbox-store.js';
import { seedsUpTo, sized } from '../../testing/sized.js';
import { withRun } from './annotated-scenario.js';
import { addressOf, type BuiltFigure, type Choices, choicesFor, figureOf, withCaptions } from './choices.js';
import { addressIn, sourceTags } from './html-file/format.js';
import { publish } from './published.js';
import { recordingOf } from './recording.js';
import { scenarioFile } from './scenario-file.js';
import { FORMATS, snippet } from './snippets.js';

const HOME = new URL('https://example.org/raft/');
const MOVES = 30;
const ALL_EVENTS = { kinds: ['acted' as const], limit: 1_000 };
const VALUE = /secret\d+x/g;
const LINK = /#v1:[\w-]+/g;
const RECORDED = /data:application\/gzip;base64,[\w+/=]+/g;

vi.stubGlobal('location', HOME);

const at = (hash: string): Choices => choicesFor({ search: '', hash });
const asText = (script: string): string => `#${new URLSearchParams({ script })}`;

const valuesIn = (text: string): string[] => [...new Set(text.match(VALUE))].sort();

/** The values in a text, and in each link and recorded run that it has. */
async function decode(text: string): Promise<string[]> {
  const recordings = await Promise.all([
    ...(text.replaceAll('%23v1%3A', '#v1:').match(LINK) ?? []).map((link) => decodeLink(link)),
    ...(text.match(RECORDED) ?? []).map(async (url) => unzipped(await fetch(url))),
  ]);
  return valuesIn([text, ...recordings].join());
}

/** The values that the events of a branch have up to a step. */
const writtenUntil = (run: Cluster, step: number, branch = run.frame().header.branch): string[] =>
  valuesIn(JSON.stringify(run.at(step, branch).lastEvents(ALL_EVENTS)));

class User {
  store: Store;
  readonly #random: Random;
  #writes = 0;

  constructor(store: Store, random: Random) {
    this.store = store;
    this.#random = random;
  }

  get #branches() {
    return this.store.liveStore.branches.list(runOf(this.store));
  }

  /** The values of each branch of the menu. */
  get menu(): { name: string; current: boolean; values: string[] }[] {
    return this.#branches.map(({ id, name, current, headStep }) => ({
      name,
      current,
      values: writtenUntil(runOf(this.store), headStep, id),
    }));
  }

  write(): void {
    const value = `secret${++this.#writes}x`;
    COMMANDS.act(this.store, { type: 'clientWrite', client: `c${this.#writes}`, key: 'x', value });
  }

  /** Nothing may be left of this value. */
  writeAndUndo(): void {
    const before = this.menu;
    this.write();
    this.play();
    COMMANDS.undo(this.store, undefined);
    expect(this.menu).toEqual(before);
  }

  crashOrRestart(): void {
    const { id, status } = this.#random.pick(runOf(this.store).frame().servers.slice(0, 2));
    COMMANDS.act(this.store, { type: status === STATUS.crashed ? 'restart' : 'crash', server: id });
  }

  play(): void {
    if (this.#random.chance(0.5)) play(this.store, this.#random.pick([5, 40, 100]));
    else for (let steps = this.#random.between(1, 6); steps > 0; steps--) runOf(this.store).step();
  }

  undo(): void {
    const before = this.menu;
    COMMANDS.undo(this.store, undefined);
    const others = before.filter(({ current }) => !current).map(({ name, values }) => ({ name, values }));
    expect(this.menu.map(({ name, values }) => ({ name, values }))).toEqual(expect.arrayContaining(others));
    expect(this.menu.length).toBeLessThanOrEqual(before.length);
  }

  redo(): void {
    const count = this.menu.length;
    COMMANDS.redo(this.store, undefined);
    expect(this.menu.length - count).toBeOneOf([0, 1]);
  }

  rewind(): void {
    const events = runOf(this.store).lastEvents(ALL_EVENTS);
    if (events.length > 0) COMMANDS.rewind(this.store, this.#random.pick(events).step - 1);
  }

  switchBranch(): void {
    COMMANDS.branch(this.store, this.#random.pick(this.#branches).id);
  }

  async reload(): Promise<void> {
    const before = this.menu;
    this.store = await reload(this.store);
    expect(this.menu).toEqual(before);
  }
}

const WEIGHTS = {
  write: 6,
  writeAndUndo: 2,
  crashOrRestart: 1,
  play: 5,
  undo: 3,
  redo: 2,
  rewind: 2,
  switchBranch: 2,
  reload: 1,
};
const CHOICES = (Object.keys(WEIGHTS) as (keyof typeof WEIGHTS)[]).flatMap((name) =>
  Array.from({ length: WEIGHTS[name] }, () => name),
);

const build = async (choices: Choices): Promise<BuiltFigure> =>
  (await figureOf(choices, '')) ?? expect.unreachable('There is no figure.');

/** Opens an address as the Embed page does. */
async function open(hash: string): Promise<Choices> {
  const choices = at(hash);
  return choices.annotations.isPending ? (await withCaptions(choices, 'en')).choices : choices;
}

/** The values that a figure writes before its end, as the element plays it. */
function playedBy({ attributes, script }: BuiltFigure): Promise<string[]> {
  const { source, figure } = readFigure({ ...attributes, source: script });
  return withRun(source, undefined, (run) => {
    const story = runAhead(run, figure);
    return writtenUntil(run, story ? endOf(story).step : run.frame().header.headStep);
  });
}

/** The published figure plays the `expected` values, as the preview does, and nothing that is published has another. */
async function checkPublished(name: string, choices: Choices, expected: string[]): Promise<void> {
  const built = await build(choices);
  const { figure, address } = await publish(choices, built, '');
  expect(await decode((await publishedTexts(choices)).join(' ')), name).toEqual(expected);
  for (const one of [built, figure, await build(at(address))]) expect(await playedBy(one), name).toEqual(expected);
}

/** Everything that the Embed page hands out: each kind of code, the figure and the address in an HTML file, and a run's scenario. */
async function publishedTexts(choices: Choices): Promise<string[]> {
  const { figure, address } = await publish(choices, await build(choices), '');
  // `bake` and the Markdown plugins accept the figure.
  for (const text of [figure.script, figure.attributes.src]) await refuseOtherBranches(text ?? '');
  const embedding = {
    figure,
    site: HOME.href,
    title: '',
    alt: '',
    linkText: '',
    poster: null,
    recorded: await recordingOf(figure),
    height: 400,
  };
  const scenario = choices.source === 'run' ? (await scenarioFile(address)).text : '';
  return [address, scenario, JSON.stringify(figure), ...FORMATS.map((format) => snippet(format, embedding))];
}

async function checkSandboxExports({ store, menu }: User): Promise<void> {
  const run = runOf(store);
  const listed = valuesIn(menu.flatMap(({ values }) => values).join());
  expect(await decode(await sandboxLink(run, store, HOME))).toEqual(listed);
  expect(await decode(run.save())).toEqual(listed);
  const shown = menu.find(({ current }) => current)?.values;
  expect(await decode(embedHtml(await embeddedLink(run), HOME))).toEqual(shown);

  using copy = await Cluster.load(run.pack());
  expect(copy.traceHash()).toBe(run.traceHash());
  expect(
    copy
      .branches()
      .map(({ id, name, current, headStep }) => ({ name, current, values: writtenUntil(copy, headStep, id) })),
  ).toEqual(menu);
}

async function checkPost({ store }: User, random: Random): Promise<void> {
  const run = runOf(store);
  const shown = writtenUntil(run, stepOf(store));
  const address = await postUrl(run, HOME);
  expect(await decode(address)).toEqual(shown);
  const { choices } = await withCaptions(choicesFor(new URL(address)), 'en');
  expect(await decode(addressOf(choices, '') ?? '')).toEqual(shown);

  // An address of an earlier release has all branches, and the steps after the one that was shown.
  const { choices: old } = await withCaptions(
    choicesFor({ search: '', hash: `${await run.link()}&captions=auto` }),
    'en',
  );
  const uncaptioned = { ...old, annotations: { ...old.annotations, captions: [] }, options: {} };
  for (const post of [choices, old, uncaptioned])
    expect(await decode((await publishedTexts(post)).join(' '))).toEqual(shown);

  const { captions } = choices.annotations;
  if (captions.length < 2) return;
  const end = random.between(2, captions.length);
  const cut = await publishedTexts({ ...choices, options: { start: '1', end: String(end) } });
  expect(await decode(cut.join(' '))).toEqual(writtenUntil(run, captions[end - 1]?.step ?? 0));
}

test.each(seedsUpTo(sized({ ci: 8, full: 60 })))(
  'seed %i: what leaves the browser has only the values of the shown run, or of the branches in the menu',
  async (seed) => {
    const random = new Random(seed);
    const user = new User(await openSandbox(seed), random);
    for (let move = 1; move <= MOVES; move++) {
      await user[random.pick(CHOICES)]();
      await checkSandboxExports(user);
    }
    await checkPost(user, random);
    user.store.dispose();
  },
);

/** Makes some random moves, then a branch that lacks a write, and leaves the run in the middle of a branch. */
async function branchedRun(seed: number, random: Random): Promise<User> {
  const user = new User(await openSandbox(seed), random);
  for (let move = 1; move <= MOVES / 3; move++) await user[random.pick(CHOICES)]();
  for (const move of ['write', 'play', 'rewind', 'write', 'play'] as const) user[move]();
  for (const move of ['write', 'play', 'write', 'play', 'rewind'] as const) user[move]();
  return user;
}

test.each(seedsUpTo(sized({ ci: 2, full: 30 })))(
  'seed %i: whatever its source, a figure holds only the values that it plays',
  async (seed) => {
    const random = new Random(seed);
    const { store, menu } = await branchedRun(seed, random);
    const run = runOf(store);
    const { step, headStep, endTimeMs } = run.frame().header;
    const [shown, whole] = [writtenUntil(run, step), writtenUntil(run, headStep)];
    expect(shown).not.toEqual(whole);
    expect(whole).not.toEqual(valuesIn(menu.flatMap(({ values }) => values).join()));

    const [link, recording] = [await run.link(), run.save()];
    // An earlier release kept all branches in a recorded run.
    const recorded = JSON.parse(await recordFigure({ source: recording }));
    recorded.figure.recording = { ...JSON.parse(recording), scenario: undefined };
    const dropped = (address: string) => addressIn(new Blob([sourceTags(address)]));
    // A `src` is resolved against the page's address.
    vi.stubGlobal('document', { baseURI: HOME.href, currentScript: null });
    onTestFinished(() => void vi.stubGlobal('document', undefined));
    const src = `data:application/json,${encodeURIComponent(recording)}`;

    const untilShown = {
      run: new URL(await postUrl(run, HOME)).hash,
      link,
      'file of a run': await dropped(`${link}&show=ring+caption&until=${step}`),
    };
    const untilHead = {
      'link with options': `${link}&show=ring+caption`,
      'link with a title': `${link}&title=Mine`,
      'link as text': asText(link),
      'recording as text': asText(recording),
      'recorded run as text': asText(JSON.stringify(recorded)),
      'recording at an address': `#${new URLSearchParams({ src })}`,
      'file of a text': await dropped(asText(link)),
    };
    for (const [name, hash] of Object.entries(untilShown)) await checkPublished(name, await open(hash), shown);
    // Halfway between two instants, so that a script's delays of a microsecond do not matter.
    const times = [
      ...new Set(
        run
          .at(headStep)
          .lastEvents(ALL_EVENTS)
          .map(({ timeMs }) => timeMs),
      ),
    ];
    const endMs = Math.min(Math.floor(random.pick(times)) + 0.5, endTimeMs);
    for (const [name, hash] of Object.entries(untilHead)) {
      await checkPublished(name, await open(hash), whole);
      await checkPublished(
        `${name} and an end`,
        await open(`${hash}&end=${endMs}ms`),
        writtenUntil(run, run.stepAt(endMs)),
      );
    }
    const typed = `servers 3\nelect S1\n${whole.map((value) => `write x = ${value}\n`).join('')}> Done.`;
    await checkPublished('text', at(asText(typed)), whole);
    store.dispose();
  },
);

const TWO_WRITES = 'servers A B C\nelect A\nappend secret1x\n> One.\nappend secret2x\nnote A secret3x\n> Two.';

test('a link to a text that has not played is cut at the figure’s end, with its labels and notes', async () => {
  using run = await openCluster({ script: TWO_WRITES });
  const link = withDisplayLink(await run.link(), displayOf(run));
  for (const hash of [link, asText(link)]) {
    const choices = await open(hash);
    expect(await playedBy(await build(choices))).toEqual(['secret1x', 'secret2x']);
    await checkPublished(hash, await open(`${hash}&end=1`), ['secret1x']);
  }
  const pasted = at(`${asText(link)}&end=1`);
  const { script } = (await publish(pasted, await build(pasted), '')).figure;
  expect(await withRun({ script }, undefined, displayOf)).toMatchObject({
    names: ['A', 'B', 'C'],
    labels: ['secret1x'],
  });
});

test('a link to a built-in lesson keeps its captions, whatever the figure’s end', async () => {
  using run = await openCluster({ scenario: 'figure-8' });
  const choices = at(`${asText(await run.link())}&end=2`);
  const figure = await build(choices);
  expect((await publish(choices, figure, '')).figure).toEqual(figure);
});

test('the labels and notes of a text’s later lines are not published', async () => {
  using run = await openCluster({
    script: 'servers 3\nelect S1\n> One.\nappend secret1x\nnote S1 secret2x\n> Then secret3x.',
  });
  run.seek(captionMoments(run)[0]?.step ?? expect.unreachable());
  const { choices } = await withCaptions(choicesFor(new URL(await postUrl(run, HOME))), 'en');
  expect(valuesIn(choices.display ?? '')).toEqual(['secret1x', 'secret2x']);
  expect(await decode((await publishedTexts(choices)).join(' '))).toEqual([]);
});

test('the note of a caption that the user has removed is not published', async () => {
  using run = await openCluster({ script: TWO_WRITES });
  const choices = await open(new URL(await postUrl(run, HOME)).hash);
  expect(await decode((await publishedTexts(choices)).join(' '))).toContain('secret3x');
  choices.annotations.captions.pop();
  await checkPublished('removed', choices, ['secret1x', 'secret2x']);
});

test('the post of a text that was left halfway lists its later captions as unplaced', async () => {
  using run = await openCluster({ script: TWO_WRITES });
  run.seek(captionMoments(run)[0]?.step ?? expect.unreachable());
  const choices = await open(new URL(await postUrl(run, HOME)).hash);
  expect(choices.annotations).toMatchObject({ captions: [{ text: 'One.' }], unplaced: ['Two.'] });
  await checkPublished('halfway', choices, ['secret1x']);
});

test('a title and captions of a script that the user has replaced or removed are not published', async () => {
  using run = await openCluster({
    script: 'title secret1x\nservers 3\nelect S1\n> secret2x.\nwrite x = 1\n> secret3x.\ncrash S2\n> Stays.',
  });
  captionMoments(run);
  run.advance(10.5);
  run.crash(3);
  run.advance(100);
  const choices = await open(new URL(await postUrl(run, HOME)).hash);
  const { annotations } = choices;
  annotations.title = 'Mine';
  annotations.captions = annotations.captions
    .slice(1)
    .map((one) => ({ ...one, text: one.text.replace(VALUE, 'Rewritten') }));
  expect(await decode((await publishedTexts(choices)).join(' '))).toEqual([]);

  const { figure, address } = await publish(choices, await build(choices), '');
  const reopened = at(address);
  expect((await build(reopened)).script).toBe(figure.script);
  expect(await withRun({ src: reopened.run?.src }, undefined, (one) => one.traceHash())).toBe(run.traceHash());
});

test('a recorded run under Text does not name the lines after its figure’s end', async () => {
  const recorded = await recordFigure({ source: 'servers 3\nelect S1\n> One.\ncrash S2\n> Two.' });
  const choices = at(`${asText(recorded)}&end=1`);
  const { script } = (await publish(choices, await build(choices), '')).figure;
  expect((await withRun({ script }, undefined, displayOf)).causes).toEqual([[0, 'elect', 1]]);
});
