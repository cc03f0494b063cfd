export const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

export const most = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b), 0);

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];

/** In the order of their first items. Node 20 lacks `Map.groupBy`. */
export function groupsOf<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  const groups = new Map<unknown, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups.values()];
}
