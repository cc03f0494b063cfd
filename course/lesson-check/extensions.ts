// The extensions that are on by default and change how the paper's Raft elects a leader.

import type { Scenario } from '../../www/src/analysis/index.js';
import type { Bilingual, LessonRun } from '../../www/src/scenario/lessons/lesson.js';

/** How a text names each. Both languages use the English names, except for 粘性. */
const NAMES = {
  preVote: /pre-?vote/i,
  checkQuorum: /check[- ]?quorum/i,
  voteStickiness: /stickiness|粘性/i,
};
export type Extension = keyof typeof NAMES;

export const extensionsOf = ({ cluster }: Scenario): Extension[] =>
  cluster.design ? [] : (Object.keys(NAMES) as Extension[]).filter((name) => cluster.rules?.[name] !== false);

export const withoutExtensions = (scenario: Scenario, extensions: Extension[]): Scenario => ({
  ...scenario,
  cluster: {
    ...scenario.cluster,
    rules: { ...scenario.cluster.rules, ...Object.fromEntries(extensions.map((name) => [name, false])) },
  },
});

/** The extensions of a scenario that its title, its question and these runs do not name in both languages. */
export function unnamedExtensions(scenario: Scenario, runs: LessonRun[]): Extension[] {
  const texts: (Partial<Record<keyof Bilingual, string | null>> | null | undefined)[] = [
    scenario.title,
    scenario.question,
    ...runs.flatMap(({ steps, takeaway }) => [...steps, takeaway]),
  ];
  const isNamed = (name: Extension, language: keyof Bilingual) =>
    texts.some((text) => NAMES[name].test(text?.[language] ?? ''));
  return extensionsOf(scenario).filter((name) => !isNamed(name, 'en') || !isNamed(name, 'zh'));
}
