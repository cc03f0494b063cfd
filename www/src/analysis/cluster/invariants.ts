/** The five properties of the paper's Figure 3. */
export const PAPER_PROPERTIES = ['I1', 'I2', 'I3', 'I4', 'I5'];

/** The invariants that clients can observe. */
const CLIENT_FACING = ['I28', 'I29', 'I30'];

/** The other invariants check the implementation, or a rule that safety depends on. Breaking one need not do harm. */
export const isSafetyProperty = (invariant: string): boolean =>
  PAPER_PROPERTIES.includes(invariant) || CLIENT_FACING.includes(invariant);

/** The violation to tell a user about: the one that the scenario names, or else the most fundamental. */
export function mainViolation<V extends { invariant: string }>(
  all: readonly V[],
  breaks: string | undefined,
): V | undefined {
  const first = (ids: readonly (string | undefined)[]) => all.find(({ invariant }) => ids.includes(invariant));
  return first([breaks]) ?? first(PAPER_PROPERTIES) ?? first(CLIENT_FACING) ?? all[0];
}
