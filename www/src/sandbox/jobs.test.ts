// Chaos and explorer without a page: forms, refusals in words, results, cancelling.

import { afterEach, expect, test } from 'vitest';
import type { Failure, RuleName } from '../analysis/index.js';
import { Cluster, RaftError } from '../engine.js';
import { loadStrings, withPanelWords } from '../i18n/index.js';
import type { Notes } from '../store/panel-state.js';
import { Pace } from '../util/pace.js';
import { ChaosJob, configOf as sweepOf } from './lab/chaos/chaos-job.js';
import { ExplorerJob, configOf as searchOf } from './lab/explorer/explorer-job.js';
import { refusalOf } from './lab/shared/refusal.js';

const zh = await withPanelWords(await loadStrings('zh'));

const RULES: RuleName[] = ['majority', 'persistVote', 'preVote', 'randomisedTimeout'];

const labs: (ChaosJob | ExplorerJob)[] = [];
afterEach(() => {
  for (const lab of labs.splice(0)) lab.dispose();
});

/** The state of a job, as it comes back from the browser's storage. */
const kept = (lab: ChaosJob | ExplorerJob): Notes => JSON.parse(JSON.stringify(lab.notes()));

/** A job whose updates are recorded, and a way to wait until it is idle. */
function chaos() {
  const lab = new ChaosJob();
  labs.push(lab);
  const news: string[] = [];
  lab.hooks = { onChange: () => {}, onNews: ({ kind }) => kind !== 'progress' && news.push(kind) };
  const state = () => lab.state(RULES, ['majority']);
  const idle = () => expect.poll(() => state().busy || state().shrinking !== null).toBe(false);
  return {
    lab,
    news,
    state,
    idle,
    do: (command: Parameters<ChaosJob['handle']>[0]) => lab.handle(command, ['majority']),
  };
}

function explorer() {
  const lab = new ExplorerJob();
  labs.push(lab);
  const news: string[] = [];
  lab.hooks = { onChange: () => {}, onNews: ({ kind }) => kind !== 'progress' && news.push(kind) };
  const state = () => lab.state(RULES, ['majority']);
  const idle = () => expect.poll(() => state().busy).toBe(false);
  const set = (form: Partial<ReturnType<typeof state>['form']>) => lab.handle({ do: 'form', form }, []);
  return { lab, news, state, idle, set, start: () => lab.handle({ do: 'start' }, ['majority']) };
}

test('a sweep runs without the rules that are off in the run, and its failures can be shrunk to scenarios', async () => {
  const it = chaos();
  expect(it.state().form.without).toEqual(['majority']);
  it.do({ do: 'form', form: { count: '4' } });
  it.do({ do: 'start' });
  await it.idle();
  const { sweep } = it.state();
  expect(sweep).toMatchObject({ status: 'ended', done: 4, total: 4, without: ['majority'] });
  expect(sweep?.failures.length).toBe(sweep?.failed);
  expect(Object.values(sweep?.faults ?? {}).reduce((a, b) => a + b, 0)).toBeGreaterThan(0);
  const [first] = sweep?.failures ?? [];
  if (!first) throw new Error('without majorities something must break');
  it.do({ do: 'shrink', trial: first });
  await it.idle();
  const { chosen, shrunk } = it.state();
  expect(chosen).toBe(first);
  const [small] = [...shrunk.values()];
  expect(small?.actions).toBeLessThanOrEqual(small?.actionsBefore ?? 0);
  const cluster = await Cluster.fromScenario(small?.scenario ?? '');
  cluster.runScript();
  expect(cluster.violations().map(({ invariant }) => invariant)).toContain(first.property);
  expect(it.news).toEqual(['started', 'failure', 'ended', 'shrunk']);
  // The next one goes by the rules of the run that is shown then.
  expect(it.lab.state(RULES, []).form.without).toEqual([]);
});

test('an invalid value is reported at its field, nothing starts, and earlier results stay', async () => {
  const it = chaos();
  it.do({ do: 'form', form: { count: '1', without: ['majority'] } });
  it.do({ do: 'start' });
  await it.idle();
  const before = it.state().sweep;
  for (const [form, field, own] of [
    [{ first: 'x' }, 'first', 'wholeNumber'],
    [{ first: '0', count: '' }, 'count', 'wholeNumber'],
    [{ count: '0' }, 'count', 'oneAtLeast'],
  ] as const) {
    it.do({ do: 'form', form });
    it.do({ do: 'start' });
    await it.idle();
    expect(it.state()).toMatchObject({ refusal: { field, message: { own } }, problem: null });
    expect(it.state().sweep).toBe(before);
  }
  it.do({ do: 'form', form: { count: '1000000000' } });
  it.do({ do: 'start' });
  await it.idle();
  expect(it.state().refusal).toEqual({
    field: 'count',
    message: expect.objectContaining({ message: 'one sweep has at most 100000000 trials; divide it into more shards' }),
  });
  expect(it.state().sweep).toBe(before);
  expect(it.news.filter((kind) => kind === 'started')).toHaveLength(1);
});

test('a sweep that is cancelled keeps what it has found', async () => {
  const it = chaos();
  it.do({ do: 'form', form: { count: '1000000' } });
  it.do({ do: 'start' });
  await expect.poll(() => it.state().sweep?.failed ?? 0).toBeGreaterThan(0);
  it.do({ do: 'cancel' });
  await it.idle();
  expect(it.state()).toMatchObject({ sweep: { status: 'cancelled', total: 1_000_000 }, problem: null, refusal: null });
  expect(it.state().sweep?.failures.length).toBeGreaterThan(0);
});

test('a search without majorities finds two leaders, and one with them ends', async () => {
  const it = explorer();
  expect(it.state().form.without).toEqual(['majority', 'preVote', 'checkQuorum', 'voteStickiness']);
  expect(it.state().rules).not.toContain('randomisedTimeout');
  const bounds = { ...it.state().form.bounds, proposals: '0', terms: '1' };
  it.set({ servers: '4', promise: 'I1', bounds });
  it.start();
  await it.idle();
  expect(it.state().search).toMatchObject({
    status: 'ended',
    result: { verdict: 'violated', counterexample: { steps: 6 } },
  });
  it.set({ without: ['preVote', 'checkQuorum', 'voteStickiness'] });
  it.start();
  await it.idle();
  expect(it.state().search?.result).toMatchObject({ verdict: 'exhausted', states: 1_659, counterexample: null });
  expect(it.news).toEqual(['started', 'ended', 'started', 'ended']);
});

test('each number that a search refuses is named at its field, and the reason has words in Chinese', async () => {
  const it = explorer();
  const { bounds } = it.state().form;
  for (const [form, field] of [
    [{ servers: '9' }, 'servers'],
    [{ servers: '3', bounds: { ...bounds, timeouts: '99' } }, 'timeouts'],
    [{ bounds: { ...bounds, terms: '300' } }, 'terms'],
    [{ bounds: { ...bounds, states: '60000000' } }, 'states'],
    [{ bounds: { ...bounds, states: '0' } }, 'states'],
  ] as const) {
    it.set(form);
    it.start();
    await it.idle();
    const { refusal } = it.state();
    expect(refusal?.field, JSON.stringify(form)).toBe(field);
    const failure = refusal?.message as Failure;
    expect(failure.message).not.toMatch(/bounds|config|options|servers:/);
    expect(zh.error(failure)).not.toMatch(/[a-z]/);
  }
  it.set({ bounds: { ...bounds, depth: 'far' } });
  it.start();
  expect(it.state().refusal).toEqual({ field: 'depth', message: { own: 'wholeNumber' } });
  it.set({ bounds: { ...bounds, states: '' } });
  it.start();
  expect(it.state().refusal?.field).toBe('states');
  expect(it.state().search).toBeNull();
});

test('a restored job keeps its results, and work that was in progress is cancelled', async () => {
  const it = chaos();
  it.do({ do: 'form', form: { count: '4' } });
  it.do({ do: 'start' });
  await it.idle();
  const [first] = it.state().sweep?.failures ?? [];
  if (!first) throw new Error('without majorities something must break');
  it.do({ do: 'shrink', trial: first });
  await it.idle();
  const other = chaos();
  other.lab.resume(kept(it.lab));
  expect(other.state()).toEqual(it.state());
  it.do({ do: 'form', form: { count: '1000000' } });
  it.do({ do: 'start' });
  await expect.poll(() => it.state().sweep?.total).toBe(1_000_000);
  other.lab.resume(kept(it.lab));
  expect(other.state()).toMatchObject({ busy: false, sweep: { status: 'cancelled', done: it.state().sweep?.done } });
});

test('a restored search keeps its counterexample', async () => {
  const it = explorer();
  it.set({ servers: '4', promise: 'I1', bounds: { ...it.state().form.bounds, proposals: '0', terms: '1' } });
  it.start();
  await it.idle();
  const other = explorer();
  other.lab.resume(kept(it.lab));
  expect(other.state()).toEqual(it.state());
  expect(other.state().search?.result?.counterexample?.steps).toBe(6);
});

test('a job refuses damaged stored state, and nothing changes', () => {
  for (const { lab, state } of [chaos(), explorer()]) {
    const before = state();
    const { always } = kept(lab) as { always: object };
    const unsound = { status: 'ended', failures: [{}], progress: { perDepth: [null] }, result: null };
    for (const damage of [{ form: null }, { without: ['no such rule'] }, { sweep: unsound, search: unsound }])
      expect(() => lab.resume({ always: { ...always, ...damage } })).toThrow(RaftError);
    expect(() => lab.resume({})).toThrow(RaftError);
    expect(state()).toEqual(before);
  }
});

test('requests to the workshop have the values of the forms', () => {
  const form = { style: 'all', first: '10', count: '5', faultRates: { crash: 0 }, guided: true } as const;
  const { style, faultRates, guided } = form;
  expect(sweepOf(form, ['majority'])).toEqual({
    seeds: [10, 15],
    style,
    without: ['majority'],
    faultRates,
    guided,
    diagnose: true,
  });
  const { form: search } = new ExplorerJob().state(RULES, []);
  const bounds = { ...search.bounds, changes: '1', depth: '12' };
  expect(searchOf({ ...search, spares: '1', begin: 'led', bounds, without: ['majority', 'preVote'] })).toMatchObject({
    servers: 3,
    spares: 1,
    rules: { majority: false, checkQuorum: true, voteStickiness: true },
    bounds: { changes: 1, depth: 12, states: 1_000_000 },
    start: [{ type: 'timeout', server: 1 }, { settle: true }],
  });
});

test('a failure is shrunk with the fault rates of its sweep, even if the form changes afterwards', async () => {
  const it = chaos();
  it.do({ do: 'form', form: { count: '8', faultRates: { crash: 0, partition: 300 } } });
  it.do({ do: 'start' });
  await it.idle();
  it.do({ do: 'form', form: { faultRates: {} } });
  const { sweep } = it.state();
  expect(sweep?.faultRates).toEqual({ crash: 0, partition: 300 });
  expect(sweep?.faults.crash).toBeUndefined();
  const [first] = sweep?.failures ?? [];
  if (!first) throw new Error('without majorities something must break');
  expect(first.dials).toEqual({ crash: 0, partition: 300 });
  it.do({ do: 'shrink', trial: first });
  await it.idle();
  const [small] = [...it.state().shrunk.values()];
  expect(small?.property).toBe(first.property);
  expect(JSON.stringify(small?.scenario)).not.toContain('"crash"');
});

test('a session stores the fault rates under the key `dials`', () => {
  const form = { style: 'calm', first: '0', count: '8', dials: { crash: 60 }, guided: false };
  const always = { form, without: null, sweep: null, chosen: null, shrunk: [] };
  const job = new ChaosJob();
  job.resume({ always });
  expect(job.state(RULES, []).form.faultRates).toEqual({ crash: 60 });
  expect(job.notes()).toEqual({ always });
});

test('fault rates out of range are refused at their field', async () => {
  const it = chaos();
  it.do({ do: 'form', form: { faultRates: { crash: 6_001 } } });
  it.do({ do: 'start' });
  await it.idle();
  expect(it.state().refusal).toMatchObject({ field: 'faultRates' });
  expect(it.state().sweep).toBeNull();
});

test('a bug or a failed download is no mistake of the user', () => {
  const at = () => 'count';
  expect(refusalOf(new RaftError('panic', 'seeds: no', { path: 'seeds' }), at)).toBeNull();
  expect(refusalOf(new TypeError('no'), at)).toBeNull();
  expect(refusalOf(new RaftError('outOfRange', 'seeds: too many', { path: 'seeds' }), at)).toEqual({
    field: 'count',
    message: expect.objectContaining({ message: 'too many' }),
  });
});

test('the speed is reported once it can be measured', () => {
  const pace = new Pace();
  expect(pace.read(10, 1_000)).toBeNull();
  expect(pace.read(12, 1_010)).toBeNull();
  expect(pace.read(30, 2_000)).toBe(20);
});
