// Checks that each pair of a lesson's runs has a comparison, and that its pictures show what its verdicts say.

import { staleReads } from '../../www/src/analysis/clients/history-check.js';
import { recentOperations } from '../../www/src/analysis/clients/requests.js';
import { isSafetyProperty } from '../../www/src/analysis/cluster/invariants.js';
import type { Run } from '../../www/src/engine/run.js';
import { factLine, factOf, operationOf } from '../../www/src/scenario/lessons/comparison.js';
import { type ComparisonViews, comparisonViews, viewOfFact } from '../../www/src/scenario/lessons/comparison-views.js';
import { type Bilingual, type Comparison, type Lesson, versusOf } from '../../www/src/scenario/lessons/lesson.js';
import { type Highlight, parseHighlight, reveals, targetsOf } from '../../www/src/scenario/presentation/highlight.js';
import type { Moment } from '../../www/src/scenario/presentation/story.js';
import { readData } from '../../www/src/views/shared/cluster/facts.js';
import type { OpenedRun } from './check.js';

/** Collects what one side shows while its run is played. */
export class Side {
  readonly #comparison: Comparison;
  readonly #views: ComparisonViews;
  readonly #step: number;
  #isUnsafe = false;
  facts: Bilingual[] = [];
  drawing: string | undefined;
  /** The picture marks a read as stale, in red. */
  hasStaleRead = false;
  readonly problems = new Set<string>();

  constructor(comparison: Comparison, views: ComparisonViews, step: number) {
    this.#comparison = comparison;
    this.#views = views;
    this.#step = step;
  }

  /** The run is at a step of its lesson. */
  read(opened: OpenedRun, { number, highlight = [] }: Moment): void {
    const { cluster } = opened;
    const isUnsafe =
      'violations' in cluster && cluster.violations().some(({ invariant }) => isSafetyProperty(invariant));
    if (number > this.#step && isUnsafe && !this.#isUnsafe)
      this.problems.add(`safety is violated only after step ${this.#step}, so the picture does not show the harm`);
    if (number !== this.#step) return;
    this.#isUnsafe = isUnsafe;
    const { facts, highlight: own } = this.#comparison;
    if (own && !('frame' in cluster)) this.problems.add('only a comparison of Raft runs can have a highlight');
    try {
      this.facts = facts.map((fact) => ({ en: factOf(cluster, fact, 'en'), zh: factOf(cluster, fact, 'zh') }));
      this.#readPicture(opened, own ? parseHighlight(own) : highlight);
    } catch (error) {
      this.problems.add(
        `a fact cannot be measured at step ${number}: ${error instanceof Error ? error.message : error}`,
      );
    }
  }

  #readPicture({ cluster, viewed, shows }: OpenedRun, highlight: Highlight): void {
    const { below, main } = this.#views;
    for (const target of highlight)
      if (!shows(target)) this.problems.add(`the comparison highlights what is not there: ${JSON.stringify(target)}`);
    this.drawing = targetsOf(highlight, 'drawing').at(-1)?.name;
    if (this.drawing && main === 'history')
      this.problems.add(
        `the drawing ${this.drawing} takes the place of the history: give compare a highlight without it`,
      );
    const operations = shownOperations(viewed, highlight, below === 'history');
    this.hasStaleRead = staleReads(recentOperations(viewed), viewed).some(({ id }) => operations.includes(id));
    for (const fact of this.#comparison.facts) {
      const view = viewOfFact(fact, below);
      const hidden = (why: string) => this.problems.add(`the picture does not show the fact "${fact.of}": ${why}`);
      if (view !== 'ring' && view !== below) hidden(`it needs the view ${view}`);
      if (fact.of === 'state' && !reveals(highlight, 'state')) hidden('it needs the highlight "state"');
      if ((fact.of === 'operation' || fact.of === 'ownWrite') && !operations.includes(operationOf(cluster, fact).id))
        hidden("the stage shows only a client's latest operation");
    }
  }
}

/** The ids of the operations in a picture. */
function shownOperations(run: Run, highlight: Highlight, hasHistory: boolean): number[] {
  if (hasHistory) return recentOperations(run).map(({ id }) => id);
  const named = targetsOf(highlight, 'client').map(({ name }) => name);
  return readData(run, named).clients.flatMap(({ operation }) => ('id' in operation ? operation.id : []));
}

/** The side of each run that is compared, by its key. */
export function sidesOf(lesson: Lesson): Map<string, Side> {
  const sides = new Map<string, Side>();
  for (const [key, { compare }] of Object.entries(lesson.runs)) {
    if (!compare?.facts.length) continue;
    const names = [key, versusOf(lesson, key) ?? ''];
    const ofSteps = names.map((name, i) => {
      const run = lesson.runs[name];
      return run?.steps[(compare.steps[i] ?? 0) - 1]?.view ?? run?.view;
    });
    const views = comparisonViews(compare, ofSteps);
    for (const [i, name] of names.entries()) sides.set(name, new Side(compare, views, compare.steps[i] ?? 0));
  }
  return sides;
}

/** `sides` have been read. */
export function comparisonProblems(lesson: Lesson, sides: Map<string, Side>, log?: (text: string) => void): string[] {
  return Object.entries(lesson.runs).flatMap(([key, { compare }]) => {
    const versus = versusOf(lesson, key);
    if (!versus) return compare ? [`${key}: it has compare, but no run follows it`] : [];
    if (!compare?.facts.length) return [`${key}: it is followed by ${versus}, so it needs compare with facts`];
    const hasStep = (name: string, i: number) =>
      (compare.steps[i] ?? Number.NaN) <= (lesson.runs[name]?.steps.length ?? 0);
    if (![key, versus].every(hasStep)) return [`${key}: compare needs a step of ${key} and one of ${versus}`];
    const [first, second] = [sides.get(key), sides.get(versus)] as [Side, Side];
    const line = ({ facts }: Side) => factLine(facts.map(({ en }) => en));
    log?.(`\n${key} | ${versus}: ${line(first)} | ${line(second)}`);
    return [
      ...[...first.problems, ...pairProblems(first, second)].map((problem) => `${key}: ${problem}`),
      ...[...second.problems].map((problem) => `${versus}: ${problem}`),
    ];
  });
}

function pairProblems(first: Side, second: Side): string[] {
  const a = first.facts.at(-1);
  const b = second.facts.at(-1);
  if (!a || !b) return [];
  const problems: string[] = [];
  if (a.en === b.en || a.zh === b.zh) problems.push(`both sides of the comparison end in the same fact: ${a.en}`);
  if (first.hasStaleRead && second.hasStaleRead) problems.push('both sides of the comparison show a stale read');
  if (first.drawing !== second.drawing)
    problems.push('the sides of the comparison have different drawings: give compare a highlight');
  return problems;
}
