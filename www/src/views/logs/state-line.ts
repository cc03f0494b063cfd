// The values in the state machines, for a lesson that shows the logs without the cluster.

import { html, type TemplateResult } from 'lit';
import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import { type Highlight, reveals } from '../../scenario/presentation/highlight.js';
import { entryText } from '../../ui/request-text.js';
import { type MachineState, readData } from '../shared/cluster/facts.js';
import { serverList } from '../shared/cluster/server-list.js';

const MAX_KEYS = 2;

/** One line if the state is highlighted, such as "S1, S2: x = 2 · S3: x = 1". Servers with an empty state are left out. */
export function stateLine(run: Run, highlight: Highlight, t: CoreStrings): TemplateResult[] {
  if (!reveals(highlight, 'state')) return [];
  const states = [...readData(run, []).states].filter(([, { size }]) => size > 0);
  const groups = [...Map.groupBy(states, ([, state]) => valuesText(state))].map(([values, members]) => {
    const ids = members.map(([id]) => id);
    const isAll = ids.length > 1 && ids.length === run.frame().servers.length;
    return t.cluster.stateOf(isAll ? null : serverList(ids, t.serverName), values);
  });
  return groups.length > 0 ? [html`<p class="log-state"><span>${groups.join(' · ')}</span></p>`] : [];
}

function valuesText({ values, size }: MachineState): string {
  const texts = values.slice(0, MAX_KEYS).map(({ key, value, isLabel }) => entryText(key, value, isLabel));
  return [...texts, ...(size > MAX_KEYS ? ['…'] : [])].join(', ');
}
