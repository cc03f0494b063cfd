// Says what came of a directed move, for the Sandbox's sentence and for a post.

import type { Run } from '../../../engine/run.js';
import type { RecordedMove } from '../../../model/directed-move.js';
import type { EventView, FrameServer } from '../../../model/index.js';
import { isRuleOn } from '../../../model/majority.js';
import { type Milestone, type MilestoneType, milestonesAround } from '../../../model/milestones/index.js';
import { Reach } from '../../../model/reach/reach.js';
import { stateAt } from '../../../model/step-events.js';
import { leaderFor } from '../../../moves/staging/offer.js';
import { firstReplicated, stagedEntry } from '../../../moves/staging/staged-entries.js';
import { languageIn } from '../../../util/language.js';
import type { Names } from '../situation.js';
import { en, zh } from '../strings.js';
import { chinese, english } from './strings.js';

type ServerNames = Pick<Names, 'tag' | 'serverName'>;

export const directedWords = (t: ServerNames, isPast = false): typeof chinese =>
  languageIn(t.tag) === 'zh' ? chinese : english(isPast);

/** The first sentence has the result, and the others add details. The run must be at the move's end, or later. */
export function describeDirected(run: Run, recorded: RecordedMove, t: ServerNames, isPast = false): string[] {
  return new Report(run, recorded, t, isPast).sentences().filter((one) => typeof one === 'string');
}

type Sentences = (string | false | undefined)[];

class Report {
  readonly #run: Run;
  readonly #recorded: RecordedMove;
  readonly #t: ServerNames;
  readonly #words: typeof chinese;

  constructor(run: Run, recorded: RecordedMove, t: ServerNames, isPast: boolean) {
    this.#run = run;
    this.#recorded = recorded;
    this.#t = t;
    this.#words = directedWords(t, isPast);
  }

  sentences(): Sentences {
    const { move, outcome } = this.#recorded;
    const words = this.#words;
    if (move.kind === 'splitVote')
      return [outcome === 'done' ? this.#tie() : words.noTie(outcome === 'gaveUp' ? words.uneven : this.#reason())];
    const name = this.#t.serverName(move.server);
    if (move.kind === 'replicate') {
      if (outcome === 'done') return this.#replication(move.server);
      return [outcome === 'needless' ? words.nothingToReplicate : words.notReplicated(name, this.#reason())];
    }
    if (outcome === 'done') return this.#win(move.server);
    if (outcome === 'needless') return [words.alreadyLeads(name)];
    const isOpen = outcome === 'held' || outcome === 'gaveUp' || outcome === 'lease';
    return [(isOpen ? words.notElected : words.cannotWin)(name, this.#reason())];
  }

  #reason(): string {
    const { move, outcome, servers, end } = this.#recorded;
    const words = this.#words;
    if (outcome === 'logBehind') return words.newerLogs(this.#names(servers), servers.length);
    if (outcome === 'leaderAlive' && servers.length > 0) return words.loyal(this.#names(servers), servers.length);
    if (outcome === 'noMajority' && 'server' in move) {
      const network = new Reach(this.#run, stateAt(this.#run, end));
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
        : refusers.length > 0 && words.refusedBy(this.#names(refusers), refusers.length),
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
    const summary =
      id === leaderId ? words.keeps(name(id), entries) : words.replicates(name(leaderId), entries, name(id));
    const staged = stagedEntry(this.#run, this.#recorded);
    if (!staged) return [summary];
    const { entry, tally } = staged;
    const state = stateAt(this.#run, this.#recorded.end);
    const isBlocked = tally.have >= tally.need && entry.term < leader.term && isRuleOn(state, 'commitCurrentTermOnly');
    return [summary, words.copies(entry.index, entry.term, tally), isBlocked && words.olderTerm(name(leaderId))];
  }

  #tie(): string {
    const { servers: candidates, end } = this.#recorded;
    const { servers } = stateAt(this.#run, end).frame();
    const { term } = this.#server(candidates[0] ?? 1);
    const votes = candidates.map((id) => servers.filter((one) => one.term === term && one.votedFor === id).length);
    return this.#words.tie(this.#names(candidates), votes.join('–'), term);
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
    return { en, zh }[languageIn(this.#t.tag)].servers(names, false);
  }
}
