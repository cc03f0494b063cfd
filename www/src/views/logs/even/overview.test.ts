// The cells and the bands claim only what the engine's logs and events show.

import assert from 'node:assert/strict';
import { expect, test, vi } from 'vitest';
import { Random } from '../../../../../course/challenges/exercises/random.js';
import { randomSandboxAction } from '../../../../testing/random-actions.js';
import { keyOf, RunTruth } from '../../../../testing/run-truth.js';
import { sized } from '../../../../testing/sized.js';
import { newestServer } from '../../../analysis/cluster/newest.js';
import { type Action, Cluster, type FrameServer, RaftError, type RuleName } from '../../../engine.js';
import { en as t } from '../../../i18n/en/index.js';
import { NO_HIGHLIGHT } from '../../../scenario/presentation/highlight.js';
import { cellsOf, type LogRow } from '../../../scenario/presentation/log-cells.js';
import { withDiscarded } from '../../shared/logs/kept-entries.js';
import { LogHistory } from '../../shared/logs/log-history.js';
import { readLogs } from '../../shared/logs/read.js';
import { evenWindow, extentOf, lastFirst, lastOf, type Span } from '../axis.js';
import { firstConflicts, hasLogMatching } from '../log-conflicts.js';
import { describeBand } from './band.js';
import { bandOf, type OverviewSource, type Part, scaleOf } from './overview.js';

const MOVES = 30;
const STEPS_PER_MOVE = 120;
const STEPS_PER_CHECK = 15;
const COLUMNS = 5;
const BAND_PX = 53;

function sourceOf(run: Cluster, history = new LogHistory(run)): OverviewSource {
  history.update();
  const reference = newestServer(run.frame().servers) as FrameServer;
  const conflicts = firstConflicts(run, reference, history);
  const source = { run, t, history, reference, conflicts, highlight: NO_HIGHLIGHT, given: undefined };
  return { run, read: (span) => readLogs(source, span) };
}

const indexesOf = ({ first, count }: Span): number[] => Array.from({ length: count }, (_, i) => first + i);

/** Checks a window at a random place. `seen` collects the looks that were checked. */
function check(run: Cluster, source: OverviewSource, truth: RunTruth, random: Random, seen: Set<string>): void {
  const extent = extentOf(withDiscarded(run.frame()));
  const axis = { first: extent.first, last: extent.last - 1, visible: COLUMNS };
  const window = evenWindow(
    axis,
    random.pick(indexesOf({ first: axis.first, count: lastFirst(axis) - axis.first + 1 })),
  );
  const { rows, reference } = source.read(window);
  const sides = [
    { first: axis.first, count: window.first - axis.first },
    { first: lastOf(window) + 1, count: axis.last - lastOf(window) },
  ].filter(({ count }) => count > 0);
  assert.equal(window.count + sides.length, COLUMNS);

  for (const row of rows) {
    const log = run.log(row.id);
    const entryAt = (index: number) => log.entries.find((entry) => entry.index === index);
    const kindAt = (index: number) =>
      entryAt(index) ? 'entries' : index <= log.lastIncludedIndex ? 'snapshot' : 'missing';
    for (const cell of cellsOf(row, reference, window)) {
      const kind = { entry: 'entries', snapshot: 'snapshot', empty: 'missing' }[cell.kind];
      assert.deepEqual([kindAt(cell.first), kindAt(cell.last)], [kind, kind]);
      const entry = entryAt(cell.first);
      if (cell.kind !== 'entry' || !entry) continue;
      assert.equal(cell.entry.term, entry.term);
      if (entry.kind === 'command') assert.equal(row.labels.get(cell.first)?.[0], entry.text);
      if (hasLogMatching(run)) assert.equal(cell.committed, truth.isCommittedAt(entry), `cell ${keyOf(entry)}`);
    }
    for (const span of sides) {
      const parts = bandOf(source, row, span);
      assert.deepEqual(parts.flatMap(indexesOf), indexesOf(span));
      const cells = cellsOf(...rowAndReference(source, row, span), span);
      for (const part of parts)
        for (const index of indexesOf(part)) {
          const place = `S${row.id} at ${index}, step ${run.frame().header.step}`;
          const entry = entryAt(index);
          assert.equal(part.kind, kindAt(index), place);
          seen.add(part.kind);
          if (part.kind !== 'entries' || !entry) continue;
          assert.ok(part.firstTerm <= entry.term && entry.term <= part.lastTerm, place);
          const isCommitted = truth.isCommittedAt(entry) || index <= row.commitIndex;
          assert.ok(isCommitted || !part.isCommitted, place);
          seen.add(part.isConflict ? 'conflict' : part.isCommitted ? 'committed' : 'pending');
          if (!hasLogMatching(run)) continue;
          assert.equal(part.isCommitted, isCommitted, place);
          const cell = cells.find(({ first }) => first === index);
          assert.equal(part.isConflict, cell?.kind === 'entry' && cell.conflict !== null, place);
        }
    }
  }
}

function rowAndReference({ read }: OverviewSource, { id }: LogRow, span: Span): [LogRow, LogRow] {
  const { rows, reference } = read(span);
  return [rows.find((row) => row.id === id) as LogRow, reference];
}

/** Any action of the Sandbox, or writes to every leader. Isolating the newest one first makes the logs conflict. */
function randomMove(run: Cluster, { views }: RunTruth, random: Random): Action[] {
  const leaders = views.filter(({ role }) => role === 'leader').map(({ id }) => id);
  const writes = [...leaders, ...leaders].map(
    (server, i): Action => ({ type: 'propose', server, command: `x=${run.frame().header.step + i}` }),
  );
  const newest = newestServer(run.frame().servers)?.id ?? 1;
  const others = views.map(({ id }) => id).filter((id) => id !== newest);
  return random.pick<Action[]>([
    [randomSandboxAction(run, random)],
    [randomSandboxAction(run, random)],
    writes,
    [{ type: 'partition', groups: [[newest], others] }, ...writes],
    [{ type: 'heal' }, ...writes],
    [{ type: 'snapshot', server: random.pick(others) }],
  ]);
}

async function playAndCheck(seed: number, off: RuleName | undefined, seen: Set<string>): Promise<void> {
  const run = await Cluster.create({ servers: 5, spares: 1, seed });
  if (off) run.setRule(off, false);
  const [truth, history, random] = [new RunTruth(run), new LogHistory(run), new Random(seed)];
  for (let move = 0; move < MOVES; move++) {
    for (const action of randomMove(run, truth, random)) {
      try {
        run.act(action);
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
      }
      truth.update();
    }
    for (let step = 0; step < STEPS_PER_MOVE; step++) {
      run.step();
      truth.update();
      if (step % STEPS_PER_CHECK === 0) check(run, sourceOf(run, history), truth, random, seen);
    }
  }
}

test.each([undefined, 'electionRestriction', 'majority'] as const)(
  'in random runs (rule off: %s), each cell and each band agrees with the logs',
  { tags: 'full' },
  async (off) => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= sized({ ci: 2, full: 8 }); seed++) await playAndCheck(seed, off, seen);
    expect([...seen].sort()).toEqual(['committed', 'conflict', 'entries', 'missing', 'pending', 'snapshot']);
  },
);

test('a long log is not read, and its band says what it shows', async () => {
  const run = await Cluster.create({ servers: 3, seed: 1 });
  run.timeout(1);
  run.advance(100);
  for (let i = 0; i < 1_000; i++) run.propose(1, `x=${i}`);
  run.advance(1_000);
  run.partition([[1], [2, 3]]);
  run.propose(1, 'y=1');
  run.advance(2_000);
  const source = sourceOf(run);
  const span = { first: 1, count: 1_002 };
  const { rows } = source.read({ first: 1_003, count: 1 });
  const log = vi.spyOn(run, 'log');
  const [old, current] = rows.map((row) => describeBand(t, row, bandOf(source, row, span), span));
  expect(log.mock.results.flatMap(({ value }) => value.entries).length).toBeLessThan(100);
  expect(old).toBe(
    'S1, indexes 1 to 1002: 1002 entries of term 1, committed through 1001, commitIndex 1001, conflicting from index 1002, the log ends at 1002',
  );
  expect(current).toMatch(/1002 entries of terms 1 to (\d), term \1 from index 1002, committed through 1002/);
});

test('one missing entry among 100,000 is visible, and the bands stay aligned', () => {
  const span = { first: 1, count: 100_000 };
  const whole: Part[] = [{ kind: 'snapshot', ...span }];
  const behind: Part[] = [
    { kind: 'snapshot', first: 1, count: 99_999 },
    { kind: 'missing', first: 100_000, count: 1 },
  ];
  const widthOf = scaleOf([whole, behind], span, BAND_PX);
  expect([whole.map(widthOf), behind.map(widthOf)]).toEqual([[BAND_PX], [46, 7]]);
});
