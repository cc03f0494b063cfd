// The requests of highlighted clients, for a lesson that shows the logs without the cluster.

import { html, type TemplateResult } from 'lit';
import { isViolation } from '../../analysis/clients/history-check.js';
import { latestRequests, recentOperations } from '../../analysis/clients/requests.js';
import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import { type Highlight, hasClient, targetsOf } from '../../scenario/presentation/highlight.js';
import { answerText, MAX_LENGTH, requestText } from '../../ui/request-text.js';

/** The latest request of each highlighted client, after an earlier one that it has just got the answer to. */
export function requestLines(run: Run, highlight: Highlight, t: CoreStrings): TemplateResult[] {
  const named = targetsOf(highlight, 'client').map(({ name }) => name);
  if (named.length === 0) return [];
  const operations = recentOperations(run);
  const { timeMs } = run.frame().header;
  const answered = operations.filter(({ returnedMs }) => returnedMs === timeMs);
  const facts = [answered, operations].flatMap((some) => latestRequests(run, some, named));
  return [...new Map(facts.map((fact) => [fact.operation.id, fact])).values()]
    .filter(({ operation }) => hasClient(highlight, operation.client))
    .sort((a, b) => a.operation.id - b.operation.id)
    .map((fact) => {
      const { operation, server, finding } = fact;
      const request = requestText(operation, t.isLabel(operation.key, operation.value));
      const state = isViolation(finding) ? 'stale' : (operation.outcome ?? 'pending');
      const answer = operation.outcome ? answerText(fact, t, MAX_LENGTH) : `→ ${t.figure.waiting}`;
      return html`<p class="log-request" data-state=${state}><span>${t.cluster.clientLabel(operation.client, server, request)}</span> <b>${answer}</b></p>`;
    });
}
