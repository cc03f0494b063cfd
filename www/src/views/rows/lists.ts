export const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

export const most = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b), 0);

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];

/** In the order of their first items. */
export const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => unknown) =>
  [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][];
