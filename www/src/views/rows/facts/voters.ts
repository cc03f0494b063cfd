// What the rows say about configurations: a column of voters for each one in force, who uses which, and their quorums.

import type { Configuration } from '../../../analysis/cluster/configurations.js';
import { type DisjointMajorities, readConfigurations } from '../../../analysis/cluster/in-force.js';
import { countVoters, hasSameVoters, type VoterCount } from '../../../analysis/cluster/majority.js';
import type { ClusterMembership } from '../../../analysis/cluster/membership.js';
import type { RunState } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { type ConfigurationLabel, labelConfigurations } from '../../shared/cluster/configuration-labels.js';
import { listOf, wordsOf } from '../strings.js';
import type { Content } from './content.js';
import type { Facts } from './facts.js';

export interface ConfigurationFacts extends ConfigurationLabel {
  configuration: Configuration;
  /** The servers that use it. */
  users: number[];
  isInForce: boolean;
  /** One of its majorities, if another configuration has one without any of these servers. Either two have it, or none. */
  disjointMajority: number[] | undefined;
}

/** One column of voters, or two for a joint configuration. */
export interface VoterColumn {
  configuration: Configuration;
  /** Empty if the configuration need not be told from others, and has no name. */
  title: string;
}

/** Further configurations in force have only their sentences. */
export const MAX_VOTER_COLUMNS = 3;

/** The configurations that servers use, the oldest first. The servers in `gone` will never run again. */
export function configurationFacts(
  run: RunState,
  membership: ClusterMembership,
  gone: readonly number[],
  t: CoreStrings,
): ConfigurationFacts[] {
  const { used, inForce, disjoint } = readConfigurations(run, membership, gone);
  const majorities: DisjointMajorities | [] = disjoint ?? [];
  return labelConfigurations(run, used, t).flatMap((label, i) => {
    const own = used[i];
    if (!own) return [];
    return {
      ...label,
      configuration: own.configuration,
      users: own.servers.map(({ id }) => id),
      isInForce: inForce.includes(own),
      disjointMajority: majorities.find((one) => one.used === own)?.majority,
    };
  });
}

export const inForceAt = ({ configurations }: Facts): ConfigurationFacts[] =>
  configurations.filter(({ isInForce }) => isInForce);

/**
 * The configurations in force, if the story compares any. Two are in force for a moment during every change, which alone is no
 * reason to keep room for both.
 */
const compared = (facts: Facts, { voterColumns }: Pick<Content, 'voterColumns'>): ConfigurationFacts[] =>
  voterColumns > 1 ? inForceAt(facts) : [];

/** If the story compares no configurations, the only column is that of the newest log. */
export function voterColumnsOf(facts: Facts, content: Pick<Content, 'voterColumns'>): VoterColumn[] {
  const all = compared(facts, content);
  if (all.length === 0) {
    const { configuration, configurations } = facts;
    const newest = configurations.find((one) => hasSameVoters(one.configuration, configuration));
    return [{ configuration, title: newest?.isNamed ? newest.title : '' }];
  }
  const kept = all
    .toSorted((a, b) => Number(Boolean(a.disjointMajority)) - Number(Boolean(b.disjointMajority)))
    .slice(-content.voterColumns);
  return all.filter((one) => kept.includes(one));
}

/** A row's note on the configuration of its server, while the servers use different ones. After a forced recovery, it lists its voters instead. */
export function usageTexts(
  server: number,
  { configurations, leftOut }: Facts,
  content: Content,
  t: CoreStrings,
): string[] {
  const own = configurations.find(({ users }) => users.includes(server));
  const isNeeded = content.voterColumns > 1 && configurations.length > 1 && leftOut.length === 0;
  return own && isNeeded ? [wordsOf(t).uses(own.phrase)] : [];
}

/** Such as "3 of a, b, c, d" for each set of voters, and whether there is only one voter in all. */
export function quorumParts(sets: VoterCount[], t: CoreStrings): [sets: string[], isOneServer: boolean] {
  const texts = sets.map(({ need, voters }) =>
    voters.length === 1 ? listOf(voters, t) : wordsOf(t).someOf(need, listOf(voters, t)),
  );
  return [texts, sets.flatMap(({ voters }) => voters).length === 1];
}

/** The quorum of each configuration in force. Empty if the story compares none, or a forced recovery has split the cluster. */
export function comparedQuorumTexts(facts: Facts, content: Content, t: CoreStrings): string[] {
  if (facts.leftOut.length > 0) return [];
  const words = wordsOf(t);
  return compared(facts, content).map(({ phrase, configuration, users }) => {
    const parts = quorumParts(
      countVoters(configuration, () => true, facts.needsMajority),
      t,
    );
    const isCommon = facts.servers.every(({ id }) => users.includes(id));
    return isCommon ? words.allUse(phrase, words.needs(null, ...parts)) : words.needsUnder(phrase, ...parts);
  });
}

/** The sentence about two configurations with disjoint majorities, if there are such. */
export function disjointTexts({ configurations, needsMajority }: Facts, t: CoreStrings): string[] {
  const [first, second] = configurations.flatMap(({ noun, disjointMajority }) =>
    disjointMajority ? { noun, majority: `{${disjointMajority.map((id) => t.serverName(id)).join(', ')}}` } : [],
  );
  return first && second ? [wordsOf(t).disjoint(first, second, needsMajority)] : [];
}
