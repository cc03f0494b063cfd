// The labels of real frames, in views of many sizes.

import { expect, test } from 'vitest';
import { readCurriculum } from '../../../../tools/scripts/site/course.mjs';
import { readLesson } from '../../../../tools/scripts/site/lesson-files.mjs';
import { openCluster } from '../../../testing/open-cluster.js';
import { testSample } from '../../../testing/sample.js';
import { shownValues } from '../../../testing/shown-values.js';
import { sampledInCi } from '../../../testing/sized.js';
import { readMembership } from '../../analysis/cluster/membership.js';
import { QuorumFinder } from '../../analysis/cluster/quorum-finder.js';
import type { BaselineRun } from '../../engine/baseline-run.js';
import { can, type Run } from '../../engine/run.js';
import { Cluster } from '../../engine.js';
import { loadStrings, type Strings } from '../../i18n/index.js';
import { serverNames, withNames } from '../../i18n/named.js';
import { designLabels } from '../../sandbox/baseline/labels.js';
import { type Highlight, parseHighlight, reveals, targetsOf } from '../../scenario/presentation/highlight.js';
import { moveTo } from '../../store/playback/pacing.js';
import { pacedRun } from '../../store/playback/run-ahead.js';
import { RunSummary } from '../../store/runs/run-summary.js';
import { openBaseline } from '../../store/sources/contrast-source.js';
import { lessonFor } from '../../store/sources/lessons.js';
import { scenarioNames } from '../../store/sources/scenarios.js';
import { nameWidth } from '../../ui/graphics/names.js';
import { entryText } from '../../ui/request-text.js';
import { findPartitionGroups, readData, withCommonQuality } from '../shared/cluster/facts.js';
import { layOutInPost, minimumSize, serverPosition } from './geometry/geometry.js';
import { layOutRoundRing } from './geometry/round-ring.js';
import { hasLongName } from './labels/names.js';
import {
  distanceTo,
  IMPORTANCE,
  overlap,
  type Placement,
  placeLabels,
  type Size,
  touches,
} from './labels/placement.js';
import type { Measure } from './labels/spots.js';
import { addClientCount, CLIENT_COUNT } from './marks/client-count.js';
import { lossBox } from './marks/loss-mark.js';
import { clearLosses } from './messages/clear-losses.js';
import { countKey } from './messages/flights.js';
import { Losses } from './messages/losses.js';
import { buildScene, planOf, type RingScene, type SceneState } from './scene.js';
import { NOTE, USUAL_KEYS } from './states.js';
import { RING_STYLES } from './style.js';

const en = await loadStrings('en');
const zh = await loadStrings('zh');
const widths = new Map<string, number>();
/** About as wide as DejaVu Sans, the widest of the usual fonts. */
const measure: Measure = (text, size, isBold) => {
  if (!widths.has(text)) widths.set(text, nameWidth(text, 1));
  return (widths.get(text) as number) * size * (isBold ? 1.06 : 0.96);
};

function stateOf(run: Run, highlight: Highlight, more: Partial<SceneState> = {}): SceneState {
  const { facts } = new RunSummary(run, () => new QuorumFinder()).at(0, false);
  const named = targetsOf(highlight, 'client').map(({ name }) => name);
  const frame = run.frame();
  return {
    ...readData(run, named),
    membership: readMembership(run),
    frame,
    highlight,
    selection: null,
    picked: null,
    design: null,
    playing: false,
    still: false,
    style: RING_STYLES.lesson,
    interactive: true,
    quorums: reveals(highlight, 'quorums') ? facts.quorums : null,
    links: withCommonQuality(facts.links, frame.header.servers),
    losses: new Losses().recent(run, frame),
    ...more,
  };
}

const legendIn = ({ width, height }: Size) => ({ x: width - 38, y: height - 12, width: 76, height: 24 });

/** With the Legend button in its corner. */
function sceneIn(
  state: SceneState,
  [width, height]: readonly number[],
  t = en,
  reserved: number[] = [],
  before?: RingScene,
) {
  const hasLongNames = hasLongName(serverNames(state.frame.header.servers, t));
  const size = { width: width as number, height: height as number };
  const geometry =
    before?.context.geometry ??
    layOutInPost({
      ...size,
      groups: findPartitionGroups(state.frame),
      reserved,
      hasFooter: true,
      hasLongNames,
      keepsSeats: true,
    });
  return buildScene(state, { geometry, t, measure, controls: [legendIn(geometry)], heal: null }, before);
}

/** Labels of at least this importance must be there. */
function problemsOf({ labels, placement, context, clients }: RingScene, state: SceneState, needed: number): string[] {
  const { geometry } = context;
  const problems = geometry.scale < 1 ? ['it is scaled down'] : [];
  for (const { key, importance } of labels)
    if (importance >= needed && !placement.get(key) && !(key.startsWith('state') && placement.get(NOTE)))
      problems.push(`${key} is left out`);
  const boxes = [...placement].flatMap(([key, choice]) => choice?.spot.map((box) => ({ key, box, ...choice })) ?? []);
  for (const [i, { key, box, label }] of boxes.entries()) {
    for (const other of boxes.slice(i + 1)) if (overlap(box, other.box)) problems.push(`${key} covers ${other.key}`);
    for (const [id, center] of geometry.places)
      if (id !== label.server && distanceTo(box, center) < geometry.radius) problems.push(`${key} covers S${id}`);
    if (
      Math.max(
        Math.abs(2 * box.x - geometry.width) + box.width - geometry.width,
        Math.abs(2 * box.y - geometry.height) + box.height - geometry.height,
      ) > 1
    )
      problems.push(`${key} is off the stage`);
  }
  for (const { operation, server } of state.clients) {
    const [box] = placement.get(`client ${operation.client} ${server}`)?.spot ?? [];
    if (!box || server === null || !geometry.places.has(server)) continue;
    if (box.lines?.[0]?.endsWith(context.t.cluster.cardAt('', context.t.serverName(server)))) continue;
    const own = serverPosition(geometry, server);
    for (const [id, other] of geometry.places)
      if (distanceTo(box, other) < distanceTo(box, own)) problems.push(`the client of S${server} is nearer to S${id}`);
  }
  const hasClient = clients.length === 0 || clients.some(({ key }) => placement.get(key));
  if (needed <= IMPORTANCE.term && !hasClient) problems.push('no client is shown');
  return problems;
}

const linesOf = ({ placement }: RingScene, labels: readonly { key: string }[]) =>
  labels.flatMap(({ key }) => placement.get(key)?.spot.flatMap(({ lines }) => lines ?? []) ?? []);

/** A state loses no value that had room, has its keys in order, marks those that are left out, and looks like an equal one. */
function stateProblems(scene: RingScene): string[] {
  const { geometry, t } = scene.context;
  const first = placeLabels(scene.labels, geometry, [legendIn(geometry)]);
  const note = linesOf(scene, [{ key: NOTE }]).map((line) =>
    t === zh ? line.replace('所有节点', 'All servers').replace('：', ': ') : line,
  );
  const looks = new Map<string, string>();
  return scene.servers.flatMap(({ server, notes: { state, showsState }, state: label }) => {
    const shown = linesOf(scene, label ? [label] : [])
      .join('·')
      .replaceAll(' =·', ' = ')
      .split(/ ?· ?/)
      .filter(Boolean);
    const look = looks.get(JSON.stringify(state)) ?? shown.join();
    looks.set(JSON.stringify(state), look);
    const isOwn = (text: string, i: number) => state.values[i]?.key.startsWith(text.split(/…| =/)[0] ?? '');
    const needed = state.values.slice(0, showsState ? USUAL_KEYS : Number(Boolean(label && first.get(label.key))));
    const values = shownValues(server.id, shown, note);
    const lost = needed
      .map(({ key, value }) => entryText(key, value, false, Infinity))
      .filter((text) => !values.includes(text));
    return [
      ...lost.map((text) => `lost ${text}`),
      ...(shown.every(isOwn) ? [] : ['has its keys in another order']),
      ...(shown.length > 0 && shown.length < state.size && !shown.at(-1)?.endsWith('…') ? ['has no ellipsis'] : []),
      ...(look === shown.join() ? [] : ['looks different']),
    ].map((problem) => `S${server.id} ${problem}`);
  });
}

/** The smallest sizes of a phone, a tablet and a laptop, and the usual one of a phone. */
const sizesFor = (servers: number) => [
  ...[296, 520, 800].map((width) => [width, minimumSize(servers, width).height]),
  [360, Math.max(260, minimumSize(servers).height)],
];

const LESSONS = readCurriculum().chapters.flatMap(({ lessons }) => lessons);
/** Their runs are long, and their views have nothing special. */
const LONG = ['fsync-ceiling', 'replicas-are-not-throughput'];

const SHORT_LESSONS = LESSONS.filter((id) => !LONG.includes(id));

testSample(sampledInCi(SHORT_LESSONS, { stride: 4 }))(
  '%s: each step shows what it is about, uncovered',
  async (scenario) => {
    const problems: string[] = [];
    for (const name of Object.keys(readLesson(scenario).runs)) {
      const [variant, rule] = name.split('/');
      const source = { scenario, rule, variant: variant === 'main' ? undefined : variant };
      const run = await (scenarioNames().includes(scenario) ? openCluster(source) : openBaseline(source));
      const reserved = run.frame().servers.map(({ id }) => id);
      const moments = lessonFor(run)?.story.moments ?? [];
      expect(moments).not.toEqual([]);
      for (const moment of moments) {
        moveTo(pacedRun(run), moment);
        for (const [t, still] of [
          [en, true],
          [en, false],
          [zh, true],
        ] as [Strings, boolean][]) {
          const design = can(run, 'raft') ? null : designLabels(run as BaselineRun, await t.contrast());
          const state = stateOf(run, moment.highlight ?? [], { still, design });
          for (const size of sizesFor(reserved.length)) {
            const needed = size[0] === 296 ? IMPORTANCE.highlighted : IMPORTANCE.term;
            const scene = sceneIn(state, size, t, reserved);
            const found = [...problemsOf(scene, state, needed), ...stateProblems(scene)];
            problems.push(
              ...found.map((problem) => `${name} ${moment.number}, ${t.tag} ${size.join('x')}: ${problem}`),
            );
          }
        }
      }
      run.dispose();
    }
    expect([...new Set(problems)]).toEqual([]);
  },
);

const LONG_NAMES = Array.from({ length: 9 }, (_, i) => (i % 2 ? `frankfurt-replica-${i}` : `乌鲁木齐数据中心${i}`));

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])(
  '%i servers keep their roles and terms, and a client its side',
  async (servers) => {
    using cluster = await Cluster.create({ servers, seed: 11, rules: { preVote: true } });
    const problems: string[] = [];
    const check = (highlight: string) => {
      const state = stateOf(cluster, parseHighlight(highlight));
      for (const t of [en, zh, withNames(en, () => ({ names: LONG_NAMES }))])
        for (const size of sizesFor(servers)) {
          const scene = sceneIn(state, size, t);
          const found = problemsOf(scene, state, t.serverName(1) === 'S1' ? IMPORTANCE.term : IMPORTANCE.highlighted);
          problems.push(
            ...found.map((problem) => `${highlight}, ${t.serverName(1)} ${t.tag} ${size.join('x')}: ${problem}`),
          );
        }
    };
    for (let server = 1; server <= servers; server++) cluster.act({ type: 'timeout', server });
    check('');
    cluster.runUntil({ type: 'leader' });
    for (let server = 1; server <= servers; server++) {
      cluster.act({ type: 'clientWrite', client: 'a', key: 'x', value: 'new', server });
      check('client:a');
    }
    cluster.advance(400);
    check('state');
    expect(problems).toEqual([]);
  },
);

test.each([3, 5, 7])('%i equal replicas show the same keys, and mark those that are left out', async (servers) => {
  using cluster = await Cluster.create({ servers, seed: 11 });
  cluster.runUntil({ type: 'leader' });
  for (const key of ['x', 'y', 'balance', 'name']) {
    cluster.act({ type: 'clientWrite', client: 'a', key, value: '250' });
    cluster.advance(400);
    for (const highlight of ['', 'state'])
      for (const size of sizesFor(servers)) {
        const state = stateOf(cluster, parseHighlight(highlight));
        const scene = sceneIn(state, size);
        const problems = [...problemsOf(scene, state, IMPORTANCE.role), ...stateProblems(scene)];
        expect.soft(problems, `${key} ${highlight} ${size}`).toEqual([]);
      }
  }
});

test('during playback, messages move no other label', async () => {
  using cluster = await Cluster.create({ servers: 5, seed: 11 });
  cluster.runUntil({ type: 'leader' });
  cluster.act({ type: 'clientWrite', client: 'a', key: 'x', value: 'new' });
  cluster.advance(400);
  let before: RingScene | undefined;
  const layouts = new Set<string>();
  const named = new Set<string>();
  for (let ms = 0; ms < 200; ms += 4) {
    cluster.advance(4);
    const state = stateOf(
      cluster,
      parseHighlight(
        'AppendEntries:S1>S2 AppendEntries:S2>S1 AppendEntries:S3>S1 AppendEntries:S4>S1 AppendEntries:S5>S1',
      ),
      { playing: true },
    );
    const scene = sceneIn(state, [360, 260], en, [], before);
    expect(problemsOf(scene, state, IMPORTANCE.detail)).toEqual([]);
    before = scene;
    for (const { key } of scene.names) if (scene.placement.get(key)) named.add(key);
    const fixed = [...scene.placement].filter(([key]) => !/^(name|count) /.test(key));
    layouts.add(JSON.stringify(fixed.map(([key, choice]) => [key, choice?.spot])));
  }
  expect(named.size).toBeGreaterThan(0);
  expect(layouts.size).toBe(1);
  // A label that changes during playback is placed again.
  cluster.act({ type: 'crash', server: 2 });
  const scene = sceneIn(stateOf(cluster, [], { playing: true }), [360, 260], en, [], before);
  expect(scene.placement.get('role 2')?.spot[0].lines).toEqual(['Crashed']);
});

/** The Sandbox's view on a laptop, with a form beside it, and beside the developer tools. */
const SANDBOX_SIZES = [
  { width: 743, height: 448 },
  { width: 515, height: 448 },
  { width: 794, height: 260 },
];

function freePlayScene(run: Run, size: Size): RingScene {
  const state = stateOf(run, [], { style: RING_STYLES.full, isFreePlay: true });
  const plan = {
    ...size,
    groups: findPartitionGroups(state.frame),
    reserved: [],
    hasFooter: true,
    hasLongNames: false,
  };
  return buildScene(state, { geometry: layOutRoundRing(plan), t: en, measure, controls: [], heal: null });
}

/** Five servers, right after `leader` has won and sent its no-op. */
async function justElected(leader: number): Promise<Cluster> {
  const cluster = await Cluster.create({ servers: 5, seed: 1 });
  cluster.timeout(leader);
  cluster.runUntil({ type: 'leader' });
  while (!cluster.messages().some(({ kind }) => kind === 'AppendEntries')) cluster.step();
  return cluster;
}

test.each([1, 2, 3, 4, 5])('in free play, each message that leaves S%i shows its number of entries', async (leader) => {
  const cluster = await justElected(leader);
  for (const size of SANDBOX_SIZES.slice(0, 2)) {
    const { flights, placement } = freePlayScene(cluster, size);
    const counted = flights.filter((flight) => placement.get(countKey(flight)));
    expect(counted, `at ${size.width} px`).toHaveLength(4);
  }
});

test.each(SANDBOX_SIZES)(
  'in free play at $width px, a dropped entry is clear of the heartbeat sent with it',
  async (size) => {
    const cluster = await justElected(2);
    cluster.advance(200);
    cluster.act({ type: 'heartbeat', server: 2 });
    cluster.propose(2, 'x=1');
    cluster.advance(4);
    const { header, messages } = cluster.frame();
    const entry = messages.slice(0, header.messages).find(({ to, entries }) => to === 5 && entries > 0);
    const losses = new Losses();
    losses.recent(cluster, cluster.frame());
    cluster.act({ type: 'drop', message: entry?.id ?? -1 });
    const [loss] = losses.recent(cluster, cluster.frame());
    const { flights, context } = freePlayScene(cluster, size);
    const { geometry } = context;
    const heartbeat = flights.find(({ message }) => message.to === 5 && message.entries === 0);
    if (!loss || !heartbeat) throw new Error('the entry was not dropped beside a heartbeat');
    expect(overlap(lossBox(loss, geometry), heartbeat)).toBe(true);

    const state = stateOf(cluster, [], { style: RING_STYLES.full, isFreePlay: true, clearLosses, losses: [loss] });
    const surroundings = { geometry, t: en, measure, controls: [], heal: null };
    const paused = buildScene(state, surroundings);
    const boxes = [paused.losses[0]?.at, paused.placement.get(`loss ${loss.message}`)?.spot[0]];
    expect(boxes.map((box) => box && flights.some((flight) => overlap(box, flight)))).toEqual([false, false]);

    // During playback the cross stays, although the heartbeat flies on.
    cluster.advance(3);
    const playing = buildScene({ ...state, frame: cluster.frame(), playing: true }, surroundings, paused);
    expect(playing.losses[0]?.at).toEqual(boxes[0]);
  },
);

const LONG_VALUE = 'a-value-that-is-much-longer-than-any-card-is-wide';
const WAITING = ['ann', 'bob', 'a-client-with-a-long-name', 'dee', 'eve'];

/** Nine servers in two sides. Five clients wait at the old leader, or else write without a pause. */
async function crowdedCluster(seed: number, hasTraffic: boolean): Promise<Cluster> {
  const cluster = await Cluster.create({ servers: 9, seed });
  const leader = 1 + (seed % 9);
  cluster.timeout(leader);
  cluster.runUntil({ type: 'leader' });
  cluster.act({ type: 'clientWrite', client: 'ann', key: 'x', value: seed % 2 ? LONG_VALUE : '1' });
  cluster.advance(200);
  const ids = Array.from({ length: 9 }, (_, i) => 1 + ((leader - 1 + i) % 9));
  cluster.act({ type: 'partition', groups: [ids.slice(0, 3), ids.slice(3)] });
  if (hasTraffic) cluster.runUntil({ type: 'term', server: ids[4] as number, term: 2 });
  return cluster;
}

/** The terms that are nearer to another server than to their own. */
const strayTerms = ({ servers, placement, context: { geometry } }: RingScene): string[] =>
  servers.flatMap(({ server: { id }, tags: [term] }) => {
    const [box] = placement.get(term?.key ?? '')?.spot ?? [];
    if (!box) return `S${id} has no term`;
    const own = distanceTo(box, serverPosition(geometry, id));
    return [...geometry.places].flatMap(([other, at]) =>
      distanceTo(box, at) < own ? `the term of S${id} is nearer to S${other}` : [],
    );
  });

const countedIn = (scene: RingScene) => Number.parseInt(linesOf(scene, [{ key: CLIENT_COUNT }])[0] ?? '0', 10);

test.each([1, 2, 3, 4, 5, 6])('seed %i: nine servers and five clients are uncovered, or counted', async (seed) => {
  const hasTraffic = seed > 4;
  using cluster = await crowdedCluster(seed, hasTraffic);
  const layouts = [
    ['full', { width: 743, height: 448 }],
    ['full', { width: 374, height: 400 }],
    ['lesson', { width: 360, height: 400 }],
    ['lesson', { width: 800, height: 260 }],
  ] as const;
  const scenes = new Map<unknown, RingScene>();
  const problems: string[] = [];
  for (let round = 0; round < (hasTraffic ? 6 : 2); round++) {
    if (hasTraffic || round === 0)
      for (const [i, client] of WAITING.entries()) {
        const server = 1 + ((seed + (hasTraffic ? 2 * i + round : 0)) % 9);
        const value = seed % 2 ? `${i}-${LONG_VALUE}` : `${round}${i}`;
        cluster.act({ type: 'clientWrite', client, key: 'x', value, server });
      }
    cluster.advance(hasTraffic ? 25 : 150);
    const latest = new Map(cluster.history().map((operation) => [operation.client, operation]));
    const waiting = [...latest.values()].filter(({ outcome }) => outcome === null).map(({ client }) => client);
    if (!hasTraffic) expect(waiting).toHaveLength(WAITING.length);
    for (const layout of layouts) {
      const [name, size] = layout;
      const isFreePlay = name === 'full';
      const state = stateOf(cluster, [], { style: RING_STYLES[name], isFreePlay, playing: round > 0 });
      const before = scenes.get(layout);
      const plan = planOf(state, size, [], [], 0);
      const geometry = before?.context.geometry ?? (isFreePlay ? layOutRoundRing : layOutInPost)(plan);
      const surroundings = { geometry, t: seed % 3 ? en : zh, measure, controls: [legendIn(geometry)], heal: null };
      const scene = buildScene(state, surroundings, before);
      scenes.set(layout, scene);
      const cards = scene.clients.filter(({ key }) => scene.placement.get(key)).length;
      const clients = new Set([...waiting, ...state.clients.map(({ operation }) => operation.client)]).size;
      const found = [...problemsOf(scene, state, IMPORTANCE.role), ...strayTerms(scene)];
      if (cards + countedIn(scene) !== clients) found.push(`${cards} cards and ${countedIn(scene)} counted`);
      problems.push(...found.map((problem) => `round ${round}, ${name} at ${size.width} px: ${problem}`));
    }
  }
  expect(problems).toEqual([]);
});

test.each([5, 6, 7, 8, 9])('with %i servers on two islands, no term lies in the gap', async (servers) => {
  using cluster = await Cluster.create({ servers, seed: 1 });
  const ids = Array.from({ length: servers }, (_, i) => i + 1);
  const minority = ids.slice(1, Math.ceil(servers / 2));
  cluster.partition([minority, ids.filter((id) => !minority.includes(id))]);
  const state = stateOf(cluster, [], { style: RING_STYLES.full, isFreePlay: true });
  for (const size of [
    { width: 374, height: 400 },
    { width: 743, height: 448 },
  ]) {
    const geometry = layOutRoundRing(planOf(state, size, [], [], 0));
    const scene = buildScene(state, { geometry, t: en, measure, controls: [], heal: null });
    const terms = scene.servers.flatMap(({ tags }) => tags.flatMap(({ key }) => scene.placement.get(key)?.spot ?? []));
    expect(terms).toHaveLength(servers);
    expect(terms.filter((box) => touches(geometry.walls, box, 4))).toEqual([]);
  }
});

test('a narrow Sandbox has cards for the two latest clients, and counts the others', async () => {
  using cluster = await Cluster.create({ servers: 5, seed: 3 });
  cluster.runUntil({ type: 'leader' });
  cluster.advance(100);
  for (const name of 'abcd') cluster.client(name).put('order:1042', name);
  const state = stateOf(cluster, [], { style: RING_STYLES.full, isFreePlay: true });
  const geometry = layOutRoundRing(planOf(state, { width: 374, height: 240 }, [], [], 0));
  const scene = buildScene(state, { geometry, t: en, measure, controls: [], heal: null });
  expect(scene.clients.map(({ key }) => key.split(' ')[1])).toEqual(['c', 'd']);
  expect(countedIn(scene)).toBe(2);
});

test('if cards fill the stage, the last one makes room for the count, and is counted too', async () => {
  using cluster = await Cluster.create({ servers: 5, seed: 3 });
  const scene = sceneIn(stateOf(cluster, []), [374, 200]);
  const { width, height } = scene.context.geometry;
  const card = (key: string, y: number) => {
    const label = { key, importance: IMPORTANCE.client, spots: () => [] };
    return [key, { label, index: 0, spot: [{ x: width / 2, y, width, height: height / 2 }] }] as const;
  };
  const full = new Map([card('a', height / 4), card('b', (3 * height) / 4)]);
  const placement = addClientCount(full as unknown as Placement, 2, [], scene.context);
  expect(['a', 'b'].filter((key) => placement.get(key))).toEqual(['a']);
  expect(countedIn({ ...scene, placement })).toBe(3);
});

test('only a post seats the servers by the sides of a partition', async () => {
  using cluster = await Cluster.create({ servers: 5, seed: 1 });
  const placesIn = (style: SceneState['style']) =>
    layOutInPost(planOf(stateOf(cluster, [], { style }), { width: 600, height: 300 }, [], [], 0)).places;
  const whole = placesIn(RING_STYLES.lesson);
  cluster.act({
    type: 'partition',
    groups: [
      [1, 3],
      [2, 4, 5],
    ],
  });
  expect(placesIn(RING_STYLES.lesson)).toEqual(whole);
  expect(placesIn(RING_STYLES.full)).toEqual(whole);
  expect(placesIn(RING_STYLES.post)).not.toEqual(whole);
});

test.each([
  ['first-election', 3],
  ['split-vote', 2],
])('in %s, no message covers a vote that step %i speaks of', async (scenario, number) => {
  using run = await openCluster({ scenario });
  const moment = lessonFor(run)?.story.moments[number - 1];
  if (!moment) throw new Error('the lesson has no such step');
  moveTo(pacedRun(run), moment);
  for (const height of [260, 300, 340]) {
    const { servers, placement, flights } = sceneIn(stateOf(run, moment.highlight ?? []), [800, height]);
    const votes = servers.flatMap(({ details }) => details.filter(({ kind }) => kind?.includes('revealed')));
    const boxes = votes.flatMap(({ key }) => placement.get(key)?.spot ?? []);
    expect(votes.length).toBeGreaterThanOrEqual(servers.length);
    expect(votes.filter(({ key }) => !placement.get(key))).toEqual([]);
    expect(boxes.filter((box) => flights.some((flight) => overlap(box, flight)))).toEqual([]);
  }
});

test.for([150, 180, 220, 300])(
  'in a view that is %i px high, a route is nearest to its own message',
  async (height) => {
    using cluster = await Cluster.create({ servers: 4, seed: 1 });
    cluster.act({ type: 'timeout', server: 1 });
    cluster.advance(5);
    const { flights, placement } = sceneIn(stateOf(cluster, [], { isOffered: () => true }), [366, height]);
    const routes = flights.flatMap(
      (own) => placement.get(`name ${own.message.id}`)?.spot.map((box) => ({ own, box })) ?? [],
    );
    expect(routes.length).toBeGreaterThan(0);
    for (const { own, box } of routes)
      expect(distanceTo(box, own)).toBe(Math.min(...flights.map((flight) => distanceTo(box, flight))));
  },
);
