// Checks that a script repeats the run that it was written from.

import { Cluster, type EventView, type Scenario } from '../../engine.js';

const BATCH = 1_000;

/**
 * The time of the first event of `run` that the scenario does not repeat by `untilMs`, or `null` if it repeats them all.
 * Steps and times are not compared: a caption adds a step, and a line may be some microseconds late.
 */
export async function findDivergence(run: Cluster, scenario: Scenario, untilMs: number): Promise<number | null> {
  const replay = await Cluster.fromScenario(scenario);
  try {
    replay.advanceTo(untilMs, { maxSteps: 2 * run.frame().header.step + scenario.script.length + 1 });
    const replayed = eventsOf(replay);
    for (const event of eventsOf(run)) {
      const { value } = replayed.next();
      if (!value || keyOf(value) !== keyOf(event)) return event.timeMs;
    }
    return null;
  } finally {
    replay.dispose();
  }
}

function* eventsOf(run: Cluster): Generator<EventView, undefined> {
  for (let since = 0; since < run.frame().header.events; since += BATCH)
    yield* run.events({ since, limit: BATCH }).filter(({ kind }) => kind !== 'expected');
}

function keyOf({ kind, server, data }: EventView): string {
  // A script names messages in another way, and the facts of a violation contain times.
  return JSON.stringify([kind, server, kind === 'acted' ? data.type : kind === 'violated' ? data.invariant : data]);
}
