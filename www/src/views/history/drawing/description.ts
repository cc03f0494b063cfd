// The text alternative of a story's history.

import type { CoreStrings } from '../../../i18n/index.js';
import { compare, type Instant, type Operation } from './facts.js';
import { labelsOf } from './labels.js';
import { shownAttempts } from './plan/bars.js';
import type { Plan } from './plan/plan.js';
import { wordsOf } from './strings.js';
import { verdictAt } from './verdict.js';

/** The client, the request, its server and its answer, as far as they are known by `now`. Keys and values are whole. */
export function describeOperation(operation: Operation, now: Instant, t: CoreStrings): string {
  const words = wordsOf(t);
  const has = (at: Instant | null | undefined) => Boolean(at && compare(at, now) <= 0);
  const texts = shownAttempts(operation).flatMap((attempt) => {
    const known = has(attempt.arrived ?? attempt.from) ? attempt : { ...attempt, server: null, service: null };
    return has(attempt.from)
      ? (labelsOf(operation, known, has(attempt.to), { t, shorten: (view) => view })[0] ?? [])
      : [];
  });
  return words.about(operation.view.client, texts.filter(Boolean).join(words.comma));
}

/** What has happened, in its order, and the verdict. */
export function describeStory(plan: Plan, now: Instant): string {
  const { t } = plan.layout;
  const words = wordsOf(t);
  const ofLeaders = plan.leaders
    .flatMap((row) => row.leaderships)
    .flatMap(({ from, server, term, leases }) => {
      const told = (at: Instant, text = '') => ({ at, text: words.about(t.serverName(server), text) });
      const expiries = leases.flatMap(({ to, hasExpired }) => (to && hasExpired ? told(to, words.leaseEnds) : []));
      return [told(from, words.leads(term)[0]), ...expiries];
    });
  const operations = plan.clients
    .flatMap(({ bars }) => bars)
    .map(({ operation }) => ({ at: operation.from, text: describeOperation(operation, now, t) }));
  const events = [...ofLeaders, ...plan.flags, ...operations]
    .filter(({ at }) => compare(at, now) <= 0)
    .sort((a, b) => compare(a.at, b.at));
  const verdict = plan.verdictY === null ? null : verdictAt(plan, now);
  const sentences = [plan.omitted && words.omitted(plan.omitted), ...events.map(({ text }) => text), verdict?.text];
  return [...sentences.filter(Boolean), verdict?.reasons[0] ?? ''].join(words.stop).trim();
}
