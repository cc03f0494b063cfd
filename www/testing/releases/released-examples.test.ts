// The programs and documents in the docs of each release do what those docs say. Pages are in e2e/releases/released-pages.spec.ts.

import { describe, expect, test } from 'vitest';
import { Cluster } from '../../src/engine.js';
import { Workshop } from '../../src/workshop.js';
import { distinctCases } from '../distinct.js';
import { example, RELEASES, type Release, runProgram } from '../examples.js';

const STALE_READ = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :write, :value 2}
{:process 1, :type :ok, :f :write, :value 2}
{:process 2, :type :invoke, :f :read, :value nil}
{:process 2, :type :ok, :f :read, :value 1}`;

/** Runs an example, and returns the value that an expression has at its end, before it disposes of its cluster. */
function resultOf(code: string, expression: string, scope = {}) {
  return runProgram(`${code.replace(/^cluster\.dispose\(\);$/m, '')}\nreturn ${expression};`, scope);
}

async function clusterWithWrite() {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  cluster.runUntil({ type: 'leader' });
  cluster.client('a').put('x', '1');
  cluster.advance(200);
  return cluster;
}

describe.each<Release>(['172bb09', '4b4f5f8'])('%s', (release) => {
  test('the README crashes a leader, gets another and goes back to the start', async () => {
    const [cluster, crashed] = (await resultOf(example(release, 'README.md', 2), '[cluster, leader.id]')) as [
      Cluster,
      number,
    ];
    const { step, headStep } = cluster.view();
    expect(step).toBe(0);
    cluster.seek(headStep);
    const leaders = cluster.view().servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
    expect(leaders).toHaveLength(1);
    expect(leaders[0]?.id).not.toBe(crashed);
    cluster.dispose();
  });

  test("the explorer's configuration finds the violation that it names", async () => {
    const { counterexample } = await Workshop.shared().explore(example(release, 'docs/explorer.md', 1));
    expect(counterexample?.scenario.breaks).toBe('I4');
  });

  test('the history in JSON lines is linearizable', async () => {
    const { levels } = await Workshop.shared().check(example(release, 'docs/formats.md', 2));
    expect(levels[0]).toMatchObject({ level: 'linearizable', verdict: 'holds' });
  });
});

describe('172bb09', () => {
  test("the README's counterexample breaks Raft when it is played", async () => {
    const again = (await resultOf(example('172bb09', 'README.md', 3), 'again', { Cluster })) as Cluster;
    again.runScript();
    expect(again.violations()).not.toEqual([]);
    again.dispose();
  });

  test('every call of the workshop gives its result', async () => {
    const cluster = await clusterWithWrite();
    // Fewer seeds, and a smaller search.
    const code = example('172bb09', 'docs/workshop.md', 1)
      .replace('[0, 1000]', '[0, 5]')
      .replace('bounds: { crashes: 1 } }', '$&, { maxStates: 2000 }');
    const scope = { text: STALE_READ, cluster, json: JSON.stringify(cluster.scenario()) };
    const expression = '{ report, replayed: await workshop.replay(trace), sweep, small, search }';
    const result = (await resultOf(code, expression, scope)) as Record<string, object>;
    expect(result).toMatchObject({
      report: {
        levels: expect.arrayContaining([expect.objectContaining({ level: 'linearizable', verdict: 'violated' })]),
      },
      replayed: { steps: cluster.view().step, divergence: null },
      sweep: { failures: expect.arrayContaining([expect.objectContaining({ seed: expect.any(Number) })]) },
      small: { scenario: { cluster: { rules: { majority: false } } } },
      search: { states: expect.any(Number) },
    });
    const trace = await runProgram(`return ${example('172bb09', 'docs/formats.md', 1)}`, { cluster });
    expect(JSON.parse(trace as string).end.traceHash).toBe(cluster.traceHash());
    cluster.dispose();
  });
});

describe('4b4f5f8', () => {
  test.each([
    ['docs/engine.md', [1]],
    ['docs/engine.md', [2]],
    ['docs/engine.md', [3]],
    ['docs/engine.md', [4]],
    ['docs/formats.md', [1]],
    ['docs/logs.md', [1]],
    ['docs/node.md', [1, 2, 3, 4, 5, 6, 7]],
    ['docs/workshop.md', [1, 2, 3]],
  ])('the assertions of %s %j hold', async (file, numbers) => {
    const code = example('4b4f5f8', file, ...numbers);
    expect(code).toMatch(/\bassert\./);
    await expect(runProgram(code)).resolves.toBeUndefined();
  });

  test('the package elects a leader in Node', async () => {
    const logged: unknown[] = [];
    await runProgram(example('4b4f5f8', 'docs/package.md', 3), {
      console: { log: (value: unknown) => logged.push(value) },
    });
    expect(logged).toEqual([true]);
  });

  test('the console API lists the servers of a headless cluster', async () => {
    const servers = await resultOf(example('4b4f5f8', 'docs/devtools.md', 6), 'Object.values(raft.servers())');
    expect((servers as { role: string }[]).map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
  });

  test.each([
    ['docs/authoring.md', 1, ['held']],
    ['docs/formats.md', 3, []],
  ])('the scenario of %s crashes its leader', async (file, number, expectations) => {
    const cluster = await Cluster.fromScenario(example('4b4f5f8', file, number));
    expect(cluster.runScript()).toBe(true);
    expect(cluster.inspect(1).status).toBe('crashed');
    expect(cluster.expectations().map(({ result }) => result)).toEqual(expectations);
    cluster.dispose();
  });
});

const programsOf = (release: Release) =>
  (
    [
      ['docs/engine.md', [1]],
      ['docs/engine.md', [2]],
      ['docs/engine.md', [3]],
      ['docs/engine.md', [4]],
      ...(RELEASES.slice(6).includes(release) ? ([['docs/engine.md', [5]]] as const) : []),
      ...(RELEASES.slice(16).includes(release) ? ([['docs/engine.md', [6]]] as const) : []),
      ['docs/formats.md', [1]],
      ['docs/logs.md', [1]],
      ['docs/node.md', [1, 2, 3, 4, 5, 6, 7]],
      ['docs/workshop.md', [1, 2, 3]],
    ] as const
  ).map(([file, numbers]) => ({ file, numbers, code: example(release, file, ...numbers) }));

test.for(distinctCases(RELEASES.slice(3), programsOf))(
  'the assertions of $file $numbers of $release hold',
  { tags: 'full' },
  async ({ code }) => {
    expect(code).toMatch(/\bassert\./);
    await expect(runProgram(code)).resolves.toBeUndefined();
  },
);
