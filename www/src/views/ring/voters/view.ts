// The voter table in the page. The ring loads this module when it first needs the table.

import { type SVGTemplateResult, svg } from 'lit';
import { markView, THEME } from '../../../ui/graphics/mark-view.js';
import type { VoterFacts } from './facts.js';
import { drawVoterTable, type TableStyle } from './table.js';

export { voterFacts } from './facts.js';

export interface VoterTableView {
  width: number;
  height: number;
  content: SVGTemplateResult;
}

export function voterTableView(facts: VoterFacts, room: number, style: Omit<TableStyle, 'palette'>): VoterTableView {
  const { width, height, marks, alternative } = drawVoterTable(facts, room, { ...style, palette: THEME });
  const content = svg`<g class="voter-table" role="img" aria-label=${alternative}>${marks.map(markView)}</g>`;
  return { width, height, content };
}
