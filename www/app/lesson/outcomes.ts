// The end of a pair of runs: the step that decides each, with its facts, its takeaway and the safety property that it violates.

import type { RaftPlayground } from '../../src/raft-playground.js';
import { type ComparisonViews, comparisonViews } from '../../src/scenario/lessons/comparison-views.js';
import type { Comparison } from '../../src/scenario/lessons/lesson.js';
import { isRuleOff, variantOf } from './address.js';
import { create, language, one, t, textOf } from './dom.js';
import type { Pair } from './pair.js';
import type { RunText } from './run-text.js';
import type { Violation } from './violation.js';

/** What a run has shown. */
interface Result {
  facts: string;
  /** Of a safety property. */
  violation: Violation | null;
}

export class Outcomes {
  readonly #element = one('.outcomes');
  /** The lesson's own figure, whose tag and scenario the pictures take. */
  readonly #figure: RaftPlayground;
  #shown: Pair | undefined;

  constructor(figure: RaftPlayground) {
    this.#figure = figure;
  }

  /** Without a pair, it releases the pictures' runs. Resolves to whether it has filled in new facts. */
  async show(pair: Pair | undefined): Promise<boolean> {
    if (pair === this.#shown) return false;
    this.#shown = pair;
    this.#element.replaceChildren();
    if (!pair) return false;
    const { comparison } = pair;
    const runs = [pair.first, pair.second];
    const views = comparisonViews(
      comparison,
      runs.map((run, i) => run.viewAt(comparison.steps[i] as number)),
    );
    const sides = runs.map((run, i) => {
      const step = comparison.steps[i] as number;
      const still = this.#stillOf(run, step, views);
      const summary = create('div', '', create('h2', '', run.title));
      return { step, still, card: cardOf(run, step, still), summary };
    });
    // Where the cards do not fit on the screen, this comes before them.
    const summaries = create(
      'div',
      'summaries',
      ...sides.map(({ summary }) => summary),
      takeawayOf(pair.first, 'lead'),
    );
    this.#element.append(summaries, ...sides.map(({ card }) => card));

    const results = await Promise.all(sides.map(({ step, still }) => resultOf(still, step, comparison)));
    // Some rules are about availability or speed. Safety is beside the point there.
    const isAboutSafety = results.some((result) => result?.violation);
    for (const [i, { card, summary }] of sides.entries()) {
      const result = results[i];
      if (!result) continue;
      one('.facts', card).append(...withWholeValues(result.facts));
      summary.append(create('p', 'facts', ...withWholeValues(result.facts)));
      if (!isAboutSafety) continue;
      const [state, verdict] = result.violation ? ['violation', t.violation] : ['holds', t.noViolation];
      one('.safety', card).classList.add(state);
      one('.safety', card).append(
        create('b', '', result.violation?.verdict ?? verdict),
        ' ',
        result.violation?.text ?? '',
      );
      summary.append(create('p', `safety ${state}`, create('b', '', verdict)));
    }
    return pair === this.#shown;
  }

  #stillOf(run: RunText, step: number, { main, below }: ComparisonViews): RaftPlayground {
    const still = document.createElement(this.#figure.localName) as RaftPlayground;
    const attributes = {
      class: `still ${this.#figure.className}`,
      scenario: this.#figure.getAttribute('scenario'),
      variant: variantOf(run.key) === 'main' ? null : variantOf(run.key),
      rule: isRuleOff(run.key) ? 'off' : null,
      show: `ring ${below}`,
      'main-view': main,
      'data-untaught': run.untaughtAt(step),
      layout: 'lesson',
      controls: 'none',
      loading: 'eager',
      inert: '',
    };
    for (const [name, value] of Object.entries(attributes)) if (value !== null) still.setAttribute(name, value);
    return still;
  }
}

function cardOf(run: RunText, step: number, still: RaftPlayground): HTMLElement {
  const picture = create('div', 'picture', still);
  picture.role = 'img';
  picture.ariaLabel = textOf(run.steps[step - 1]?.text ?? run.takeaway);
  const heading = create('h2', '', run.title, ' ', create('small', '', t.step(step)));
  const takeaway = takeawayOf(run, 'conclusion');
  return create('div', 'outcome', heading, create('p', 'facts'), picture, create('p', 'safety'), takeaway);
}

/** Keeps each `key = value` on one line. A value such as "€€" could otherwise break in the middle. */
const withWholeValues = (facts: string): (Node | string)[] =>
  facts.split(/(\w+ = [^\s;；]+)/).map((part, i) => (i % 2 === 1 ? create('span', 'word', part) : part));

const takeawayOf = (run: RunText, className: string): HTMLElement =>
  create('p', className, ...one('p', run.takeaway).cloneNode(true).childNodes);

/** Reads the run at the deciding step, where it stays. `null`: the run cannot be shown. */
async function resultOf(still: RaftPlayground, step: number, { facts, highlight }: Comparison): Promise<Result | null> {
  if (highlight) still.highlight(highlight);
  const [{ factLine, factOf }, isShown] = await Promise.all([
    import('../../src/scenario/lessons/comparison.js'),
    still.goTo(step),
  ]);
  const { cluster } = still;
  if (!isShown || !cluster) return null;
  const line = factLine(facts.map((fact) => factOf(cluster, fact, language)));
  // The other designs have no invariant checker.
  const found = cluster.violations?.().length ? (await import('./violation.js')).violationOf : null;
  if (!still.isConnected) return null;
  const violation = await found?.(cluster);
  return { facts: line, violation: violation?.isSafety ? violation : null };
}
