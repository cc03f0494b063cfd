// The room for an author's buttons in a baked figure. figure/moves.css lays them out with the same numbers.

import { moveLabels } from '../../moves/labels.js';
import { parseAllow } from '../../scenario/presentation/allow.js';
import { type FigureOptions, hasToolbar } from '../../scenario/presentation/figure.js';
import type { ButtonLine } from '../../scenario/text-form/parser/button-line.js';
import { widthOf } from '../../ui/graphics/letters.js';
import type { Language } from '../../util/language.js';

/** In a narrow column, the logs come below the buttons. */
export const LOGS_LAST = 'logs-last';

const GAP = 6;
const ROW = 50;
const TRANSPORT = 42;
const [NARROWEST, WIDEST] = [300, 1_200];

/** One word for each further row. With `controls-144-below-420`, the controls are 144 px high in a figure narrower than 420 px. */
export function buttonRowWords(buttons: readonly ButtonLine[], figure: FigureOptions, language: Language): string[] {
  const { names } = moveLabels({ tag: language });
  const builtIn = parseAllow(figure.allow ?? '').filter((word) => word !== 'crash' && word !== 'buttons');
  const widthsAt = (font: number) => [
    ...buttons.map(({ label }) => widthOf(label, font) + 18),
    ...[...builtIn, 'reset' as const].map((word) =>
      word === 'partition' ? 5.5 * font : widthOf(names[word], font) + 12,
    ),
  ];
  const words: string[] = [];
  for (let width = WIDEST, most = 1; width >= NARROWEST; width -= 10) {
    const rows = countRows(widthsAt(Math.min(14, 0.037 * width)), width - (width < 560 ? 22 : 30));
    if (rows > most)
      words.push(`controls-${2 + rows * ROW + (hasToolbar(figure) ? TRANSPORT : 0)}-below-${width + 10}`);
    most = Math.max(most, rows);
  }
  return words;
}

function countRows(widths: readonly number[], room: number): number {
  let [rows, left] = [0, 0];
  for (const width of widths) {
    if (width > left) [rows, left] = [rows + 1, room];
    left -= width + GAP;
  }
  return rows;
}

/** The style rules for this module's words among `words`. Those for more rows come later, and so win. */
export function layoutRules(words: readonly string[], selectorOf: (word: string) => string): string[] {
  return words.toSorted().flatMap((word) => {
    const figure = selectorOf(word);
    if (word === LOGS_LAST)
      return `@container (width < 560px) { ${figure} .raft-poster :is(.raft-runs, .raft-run, .raft-views) { display: contents } ${figure} .raft-logs { order: 1 } }`;
    const [, height, width] = /^controls-(\d+)-below-(\d+)$/.exec(word) ?? [];
    return height
      ? `@container (width < ${width}px) { ${figure}::before, ${figure} > * { --raft-size-controls: ${height} } }`
      : [];
  });
}
