// Reads the English sentences about a staging move, and compares each fact in them with the run's events and state.

import { expect } from 'vitest';
import { isRuleOn } from '../src/analysis/cluster/majority.js';
import { Reach } from '../src/analysis/reach/reach.js';
import type { RecordedMove } from '../src/analysis/staging-move.js';
import { ROLE } from '../src/engine/frame.js';
import type { Cluster, EventView } from '../src/engine.js';
import { en } from '../src/i18n/en/index.js';
import { zh } from '../src/i18n/zh/index.js';
import { describeStaging } from '../src/narration/staging/describe.js';

const numbers = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const sorted = (ids: Iterable<number>): number[] => [...new Set(ids)].sort((a, b) => a - b);

/** In a pattern, `#` is a number or a server, `@` a list of servers, and `%` a range of entries. */
type Claims = Record<string, (...parts: string[]) => boolean>;
const PARTS: Record<string, string> = {
  '#': 'S?(\\d+)',
  '@': '(S\\d+(?:(?:, | and )S\\d+)*)',
  '%': '[Ee]ntr(?:y|ies) (\\d+(?: (?:and|to) \\d+)?)',
};

/** The run must be at the move's last step. A sentence that is not known here fails. */
export function checkStagingFacts(run: Cluster, recorded: RecordedMove, place = ''): void {
  const claims = claimsAbout(run, recorded);
  const isTrue = (text: string): boolean =>
    Object.entries(claims).some(([pattern, holds]) => {
      const match = new RegExp(`^${pattern.replace(/[#@%]/g, (sign) => PARTS[sign] ?? '')}\\.?$`).exec(text);
      return match !== null && holds(...match.slice(1));
    });
  const english = describeStaging(run, recorded, en);
  expect(english, place).not.toEqual([]);
  const clauses = english.flatMap((sentence) => sentence.split(/: |, but /));
  expect
    .soft(
      clauses.filter((clause) => !isTrue(clause)),
      `${place}: ${english.join(' ')}`,
    )
    .toEqual([]);
  // Chinese names the same servers and numbers, in its own order.
  const chinese = describeStaging(run, recorded, zh);
  expect(chinese.join(''), place).not.toMatch(/undefined|NaN/);
  const figures = (sentence: string): number[] => sorted(numbers(sentence));
  expect(chinese.map(figures), place).toEqual(english.map(figures));
}

function claimsAbout(run: Cluster, { move, begin }: RecordedMove): Claims {
  const before = run.at(begin).frame();
  const leadersBefore = before.servers.filter(({ role }) => role === ROLE.leader).map(({ id }) => id);
  const events = run.lastEvents({ since: before.header.events, limit: 1_000_000 });
  const all = <K extends EventView['kind']>(kind: K, server?: string | number) =>
    events.filter(
      (one): one is Extract<EventView, { kind: K }> => one.kind === kind && (!server || one.server === Number(server)),
    );
  const network = new Reach(run);
  const servers = run.frame().servers.map((one) => ({ ...one }));
  const server = (id: string | number) => servers[Number(id) - 1] as (typeof servers)[number];
  const subject = server('server' in move ? move.server : 1);
  const view = (id: string | number) => run.inspect(Number(id));
  const termAt = (id: number, index: number) => run.log(id, index, 1).entries.find((one) => one.index === index)?.term;
  const has = (id: number, index: number, term = termAt(subject.id, index)): boolean =>
    index <= server(id).lastIncludedIndex || (term !== undefined && termAt(id, index) === term);
  const hasAll = (id: string | number, range: string): boolean => numbers(range).every((one) => has(Number(id), one));
  const isOnlyOn = (ids: number[], index = 0): boolean =>
    servers.every(({ id }) => ids.includes(id) || !has(id, index));
  const won = (id: string, term: string) => all('becomeLeader', id).some(({ data }) => data.term === Number(term));
  const voted = (voter: number, candidate: string | number, term: string): boolean =>
    all('voteGranted', voter).some(
      ({ data }) => !data.preVote && data.candidate === Number(candidate) && data.term === Number(term),
    );
  const isAhead = (id: number): boolean =>
    (server(id).lastTerm - subject.lastTerm || server(id).lastIndex - subject.lastIndex) > 0;
  const lostTo = (id: number): boolean =>
    all('lost').some(
      ({ data }) => data.from === subject.id && data.to === id && (data.entries > 0 || data.kind === 'InstallSnapshot'),
    );
  const replicated = (leader: string, range: string, id: string): boolean =>
    view(leader).role === 'leader' &&
    hasAll(leader, range) &&
    hasAll(id, range) &&
    all('entriesAppended', id).length + all('snapshotInstalled', id).length > 0 &&
    all('entriesAppended', id).every(({ data }) => data.first >= Math.min(...numbers(range)));
  const isWriting = (ids: string): boolean => numbers(ids).every((id) => server(id).pendingWrites > 0);
  const isInFlight = (test: (message: ReturnType<typeof run.frame>['messages'][number]) => boolean): boolean =>
    run.frame().messages.slice(0, run.frame().header.messages).some(test);
  const running = network.voters.filter(({ id }) => view(id).status === 'up');
  const latestTerm = Math.max(...running.map(({ term }) => term));
  const candidates = running.filter(({ id, term }) => term === latestTerm && view(id).role === 'candidate');
  const reachesLeader = network.leaders.filter((leader) => network.canFollow(leader, subject.id));

  return {
    '# wins term #(?: with (?:a vote|votes) from @)?': (id, term, voters = '') =>
      won(id, term) &&
      numbers(voters).every(
        (voter) =>
          voted(voter, id, term) || (server(voter).term === Number(term) && server(voter).votedFor === Number(id)),
      ),
    '# wins term # with votes from # servers': (id, term, count) =>
      won(id, term) &&
      all('voteCounted', id).filter(({ data }) => data.granted && !data.preVote && data.voter !== Number(id)).length >=
        Number(count),
    '# hands over to #, which wins term #': (from, id, term) =>
      won(id, term) && all('transferRequested', from).some(({ data }) => data.target === Number(id)),
    '# won an election first, which may have changed the logs': (id) => all('becomeLeader', id).length > 0,
    'It wins although @ ha(?:s a|ve) more up-to-date logs? and refuses? to vote for it': (ids) =>
      numbers(ids).every((id) =>
        all('voteDenied', id).some(({ data }) => data.candidate === subject.id && /log/i.test(data.reason.type)),
      ),
    '# appends a no-op as entry #': (id, index) =>
      termAt(Number(id), Number(index)) === server(id).term &&
      run.log(Number(id), Number(index), 1).entries[0]?.kind === 'noop',
    '# (?:cannot win|is not elected)': (id) => view(id).role !== 'leader' || view(id).status !== 'up',
    '# is already a leader': (id) => leadersBefore.includes(Number(id)),

    '# replicates % only to #': (leader, range, id) =>
      replicated(leader, range, id) && isOnlyOn([Number(leader), Number(id)], numbers(range).at(-1)),
    '# replicates % to #': replicated,
    '# stores %': (id, range) => {
      const [first = 0, last = first] = numbers(range);
      return (
        server(id).durableIndex >= last &&
        server(id).lastIndex === last &&
        !isOnlyOn([Number(id)], first - 1) === first > 1
      );
    },
    '# has %': hasAll,
    'its messages to the others are lost': () => network.members.every(({ id }) => id === subject.id || lostTo(id)),
    'its messages to @ are lost': (ids) => numbers(ids).every(lostTo),
    '% of term # (?:is|are) on # of # ([a-z ]+)(, too few to commit \\w+)?': (range, term, have, total, noun, tooFew) =>
      numbers(range).every((index) => {
        const holders = servers.filter(({ id }) => has(id, index, Number(term)));
        const tally = network.tally(holders, network.configurationOf(subject));
        const count = noun === 'servers' ? holders.length : tally.have;
        return count === Number(have) && tally.total === Number(total) && Boolean(tooFew) === count < tally.need;
      }),
    '# cannot commit an entry of an earlier term by counting its copies': (id) =>
      (termAt(Number(id), server(id).commitIndex + 1) ?? 0) < server(id).term,
    '# does not catch up': (id) =>
      view(id).status !== 'up' ||
      !reachesLeader.some(
        ({ id: leader, lastIndex, lastTerm }) =>
          view(leader).progress.some((one) => one.server === Number(id)) && has(Number(id), lastIndex, lastTerm),
      ),
    'There is nothing to replicate': () => all('sent').length === 0 && reachesLeader.length > 0,
    'Replication stops': () => move.kind === 'replicate',
    '# is no longer the leader': (id) => leadersBefore.includes(Number(id)) && view(id).role !== 'leader',

    'The vote splits ([\\d–]+) between @, so nobody wins term #': (votes, ids, term) =>
      all('becomeLeader').length === 0 &&
      numbers(ids).every(
        (id, i) => numbers(votes)[i] === servers.filter((one) => one.id === id || voted(one.id, id, term)).length,
      ),
    'The vote does not split': () => move.kind === 'splitVote',
    'The election is not over yet': () => all('becomeLeader').length === 0,
    '# is the only candidate in term #': (id, term) =>
      latestTerm === Number(term) && candidates.map((one) => one.id).join() === id,
    'no server becomes a candidate in a new term': () => candidates.length === 0,
    'a candidate needs no majority to win': () => !isRuleOn(run, 'majority'),
    'votes or vote requests are still in flight': () => run.messages().some(({ kind }) => /Vote/.test(kind)),

    '@ (?:is|are) still writing to disk': isWriting,
    'it is still writing to disk': () => subject.pendingWrites > 0,
    'the leader, #, is still writing to disk': (id) => view(id).role === 'leader' && isWriting(id),
    '@ ha(?:s a|ve) more up-to-date logs?': (ids) => numbers(ids).every(isAhead),
    '@ (?:has|have) just heard from a leader': (ids) =>
      numbers(ids).every((id) => network.leaders.some((leader) => network.carries(leader.id, id))),
    'it reaches only # of # [a-z ]+, and needs #': (have, total, need) =>
      Number(have) <= network.reachedBy(subject).length && Number(have) < Number(need) && Number(need) <= Number(total),
    'it is not running': () => view(subject.id).status !== 'up',
    'it is not a voter': () =>
      [subject, ...reachesLeader].some((one) => !network.configurationOf(one).voters.includes(subject.id)),
    'it reaches no leader': () =>
      reachesLeader.every(({ id }) => !view(id).progress.some((one) => one.server === subject.id)),
    'too few voters reach each other': () => running.filter((one) => network.hasQuorum(one)).length < 2,
    'the cluster has a working leader': () => network.leader !== undefined,
    'an early timeout could break a leader’s lease': () => run.experiment.cluster.options?.leaseDriftPermille != null,
    'messages are held, waiting to be delivered': () => isInFlight(({ arrivesMs }) => arrivesMs < 0),
    'the replies that it needs did not arrive in time': () => all('becomeLeader', subject.id).length === 0,
    'the entries did not reach it in time': () =>
      network.leaders.some(({ lastIndex, lastTerm }) => !has(subject.id, lastIndex, lastTerm)),
  };
}
