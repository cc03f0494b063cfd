/** The invariants of the checker. */
export const INVARIANTS: readonly (readonly [id: string, name: string])[] = [
  ['I1', 'Election Safety'],
  ['I2', 'Leader Append-Only'],
  ['I3', 'Log Matching'],
  ['I4', 'Leader Completeness'],
  ['I5', 'State Machine Safety'],
  ['I6', 'Committed on a Quorum'],
  ['I7', 'Commit Own Term Only'],
  ['I8', 'Commit What Is Durable'],
  ['I9', 'Monotone Numbers'],
  ['I10', 'Vote Once'],
  ['I11', 'Order of Indices'],
  ['I12', 'Monotone Log'],
  ['I13', 'Messages Never Outrun Their Sender'],
  ['I14', 'A Won Term Is Fresh'],
  ['I15', 'Committed Prefixes Agree'],
  ['I16', 'Match Index Is Sound'],
  ['I17', 'Match Index Is Monotone'],
  ['I18', 'Progress Is Consistent'],
  ['I19', 'Permitted Log Changes'],
  ['I20', 'Permitted Transitions'],
  ['I21', 'A Leader Is Its Own'],
  ['I22', 'One Leader per Term Seen'],
  ['I23', 'Configuration Comes From the Log'],
  ['I24', 'One Reconfiguration at a Time'],
  ['I25', 'Quorums Overlap'],
  ['I26', 'Removed Servers Are Inert'],
  ['I27', 'Committed Logs Never Diverge'],
  ['I28', 'Acknowledged Writes Last'],
  ['I29', 'Linearizable Reads'],
  ['I30', 'Applied Once and in Order'],
  ['I31', 'What Is Accepted Matches'],
  ['I32', 'Commit Only What Is Verified'],
  ['I33', 'Faithful Snapshots'],
  ['I34', 'Persist Before Talking'],
  ['I35', 'Provenance'],
  ['I36', 'Restart Equivalence'],
];

/** The five properties of the paper's Figure 3. */
export const PAPER_PROPERTIES = ['I1', 'I2', 'I3', 'I4', 'I5'];

/** The invariants that clients can observe. */
const CLIENT_FACING = ['I28', 'I29', 'I30'];

/** The violation to tell a user about: the one that the scenario names, or else the most fundamental. */
export function mainViolation<V extends { invariant: string }>(
  all: readonly V[],
  breaks: string | undefined,
): V | undefined {
  const first = (ids: readonly (string | undefined)[]) => all.find(({ invariant }) => ids.includes(invariant));
  return first([breaks]) ?? first(PAPER_PROPERTIES) ?? first(CLIENT_FACING) ?? all[0];
}
