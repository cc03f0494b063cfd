// Checks the condition of a new breakpoint, which may come from the console or from a stored session.

import { type Bound, type BreakWhen, EVENT_GROUPS } from '../../analysis/events/breakpoints.js';
import * as shapes from '../../engine/argument-checks.js';
import * as is from '../../engine/arguments.js';
import { INVARIANTS } from '../../engine/catalog/names.js';
import { type Condition, MESSAGE_KINDS, type MessageKind } from '../../engine.js';
import { pageError } from '../../scenario/reasons.js';

import type { BreakpointHooks } from './match.js';

const atLeast = is.object({ atLeast: shapes.id }, 'atLeast');
const bound: is.Check<Bound> = (value, path) =>
  typeof value === 'object' ? (atLeast(value, path) as Bound) : shapes.id(value, path);
const shape = is.object({
  kind: is.oneOf(...Object.values(EVENT_GROUPS).flat()),
  server: shapes.server,
  term: bound,
  index: bound,
  message: is.oneOf(...MESSAGE_KINDS) as is.Check<MessageKind>,
  invariant: is.oneOf(...INVARIANTS.map(([id]) => id)),
  while: (value) => shapes.condition(value) as Condition,
  skip: is.integer(0, 1_000_000),
});

export function validateWhen(value: BreakWhen, hooks?: BreakpointHooks): BreakWhen {
  const when = shape(value, 'when') as BreakWhen;
  const { skip: _, ...rest } = when;
  if (Object.keys(rest).length === 0 && !hooks?.test) throw pageError('emptyBreakpoint', {});
  return when;
}
