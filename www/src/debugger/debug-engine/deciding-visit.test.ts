// Where V8's debugger is after the pause of "Debug this" and one Step out.
// @module-tag basic

import nodeConsole from 'node:console';
import { readFileSync } from 'node:fs';
import { type Debugger, Session } from 'node:inspector';
import { SourceMap, type SourceMapping } from 'node:module';
import { expect, onTestFinished, test, vi } from 'vitest';
import { scanFolder } from '../../../testing/scan.js';
import { sampledInCi, sized } from '../../../testing/sized.js';
import type { SourceAnchor } from '../../analysis/algorithm/anchors.js';
import { eventOfRule, explainEvent, explainStep } from '../../analysis/algorithm/explain.js';
import { sourceOf } from '../../analysis/algorithm/source.js';
import { attach } from '../../devtools.js';
import { Cluster, type EventView } from '../../engine.js';
import { prepareDebugThis } from './debug-this.js';
import { stepInto } from './step-into.js';

const tags = ['full'];
const SCENARIOS = new URL('../../../../scenarios/', import.meta.url);
/** The code before the `nop` at which the debugger stops: `global.get`, `if` and `call`. */
const STOP_BYTES = 6;

interface Stop {
  file: string;
  line: number;
  /** No instruction of the line comes before the stop in its function. */
  isLineStart: boolean;
  value: unknown;
}

function silenceConsole() {
  // Vitest's console lacks `createTask`, by which V8 is recognised.
  vi.stubGlobal('console', nodeConsole);
  onTestFinished(() => void vi.unstubAllGlobals());
  const info = vi.spyOn(console, 'info').mockImplementation(() => {});
  onTestFinished(() => info.mockRestore());
  return info;
}

/** Returns a function that steps out of each pause of `start`, and evaluates an expression where that leads. */
function attachDebugger() {
  silenceConsole();
  const map = new SourceMap(
    JSON.parse(readFileSync(new URL('../../generated/raft_debug_bg.wasm.map', import.meta.url), 'utf8')),
  );
  const entryAt = (offset: number) => map.findEntry(0, offset) as SourceMapping;
  const session = new Session();
  session.connect();
  onTestFinished(() => session.disconnect());
  session.post('Debugger.enable');
  return async (start: () => Promise<unknown>, expression = 'null'): Promise<Stop[]> => {
    const stops: Stop[] = [];
    session.removeAllListeners();
    session.on(
      'Debugger.paused',
      ({
        params: {
          callFrames: [top],
        },
      }) => {
        if (!top || top.functionName === 'pauseAtLine') return session.post('Debugger.stepOut');
        const offset = top.location.columnNumber ?? 0;
        const { originalSource: file, originalLine, generatedColumn } = entryAt(offset);
        let isLineStart = offset === generatedColumn + STOP_BYTES;
        // Before each function, the map has a range without source.
        for (
          let it = entryAt(generatedColumn - 1);
          file && it.originalSource === file;
          it = entryAt(it.generatedColumn - 1)
        )
          isLineStart &&= it.originalLine !== originalLine;
        const request = { callFrameId: top.callFrameId, expression, returnByValue: true };
        session.post('Debugger.evaluateOnCallFrame', request, (_, reply) => {
          const { result } = reply as Debugger.EvaluateOnCallFrameReturnType;
          stops.push({ file, line: originalLine + 1, isLineStart, value: result.value });
        });
        session.post('Debugger.resume');
      },
    );
    await start();
    return stops;
  };
}

const stopAt = (place: SourceAnchor, value: unknown = null): Stop[] => [
  { ...sourceOf(place), isLineStart: true, value },
];
const eventsOf = (cluster: Cluster): EventView[] => cluster.events({ limit: 100_000 }).filter(({ step }) => step > 0);

async function* builtInRuns(): AsyncGenerator<[string, Cluster]> {
  const files = scanFolder(SCENARIOS, /\.json$/);
  for (const file of sampledInCi(files, { stride: 6 })) {
    const text = readFileSync(new URL(file, SCENARIOS), 'utf8');
    if (JSON.parse(text).cluster.design) continue;
    using whole = await Cluster.fromScenario(text);
    for (const { name, scenario } of whole.runs().filter((run) => !run.scenario.cluster.design)) {
      using cluster = await Cluster.fromScenario(scenario);
      cluster.runScript({ maxSteps: 1_500 });
      yield [`${file} ${name}`, cluster];
    }
  }
}

test('every anchor that a built-in scenario reaches has one stop, before its line runs', { tags }, async () => {
  const stopsOf = attachDebugger();
  const checked = new Set<string>();
  for await (const [name, cluster] of builtInRuns()) {
    const last = cluster.frame().header.step;
    for (let step = 1; step <= last; step++) {
      cluster.seek(step);
      const explanation = explainStep(cluster);
      for (const rule of explanation.applied) {
        const { place } = rule;
        const key = `${place} after a ${explanation.input.type}`;
        if (!place || checked.has(key)) continue;
        checked.add(key);
        const hashes = [cluster.stateHash(), cluster.traceHash()];
        const stops = await stopsOf(async () => {
          const { stateHash } = await stepInto(cluster, eventOfRule(explanation, rule) ?? -1, { at: 'line', place });
          expect(stateHash).toBe(hashes[0]);
        });
        expect.soft(stops, `${key}, in step ${step} of ${name}`).toEqual(stopAt(place));
        expect([cluster.stateHash(), cluster.traceHash()]).toEqual(hashes);
      }
    }
  }
  expect(checked.size).toBeGreaterThan(sized({ ci: 60, full: 100 }));
});

/** An expression of Rust variables, and its value directly before the line makes the event. */
function witnessOf({ kind, data }: EventView): [string, unknown] | undefined {
  if (kind === 'voteCounted') return ['[voter, votes.some(([id]) => id === voter)]', [data.voter, false]];
  if (kind === 'commitAdvanced') return ['self.commit_index', data.from];
  if (kind === 'entriesAppended') return ['self.log.entries.length', data.first - 1];
  if (kind === 'applied') return ['[index, self.applying]', [data.index, data.index - 1]];
  if (kind === 'sent' && data.entries > 0) return ['[peer.id, first]', [data.to, data.index + 1]];
  return undefined;
}

test('a line that runs several times in a step stops at the visit that made the event', { tags }, async () => {
  const stopsOf = attachDebugger();
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  cluster.runUntil({ type: 'committed', index: 1 });
  const raft = attach(cluster);
  const leader = raft.last('becomeLeader')?.server ?? 0;
  const follower = (leader % 3) + 1;
  // The paused follower later applies both entries in one step.
  cluster.act({ type: 'pause', server: follower });
  for (const command of ['x=1', 'x=2']) cluster.propose(leader, command);
  cluster.advance(60);
  cluster.act({ type: 'resume', server: follower });
  cluster.advance(100);
  const events = eventsOf(cluster);
  const repeated = new Set<string>();
  for (const event of events) {
    const witness = witnessOf(event);
    if (!witness) continue;
    if (events.some((it) => it.id < event.id && it.step === event.step && it.kind === event.kind))
      repeated.add(event.kind);
    const stops = await stopsOf(() => raft.stepInto(event, { at: 'line' }), witness[0]);
    expect.soft(stops, event.text).toEqual([{ ...raft.source(event), isLineStart: true, value: witness[1] }]);
  }
  expect([...repeated]).toEqual(expect.arrayContaining(['sent', 'voteCounted']));
});

test('a refused vote has one stop, whether it is given by its event, its message or its step', { tags }, async () => {
  const stopsOf = attachDebugger();
  using cluster = await Cluster.fromScenario(readFileSync(new URL('figure-8.json', SCENARIOS), 'utf8'));
  cluster.runScript();
  const denied = eventsOf(cluster).find(({ kind }) => kind === 'voteDenied') as EventView;
  const delivered = explainEvent(cluster, denied).event as EventView;
  for (const target of [{ event: denied.id }, { event: delivered.id }, { step: denied.step }]) {
    const stops = await stopsOf(
      async () => (await prepareDebugThis(cluster, target))?.run(),
      '[earlier_vote, voted_for]',
    );
    expect(stops).toEqual(stopAt('voteOnce', [5, null]));
  }
  expect(await prepareDebugThis(cluster, { step: 0 })).toBeNull();
});

test('an event without a line, and Firefox, pause before the handler; a wrong option is refused', async () => {
  const info = silenceConsole();
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  cluster.runUntil({ type: 'leader' });
  const raft = attach(cluster);
  raft.crash(1);
  await raft.stepInto(raft.last('crashed')?.id ?? -1, { at: 'line' });
  expect(info.mock.lastCall?.[1]).toContain('No node gets any input');

  const vote = raft.last('voteGranted')?.id ?? -1;
  vi.stubGlobal('navigator', { userAgent: 'Firefox/140.0' });
  await raft.stepInto(vote, { at: 'line' });
  expect(info.mock.lastCall?.[1]).toContain('Firefox steps by instruction');
  await expect(raft.stepInto(vote, { at: 'rule' as 'line' })).rejects.toMatchObject({ code: 'invalidArgument' });
});
