// Changes a scenario the way the sliders of a lesson do.

import type { Scenario } from '../../src/analysis/index.js';

type Container = Record<string, unknown>;

function resolve(scenario: Scenario, pointer: string): [parent: Container, key: string] {
  const keys = pointer.split('/').slice(1);
  const key = keys.pop() as string;
  return [keys.reduce((node, name) => (node[name] ?? {}) as Container, scenario as unknown as Container), key];
}

export function valueAt(scenario: Scenario, pointer: string): number {
  const [parent, key] = resolve(scenario, pointer);
  return parent[key] as number;
}

/** Sets a value as far as the others allow: a [min, max] pair stays ordered, and R and W stay within N. */
export function setValue(scenario: Scenario, pointer: string, value: number): void {
  const [parent, key] = resolve(scenario, pointer);
  const isPair = Array.isArray(parent) && parent.length === 2;
  parent[key] = !isPair ? value : key === '0' ? Math.min(value, parent[1]) : Math.max(value, parent[0]);
  const { design, servers } = scenario.cluster;
  if (typeof design !== 'object' || design.type !== 'quorum') return;
  for (const quorum of ['r', 'w'] as const)
    if (design[quorum] !== undefined) design[quorum] = Math.min(design[quorum], design.n ?? servers);
}
