// The line that the pause of `stepInto` names, for every kind of event that raft-core emits or handles.

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { explainEvent } from '../../analysis/algorithm/explain.js';
import { CORE_EVENTS } from '../../analysis/algorithm/handling.js';
import { sourceOf } from '../../analysis/algorithm/source.js';
import { Cluster, type EventKind } from '../../engine.js';
import { stepInto } from './step-into.js';

const KINDS: EventKind[] = [
  ...CORE_EVENTS,
  'acted',
  'delivered',
  'writeDurable',
  'sent',
  'applied',
  'restored',
  'refused',
];
const SCENARIOS = [
  'first-election',
  'figure-8',
  'consistency-check',
  'stale-snapshot',
  'catch-up-first',
  'read-before-no-op',
  'ack-before-fsync',
];

async function* runs(): AsyncGenerator<Cluster> {
  using rare = await Cluster.create({ servers: 3, seed: 4 });
  rare.runUntil({ type: 'committed', index: 1 });
  const leader = rare.lastEvents({ kinds: ['becomeLeader'] })[0]?.server ?? 0;
  const down = (leader % 3) + 1;
  const up = ((leader + 1) % 3) + 1;
  rare.crash(down);
  for (const target of [down, up]) {
    rare.transferLeadership(target, { server: leader });
    rare.advance(400);
  }
  yield rare;
  for (const name of SCENARIOS) {
    using cluster = await Cluster.fromScenario(
      readFileSync(new URL(`../../../../scenarios/${name}.json`, import.meta.url), 'utf8'),
    );
    cluster.runScript({ maxSteps: 600 });
    yield cluster;
  }
}

test('the pause names each line that the Algorithm panel can show for an event', { tags: 'full' }, async () => {
  const info = vi.spyOn(console, 'info').mockImplementation(() => {});
  onTestFinished(() => info.mockRestore());
  const missing = new Set(KINDS);
  const checked = new Set<string>();
  for await (const cluster of runs()) {
    for (const selected of cluster.events({ limit: 100_000 })) {
      if (!missing.has(selected.kind)) continue;
      const { event, applied } = explainEvent(cluster, selected);
      for (const { place } of applied) {
        if (!event || !place) continue;
        missing.delete(selected.kind);
        if (checked.has(`${event.id} ${event.step} ${place}`)) continue;
        checked.add(`${event.id} ${event.step} ${place}`);
        const { file, line } = sourceOf(place);
        info.mockClear();
        await stepInto(cluster, event.id, { place });
        expect(info.mock.lastCall?.[1], selected.kind).toContain(
          `Source: ${new URL(`../../generated/${file}`, import.meta.url)}:${line}\n`,
        );
      }
    }
  }
  expect([...missing]).toEqual([]);
});
