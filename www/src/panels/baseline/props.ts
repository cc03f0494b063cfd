import type { ContrastWords } from '../../i18n/en/contrast.js';
import type { BaselineCommand } from '../../model/baseline.js';
import type { ContrastServer, ContrastView, Design } from '../../model/index.js';

/** What the toolbar and the side column are drawn from. */
export interface BaselineProps {
  words: ContrastWords;
  view: ContrastView;
  design: Design;
  dispatch(command: BaselineCommand): void;
}

export function roleOf({ status, isPrimary, epoch }: ContrastServer): keyof ContrastWords['role'] {
  if (status !== 'up') return status;
  if (isPrimary) return 'primary';
  return epoch === null ? 'replica' : 'backup';
}

/** Each pair of servers, and whether its link is cut in either direction. */
export function linksOf({ servers, cut }: ContrastView): { a: number; b: number; isCut: boolean }[] {
  return servers.flatMap(({ id: a }) =>
    servers
      .filter(({ id }) => id > a)
      .map(({ id: b }) => ({ a, b, isCut: cut.some((ends) => ends.includes(a) && ends.includes(b)) })),
  );
}

export function valuesOf({ state }: ContrastServer): string[] {
  return Object.entries(state).map(([key, value]) => `${key} = ${value}`);
}
