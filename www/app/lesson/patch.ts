// Changes a scenario the way the sliders of a lesson do.

import type { Scenario, ScriptStep } from '../../src/model/index.js';

type Container = Record<string, unknown>;

function resolve(scenario: Scenario, pointer: string): [parent: Container, key: string] {
  const keys = pointer.split('/').slice(1);
  const key = keys.pop() as string;
  return [keys.reduce((node, name) => node[name] as Container, scenario as unknown as Container), key];
}

export function valueAt(scenario: Scenario, pointer: string): number {
  const [parent, key] = resolve(scenario, pointer);
  return parent[key] as number;
}

/** Sets a value, and moves the values that depend on it: a [min, max] pair stays ordered, and R and W stay within N. */
export function setValue(scenario: Scenario, pointer: string, value: number): void {
  const [parent, key] = resolve(scenario, pointer);
  parent[key] = value;
  if (Array.isArray(parent) && parent.length === 2) {
    if (key === '0') parent[1] = Math.max(parent[1], value);
    else parent[0] = Math.min(parent[0], value);
  }
  const { design, servers } = scenario.cluster;
  if (typeof design !== 'object' || design.type !== 'quorum') return;
  for (const quorum of ['r', 'w'] as const)
    if (design[quorum] !== undefined) design[quorum] = Math.min(design[quorum], design.n ?? servers);
}

/** The same run without what the script expects of it, which other values would contradict. */
export function withoutExpectations({ version, id, title, cluster, script }: Scenario): Scenario {
  const actionOnly = ({ expect, expectOff, meanwhile, meanwhileOff, ...line }: ScriptStep): ScriptStep => line;
  const lines = script.map(actionOnly).filter((line) => Object.keys(line).length > 0);
  return structuredClone({ version, id, title, cluster, script: lines });
}
