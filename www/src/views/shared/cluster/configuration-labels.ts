// What a view calls the configurations that servers use: by the author's name, or else as the logs label their entries.

import { configurationIndexes, isJoint, storedConfigurations } from '../../../analysis/cluster/configurations.js';
import type { UsedConfiguration } from '../../../analysis/cluster/in-force.js';
import { hasSameVoters } from '../../../analysis/cluster/majority.js';
import type { RunState } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { configurationNameAt, voterSets } from '../../../scenario/presentation/configuration-names.js';
import { languageIn } from '../../../util/language.js';
import { compactSet, describeWindow } from '../logs/labels.js';

export interface ConfigurationLabel {
  /** For a heading. */
  title: string;
  /** For a sentence. */
  phrase: string;
  /** For a sentence that lists some of its voters, beside which a bare set or label would be a riddle. */
  noun: string;
  isNamed: boolean;
}

const en = {
  initial: { title: 'initial', phrase: 'the initial voters', noun: 'the initial configuration' },
  labelled: (label: string): string => `the configuration “${label}”`,
  sized: (voters: number): string => `a configuration with ${voters} ${voters === 1 ? 'voter' : 'voters'}`,
  joint: 'a joint configuration',
};

const zh: typeof en = {
  initial: { title: '初始', phrase: '初始配置', noun: '初始配置' },
  labelled: (label) => `配置“${label}”`,
  sized: (voters) => `有 ${voters} 个投票成员的配置`,
  joint: '联合配置',
};

const wordsOf = (t: CoreStrings): typeof en => ({ en, zh })[languageIn(t.tag)];

/** One label for each configuration. Two that would read alike list their voters. */
export function labelConfigurations(
  run: RunState,
  all: readonly UsedConfiguration[],
  t: CoreStrings,
): ConfigurationLabel[] {
  const labels = all.map((used) => labelOf(run, used, t));
  return all.map(({ configuration }, i) => {
    const own = labels[i];
    if (own && labels.filter((other) => other?.title === own.title).length === 1) return own;
    const title = voterSets(configuration, (ids) => compactSet(ids, t));
    const noun = isJoint(configuration) ? wordsOf(t).joint : wordsOf(t).sized(configuration.voters.length);
    return { title, phrase: title, noun, isNamed: false };
  });
}

/** Undefined if only a snapshot has the configuration, and it has no name. */
function labelOf(
  run: RunState,
  { configuration, servers: [{ id }] }: UsedConfiguration,
  t: CoreStrings,
): ConfigurationLabel | undefined {
  const log = storedConfigurations(run, id, configurationIndexes(run));
  // An entry that changes only the learners says nothing about the voters.
  const alike = log.slice(log.findLastIndex((one) => !hasSameVoters(one, configuration)) + 1);
  const name = alike.map(({ index }) => configurationNameAt(run, id, index, t)).findLast(Boolean);
  if (name) return { title: name, phrase: name, noun: name, isNamed: true };
  const index = alike[0]?.index;
  if (index === 0) return { ...wordsOf(t).initial, isNamed: false };
  if (index === undefined || alike[0] === log[0]) return undefined;
  const title = describeWindow(run, run.log(id, index, 1), t).get(index)?.labels[0];
  return title ? { title, phrase: `“${title}”`, noun: wordsOf(t).labelled(title), isNamed: false } : undefined;
}
