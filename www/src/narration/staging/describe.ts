// Says what came of a staging move, for the Sandbox's sentence and for a post.

import { hasMajorityRule, isRuleOn } from '../../analysis/cluster/majority.js';
import { stateAt } from '../../analysis/events/step-events.js';
import type { EventView, FrameServer } from '../../analysis/index.js';
import { type Milestone, type MilestoneType, milestonesAround } from '../../analysis/milestones/index.js';
import { compareLogs, isUp } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { RecordedMove } from '../../analysis/staging-move.js';
import { ROLE } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { leaderFor } from '../../moves/staging/offer.js';
import { firstReplicated, isStoredElsewhere, stagedEntry } from '../../moves/staging/staged-entries.js';
import { languageIn } from '../../util/language.js';
import type { Names } from '../moves/situation.js';
import { listServers } from '../phrases/counts.js';
import { chinese, english } from './strings.js';

type ServerNames = Pick<Names, 'tag' | 'serverName'>;

interface Tense {
  /** Whether the run has gone on since the move. */
  isPast?: boolean;
}

export const stagingWords = (t: ServerNames, { isPast = false }: Tense = {}): typeof chinese =>
  languageIn(t.tag) === 'zh' ? chinese : english(isPast);

/** The first sentence has the result, and the others add details. The run must be at the move's end, or later. */
export function describeStaging(run: Run, recorded: RecordedMove, t: ServerNames, tense: Tense = {}): string[] {
  return new Report(run, recorded, t, tense).sentences().filter((one) => typeof one === 'string');
}

type Sentences = (string | false | undefined)[];

class Report {
  readonly #run: Run;
  readonly #recorded: RecordedMove;
  readonly #t: ServerNames;
  readonly #words: typeof chinese;

  constructor(run: Run, recorded: RecordedMove, t: ServerNames, tense: Tense) {
    this.#run = run;
    this.#recorded = recorded;
    this.#t = t;
    this.#words = stagingWords(t, tense);
  }

  sentences(): Sentences {
    const { move, outcome } = this.#recorded;
    const words = this.#words;
    if (move.kind === 'splitVote') return [outcome === 'done' ? this.#tie() : this.#noTie()];
    if (move.kind === 'replicate')
      return outcome === 'done' ? this.#replication(move.server) : [this.#unfinishedReplication(move.server)];
    const name = this.#t.serverName(move.server);
    if (outcome === 'done') return this.#win(move.server);
    if (outcome === 'needless') return [words.alreadyLeads(name)];
    const isOpen = outcome === 'held' || outcome === 'gaveUp' || outcome === 'lease';
    return [(isOpen ? words.notElected : words.cannotWin)(name, this.#reason())];
  }

  #reason(): string {
    const { move, outcome, servers } = this.#recorded;
    const words = this.#words;
    if (outcome === 'logBehind') return words.betterLogs(this.#names(servers), servers.length);
    if (outcome === 'leaderAlive' && servers.length > 0) return words.loyal(this.#names(servers), servers.length);
    if (outcome === 'noMajority' && move.kind !== 'splitVote') {
      const network = this.#network();
      const server = this.#server(move.server);
      const configuration = network.configurationOf(leaderFor(network, server) ?? server);
      return words.reachesTooFew(network.tally(network.reachedBy(server), configuration));
    }
    return words.reasons[outcome === 'done' || outcome === 'needless' ? 'gaveUp' : outcome];
  }

  #win(id: number): Sentences {
    const words = this.#words;
    const name = this.#t.serverName;
    const { term, lastIndex, lastTerm } = this.#server(id);
    const rival = this.#during('elected').find(({ server }) => server !== id);
    const former = this.#events('transferRequested').find(({ data }) => data.target === id)?.server;
    const [candidacy] = this.#events('becomeCandidate', id, 0, 1);
    const voters = this.#events('voteCounted', id, candidacy?.id).flatMap(({ data }) =>
      data.granted && !data.preVote && data.voter !== id ? data.voter : [],
    );
    const isTransfer = former && !this.#events('electionTimeout', id).length;
    const refusals = this.#during('voteRefused').filter(
      (one) => one.server === id && one.term === term && one.why === 'logBehind',
    );
    const refusers = [...new Set(refusals.map(({ voter }) => voter))];
    return [
      isTransfer
        ? words.takesOver(name(former), name(id), term)
        : words.wins(name(id), term, this.#names(voters), voters.length),
      rival
        ? words.rivalWon(name(rival.server))
        : refusers.length > 0 && words.winsDespite(this.#names(refusers), refusers.length),
      lastTerm === term && words.appendsNoOp(name(id), lastIndex),
    ];
  }

  #replication(id: number): Sentences {
    const words = this.#words;
    const name = this.#t.serverName;
    const [leaderId = id] = this.#recorded.servers;
    const first = firstReplicated(this.#run, this.#recorded, id);
    const leader = { ...this.#server(leaderId) };
    const entries = words.entries(first, leader.lastIndex);
    const isShared = isStoredElsewhere(stateAt(this.#run, this.#recorded.end), leaderId, leader.lastIndex, id);
    const summary =
      id === leaderId
        ? this.#withheld(id, first, entries)
        : (isShared ? words.replicates : words.replicatesOnly)(name(leaderId), entries, name(id));
    const staged = stagedEntry(this.#run, this.#recorded);
    if (!staged) return [summary];
    const { entry, last, tally } = staged;
    const state = stateAt(this.#run, this.#recorded.end);
    const isBlocked = tally.have >= tally.need && entry.term < leader.term && isRuleOn(state, 'commitCurrentTermOnly');
    return [summary, words.copies(entry.index, last, entry.term, tally), isBlocked && words.olderTerm(name(leaderId))];
  }

  /** Names only the losses that the events show. A move of 0.1.9 could end before anything was sent. */
  #withheld(leader: number, first: number, entries: string): string {
    const words = this.#words;
    const name = this.#t.serverName(leader);
    const losses = this.#events('lost').filter(
      ({ data }) =>
        data.from === leader &&
        (data.kind === 'InstallSnapshot' || (data.entries > 0 && data.index + data.entries >= first)),
    );
    const receivers = [...new Set(losses.map(({ data }) => data.to))];
    if (receivers.length === 0) return words.stores(name, entries);
    const isAll = this.#network().members.every(({ id }) => id === leader || receivers.includes(id));
    return words.keeps(name, entries, isAll ? words.others : this.#names(receivers));
  }

  #unfinishedReplication(id: number): string {
    const { outcome, servers, begin } = this.#recorded;
    const words = this.#words;
    const name = this.#t.serverName;
    if (outcome === 'needless') return words.nothingToReplicate;
    if (outcome === 'noLeader') {
      const state = stateAt(this.#run, begin);
      const former = leaderFor(new Reach(this.#run, state), state.frame().servers[id - 1] as FrameServer);
      if (former) return words.deposed(name(former.id));
    }
    const [leaderId] = servers;
    if (!leaderId) return words.notReplicated(name(id), this.#reason());
    const [server, leader] = [{ ...this.#server(id) }, { ...this.#server(leaderId) }];
    const writers = [...new Set([id, leaderId])].filter((one) => this.#server(one).pendingWrites > 0);
    if (compareLogs(server, leader) !== 0 || writers.length === 0) {
      const reason = writers.includes(id) ? words.writing(words.it, 1) : words.entriesLate;
      return words.notReplicated(name(id), outcome === 'gaveUp' ? reason : this.#reason());
    }
    const entries = words.entries(firstReplicated(this.#run, this.#recorded, id), leader.lastIndex);
    const alone = writers.includes(id) ? words.it : words.theLeader(name(leaderId));
    const subject = writers.length > 1 ? this.#names(writers) : alone;
    return words.notPersisted(name(id), entries, words.writing(subject, writers.length));
  }

  /** A note says only that the move gave up, so the reason comes from the events and the state at its end. */
  #noTie(): string {
    const { outcome, end } = this.#recorded;
    const words = this.#words;
    const [win] = this.#events('becomeLeader');
    if (win?.server) return words.noTie(words.winner(this.#t.serverName(win.server), win.data.term));
    if (outcome !== 'gaveUp') return words.noTie(this.#reason());
    if (!hasMajorityRule(stateAt(this.#run, end))) return words.noTie(words.needsNoMajority);
    const voters = this.#network().voters.filter(isUp);
    const writers = voters.filter(({ pendingWrites }) => pendingWrites > 0).map(({ id }) => id);
    if (writers.length > 0) return words.undecided(words.writing(this.#names(writers), writers.length));
    const term = Math.max(...voters.map((one) => one.term));
    const [first, second] = voters.filter((one) => one.role === ROLE.candidate && one.term === term);
    if (second) return words.undecided(words.votesLate);
    return words.noTie(first ? words.onlyCandidate(this.#t.serverName(first.id), term) : words.noCandidate);
  }

  #tie(): string {
    const { servers: candidates, end } = this.#recorded;
    const { servers } = stateAt(this.#run, end).frame();
    const { term } = this.#server(candidates[0] ?? 1);
    const votes = candidates.map((id) => servers.filter((one) => one.term === term && one.votedFor === id).length);
    return this.#words.tie(this.#names(candidates), votes.join('–'), term);
  }

  /** At the end of the move. */
  #network(): Reach {
    return new Reach(this.#run, stateAt(this.#run, this.#recorded.end));
  }

  /** As it is at the end of the move. */
  #server(id: number): FrameServer {
    return stateAt(this.#run, this.#recorded.end).frame().servers[id - 1] as FrameServer;
  }

  #during<T extends MilestoneType>(type: T): Milestone<T>[] {
    const { begin, end } = this.#recorded;
    return milestonesAround(this.#run, begin)
      .of(type, begin)
      .filter(({ step }) => step <= end);
  }

  /** The events up to the end of the move, newest first. By default they start with the move. */
  #events<K extends EventView['kind']>(
    kind: K,
    server?: number,
    since = stateAt(this.#run, this.#recorded.begin).frame().header.events,
    limit = 1_000,
  ): Extract<EventView, { kind: K }>[] {
    const query = { since, limit, kinds: [kind], ...(server && { server }) };
    return stateAt(this.#run, this.#recorded.end).lastEvents(query) as Extract<EventView, { kind: K }>[];
  }

  #names(ids: readonly number[]): string {
    const names = ids.toSorted((a, b) => a - b).map((id) => this.#t.serverName(id));
    return listServers[languageIn(this.#t.tag)](names);
  }
}
