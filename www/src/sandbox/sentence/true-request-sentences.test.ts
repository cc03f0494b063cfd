// In seeded runs with leases, wrong clocks, session reads and retries, the sentence of each request and the note under Why? agree
// with the engine, and with each other. true-sentences.test.ts checks the other sentences.

import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { ClientSession } from '../../../testing/client-sessions.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { eventsOfStep } from '../../analysis/events/step-events.js';
import type { OperationView } from '../../engine.js';
import { en as t } from '../../i18n/en/index.js';
import { narrate } from '../../narration/moves/narrate.js';
import { answerNote } from '../why/answer-note.js';

type Fact = (session: ClientSession, request: OperationView & { server: number }) => boolean;

const isLeaseRead = ({ mode, outcome }: OperationView): boolean => mode === 'lease' && outcome === 'ok';
const isDuplicate: Fact = (session, write) =>
  write.kind === 'append' && write.outcome === 'ok' && session.entriesOf(write.server, write).length > 1;

/** Each of these is said exactly if its fact holds. */
const CLAIMS: Record<string, Fact> = {
  'relying on its lease': (session, read) => isLeaseRead(read) && session.wasConfirmedAtOnce.get(read.id) === true,
  'and skipped it': (session, write) => isDuplicate(session, write) && session.executions(write.server, write) === 1,
  'executed it again': (session, write) => isDuplicate(session, write) && session.executions(write.server, write) > 1,
};

/** The servers that store the entry of a write's latest attempt. */
function holders(session: ClientSession, write: OperationView & { server: number }): number {
  const { run } = session;
  const index = session.entriesOf(write.server, write).at(-1) ?? 0;
  const termAt = (server: number) => run.log(server, index, 1).entries[0]?.term;
  return run.frame().servers.filter(({ id }) => termAt(id) === termAt(write.server)).length;
}

function check(session: ClientSession, seen: Set<string>): void {
  const { run, move } = session;
  const [action] = move.actions;
  if (!action || !('client' in action)) return;
  const { move: opening = '', sentences = [], isProblem } = narrate(run, move, t) ?? {};
  const text = sentences.map((one) => one.text).join(' ');
  const isRetry = action.type === 'clientRetry';
  assert.equal(opening.startsWith('Retry'), isRetry, opening);
  const own = run.history().filter(({ client, kind }) => client === action.client && (!isRetry || kind === 'append'));
  const { server, ...operation } = own.at(-1) as OperationView;
  const refusal = eventsOfStep(run, move.step + 1).find(({ kind }) => kind === 'refused');
  if (isRetry && refusal?.server && operation.outcome === 'unknown' && !run.experiment.cluster.clients?.retries) {
    assert(opening.endsWith('refused.'), opening);
    assert(text.includes(`S${refusal.server} was`) || sentences.some(({ topic }) => topic === 'obstacle'), text);
    seen.add('refused retry');
  }
  if (server === null) return;
  if (operation.mode === 'session') assert(!text.includes('majority'), text);
  if (operation.outcome !== 'ok') {
    const [, executor] = /S(\d) did not recognise the retry/.exec(text) ?? [];
    if (executor) assert(session.executions(Number(executor), { ...operation, server }) > 1, text);
    if (text.includes('already seen')) seen.add('session read waits');
    return;
  }
  const request = { ...operation, server };
  const answers = run.lastEvents({ kinds: ['returned'], limit: 20 });
  const answer = answers.find(({ data }) => 'operation' in data && data.operation === request.id);
  const note = (answer && answerNote(run, answer, t)) ?? '';
  assert(text.includes(note), `${text} lacks ${note}`);
  for (const [words, holds] of Object.entries(CLAIMS)) {
    assert.equal(text.includes(words), holds(session, request), `"${words}" in: ${text}`);
    assert.equal(note.includes(words), holds(session, request), `"${words}" in the note: ${note}`);
    if (text.includes(words)) seen.add(words);
  }
  const [, copies] = /(\d+) of \d+ servers ha(?:s|ve) a copy/.exec(text) ?? [];
  if (copies) assert.equal(Number(copies), holders(session, request), text);
  if (copies && isRetry) seen.add('copies of a retry');
  if (!text.includes('A session read allows')) return;
  seen.add('allowed');
  assert(request.mode === 'session' && !isProblem, text);
  for (const write of own.filter(({ kind, outcome }) => kind === 'append' && outcome === 'ok'))
    assert(request.value?.includes(String(write.value)), `${text} It lacks its client's own write.`);
}

test('no sentence about a lease, a session read or a retry is false', { tags: 'full' }, async () => {
  const seen = new Set<string>();
  for (const seed of sized({ ci: seedsUpTo(4), full: seedsUpTo(24) })) {
    using session = await ClientSession.open(seed);
    for (const place of session.play())
      try {
        check(session, seen);
      } catch (cause) {
        throw new Error(`${place}: ${cause}`, { cause });
      }
  }
  expect(
    [...Object.keys(CLAIMS), 'copies of a retry', 'allowed', 'refused retry', 'session read waits'].filter(
      (name) => !seen.has(name),
    ),
  ).toEqual([]);
});
