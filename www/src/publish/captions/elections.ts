// Writes the captions that say why an election starts, how it ends, and why a leader steps down. A server that keeps failing for one
// reason is mentioned once.

import { isNetworkChange } from '../../analysis/action-kinds.js';
import { stateAt } from '../../analysis/events/step-events.js';
import type { EventView } from '../../analysis/index.js';
import type { Milestone } from '../../analysis/milestones/index.js';
import { isCandidate } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import { ROLE } from '../../engine/frame.js';
import type { Situation } from '../../narration/moves/situation.js';
import { stagingWords } from '../../narration/staging/describe.js';
import { type Campaign, campaignsOf } from './campaigns.js';
import { type CaptionDraft, type EventOf, sortedIds, type Topic } from './draft.js';
import type { Timeout } from './post-strings.js';
import { subjectOfLatest } from './subjects.js';

type RefusalReason = 'leaderAlive' | 'logBehind';

/** Sentences that are only written if their step is selected. */
interface Planned {
  step: number;
  topic?: Topic;
  /** They tell of the latest event of these kinds at one of these servers. */
  about: [kinds: EventView['kind'][], servers: number[]];
  write(now: Situation): (string | false | undefined)[];
}

const aboutStart = ({ server, startsWithPreVote }: Campaign): Planned['about'] => [
  [startsWithPreVote ? 'becomePreCandidate' : 'becomeCandidate'],
  [server],
];

export function tellElections(draft: CaptionDraft): void {
  const planned = new ElectionPlan(draft).all();
  const selected = draft.select(planned);
  for (const [i, { step, topic = 'election', about, write }] of selected.entries()) {
    const previous = selected[i - 1]?.step ?? step;
    const hasGap = planned.some((one) => previous < one.step && one.step < step);
    const now = draft.seekTo(step);
    draft.add('move', hasGap && draft.words.moreElections);
    draft.add(topic, ...write(now));
    draft.about(topic, subjectOfLatest(draft, ...about, step));
  }
}

class ElectionPlan {
  readonly #draft: CaptionDraft;
  readonly #campaigns: Campaign[];
  readonly #planned: Planned[] = [];
  /** The campaigns whose start has a caption of its own. */
  readonly #announced: Campaign[] = [];
  readonly #toldFailures = new Set<string>();

  constructor(draft: CaptionDraft) {
    this.#draft = draft;
    this.#campaigns = campaignsOf(draft);
  }

  all(): Planned[] {
    const draft = this.#draft;
    for (const campaign of this.#campaigns) this.#plan(campaign);
    for (const one of draft.milestones('steppedDown')) this.#planStepDown(one);
    for (const { step, server } of draft.milestones('transferAborted'))
      this.#planned.push({
        step,
        about: [['transferAborted'], [server]],
        write: (now) => [draft.words.transferAborted(now.name(server))],
      });
    // A staging move tells its own elections.
    return this.#planned.filter(({ step }) => !draft.stagedAt(step));
  }

  #plan(campaign: Campaign): void {
    const draft = this.#draft;
    const { step, server, term, wonAt, lost } = campaign;
    if (wonAt !== undefined) {
      if (this.#formerLeader(campaign) === undefined) this.#announce(campaign);
      this.#planned.push({
        step: wonAt,
        about: [['becomeLeader'], [server]],
        write: (now) => this.#describeWin(now, campaign, wonAt),
      });
      return;
    }
    if (step <= draft.span.start || draft.stagedAt(step) || this.#planHopeless(campaign)) return;
    const split = draft.milestones('splitVote').find((one) => one.term === term && one.candidates.includes(server));
    if (split && !campaign.isPreVote) this.#planSplit(campaign, split);
    else if (!this.#planRefusals(campaign)) {
      const isBeaten = draft
        .milestones('elected')
        .some((one) => one.term >= term && one.step <= (lost?.step ?? draft.span.end));
      if (isBeaten && !this.#isForced(campaign)) return;
      if (lost && !this.#isNews(campaign, `${lost.why} ${server}`)) return;
      if (this.#announce(campaign) && lost) this.#planLoss(lost);
    }
  }

  /**
   * Plans one caption for a removed server or one without a majority in reach, which fails in every term. Returns whether the campaign
   * is such a case.
   */
  #planHopeless(campaign: Campaign): boolean {
    const { run, words } = this.#draft;
    const { step, server } = campaign;
    const state = stateAt(run, step);
    const network = new Reach(run, state);
    const candidate = state.frame().servers[server - 1];
    if (network.membership.servers[server - 1]?.exit === 'removed') {
      const key = `removed ${server}`;
      if (this.#isForced(campaign)) this.#announce(campaign);
      else if (!this.#toldFailures.has(key)) {
        this.#toldFailures.add(key);
        this.#planned.push({
          step,
          about: aboutStart(campaign),
          write: (now) => [words.removedCampaigns(now.name(server))],
        });
      }
      return true;
    }
    if (!candidate || network.hasQuorum(candidate)) return false;
    const tally = network.reachOf(candidate);
    if (this.#isNews(campaign, `noQuorum ${network.reachedBy(candidate).map(({ id }) => id)}`))
      this.#planned.push({
        step,
        about: aboutStart(campaign),
        write: (now) => [this.#describeStart(now, campaign), words.cannotWin(tally)],
      });
    return true;
  }

  #planSplit(campaign: Campaign, { term, candidates, lastReplyStep }: Milestone<'splitVote'>): void {
    const { words } = this.#draft;
    this.#announce(campaign);
    if (this.#toldFailures.has(`split ${term}`)) return;
    this.#toldFailures.add(`split ${term}`);
    this.#planned.push({
      step: lastReplyStep,
      about: [['voteCounted'], candidates],
      write: (now) => {
        const others = candidates.filter(
          (id) => !this.#announced.some((one) => one.server === id && one.term === term),
        );
        const joinsFirst = others.length > 0 && others.length < candidates.length;
        return [
          joinsFirst
            ? words.joinSplitVote(now.names(others), others.length, term)
            : words.splitVote(now.names(candidates), candidates.length, term),
        ];
      },
    });
  }

  /** Plans a caption at the last refusal, although the candidate gives up only later. Returns whether there were refusals. */
  #planRefusals(campaign: Campaign): boolean {
    const draft = this.#draft;
    const { server } = campaign;
    const nextWin = draft.milestones('elected').find(({ step }) => step > campaign.step)?.step;
    const deadline = Math.min(nextWin ?? Number.POSITIVE_INFINITY, draft.span.end + 1);
    const byReason = (['leaderAlive', 'logBehind'] as const)
      .map((why) => ({ why, refusals: campaign.refusals.filter((one) => one.why === why && one.step < deadline) }))
      .filter(({ refusals }) => refusals.length > 0);
    if (byReason.length === 0) return false;
    if (!this.#isNews(campaign, `${byReason.map(({ why }) => why)} ${server}`)) return true;
    const isAnnounced = this.#announce(campaign);
    this.#planned.push({
      step: Math.max(...byReason.flatMap(({ refusals }) => refusals.map(({ step }) => step))),
      about: [['voteDenied'], byReason.flatMap(({ why, refusals }) => this.#refusersOf(why, refusals).voters)],
      write: (now) => [
        !isAnnounced && this.#describeStart(now, campaign),
        ...byReason.map(({ why, refusals }) => this.#describeRefusals(now, campaign, why, refusals)),
      ],
    });
    return true;
  }

  #planLoss({ step, server, preVote, why, refusers }: Milestone<'electionLost'>): void {
    const write = (now: Situation) => [
      this.#draft.words.loses({
        candidate: now.name(server),
        isPreVote: preVote,
        why,
        voters: now.names(refusers),
        count: refusers.length,
      }),
    ];
    this.#planned.push({
      step,
      about:
        refusers.length > 0
          ? [['voteDenied'], refusers]
          : [['becomeFollower', 'becomePreCandidate', 'becomeCandidate'], [server]],
      write,
    });
  }

  #planStepDown({ step, server, term, cause }: Milestone<'steppedDown'>): void {
    const isHandedOver =
      cause.type === 'transfer' && this.#draft.milestones('elected').some((one) => one.term === term + 1);
    if (isHandedOver) return;
    const write = (now: Situation) =>
      this.#lastJump(server, step) === step
        ? [this.#draft.words.jumpDeposes(now.name(server))]
        : [
            now.words.stepsDown(now.name(server), cause, (id) => now.name(id)),
            now.network.leaders.length === 0 && now.words.noLeader,
          ];
    this.#planned.push({ step, topic: 'stepDown', about: [['becomeFollower'], [server]], write });
  }

  /** Gives the start a caption if the user forced it, or if it is the first since a move or a win. Returns whether it did. */
  #announce(campaign: Campaign): boolean {
    const draft = this.#draft;
    const { step } = campaign;
    if (step <= draft.span.start || draft.stagedAt(step)) return false;
    const isEarlier = (one: { step: number }): boolean => one.step < step;
    const since = Math.max(
      ...[draft.span.moves, draft.milestones('elected')].map((all) => all.findLast(isEarlier)?.step ?? 0),
    );
    if (!this.#isForced(campaign) && this.#announced.some((one) => one.step > since)) return false;
    this.#announced.push(campaign);
    // A single voter wins at once, so the caption of the win covers the start.
    if (campaign.wonAt === step) return false;
    this.#planned.push({ step, about: aboutStart(campaign), write: (now) => [this.#describeStart(now, campaign)] });
    return true;
  }

  /** Whether a failure has not been told since the network or that server last changed. Afterwards it counts as told. */
  #isNews(campaign: Campaign, failure: string): boolean {
    const change = this.#draft.span.moves.findLast(
      ({ step, actions: [action] }) =>
        step < campaign.step &&
        (isNetworkChange(action) || (action?.type === 'restart' && action.server === campaign.server)),
    );
    const key = `${failure} ${change?.step}`;
    const isNew = !this.#toldFailures.has(key);
    this.#toldFailures.add(key);
    return isNew || this.#isForced(campaign);
  }

  /** The last step up to `until` at which a server's clock jumped forward, or 0. */
  #lastJump(server: number, until: number): number {
    const isJump = ({ data }: EventOf<'acted'>) => data.type === 'jumpClock' && data.server === server && data.ms > 0;
    return this.#draft.events('acted').findLast((one) => one.step <= until && isJump(one))?.step ?? 0;
  }

  #isForced({ step, server }: Campaign): boolean {
    if (this.#lastJump(server, step) === step) return true;
    return this.#draft.span.moves.some((move) => move.step === step - 1 && move.actions[0]?.type === 'timeout');
  }

  /** The leader that has told the server to start this election. */
  #formerLeader(campaign: Campaign): number | undefined {
    const { step, server } = campaign;
    if (this.#isForced(campaign) || this.#draft.events('electionTimeout').some((one) => one.step === step))
      return undefined;
    const request = this.#draft
      .events('transferRequested')
      .findLast((one) => one.step <= step && one.data.target === server);
    return request?.server ?? undefined;
  }

  #timeoutOf(now: Situation, campaign: Campaign): Timeout {
    const { run } = this.#draft;
    if (this.#isForced(campaign)) return { type: 'forced' };
    const former = this.#formerLeader(campaign);
    if (former !== undefined) return { type: 'transfer', leader: now.name(former) };
    const { step, server } = campaign;
    const state = stateAt(run, step - 1);
    const [reset] = state.lastEvents({ server, kinds: ['appendAccepted', 'appendRejected', 'electionTimeout'] });
    if (this.#lastJump(server, step) > (reset?.step ?? 0)) return { type: 'forced' };
    const before = state.frame().servers[server - 1];
    if (before?.leader && before.leader !== server) return { type: 'noHeartbeat', leader: now.name(before.leader) };
    return { type: before && isCandidate(before) ? 'again' : 'noLeader' };
  }

  #describeStart(now: Situation, campaign: Campaign): string {
    const { server, term, startsWithPreVote } = campaign;
    return this.#draft.words.starts(now.name(server), this.#timeoutOf(now, campaign), term, {
      isPreVote: startsWithPreVote,
    });
  }

  /** The voters that a sentence names. A leader, a follower and a server that has just restarted all give the reason `leaderAlive`. */
  #refusersOf(why: RefusalReason, refusals: Campaign['refusals']) {
    const all = refusals.flatMap(({ step, voter }) => {
      const state = stateAt(this.#draft.run, step - 1).frame().servers[voter - 1];
      return state ? { ...state } : [];
    });
    const others = why === 'leaderAlive' ? all.filter(({ role }) => role !== ROLE.leader) : all;
    return { others, voters: sortedIds((others.length > 0 ? others : all).map(({ id }) => id)) };
  }

  #describeRefusals(
    now: Situation,
    { server, isPreVote }: Campaign,
    why: RefusalReason,
    refusals: Campaign['refusals'],
  ): string {
    const { others, voters } = this.#refusersOf(why, refusals);
    const exact = others.length === 0 ? 'isLeader' : others.every(({ leader }) => leader !== 0) ? 'heardLeader' : why;
    return this.#draft.words.refuseVote({
      candidate: now.name(server),
      isPreVote,
      why: why === 'logBehind' ? why : exact,
      voters: now.names(voters),
      count: voters.length,
    });
  }

  #describeWin(now: Situation, campaign: Campaign, wonAt: number): (string | false)[] {
    const draft = this.#draft;
    const { server, term, step } = campaign;
    const [name, timeout, staging] = [now.name(server), this.#timeoutOf(now, campaign), stagingWords(draft.t)];
    if (timeout.type === 'transfer') return [staging.takesOver(timeout.leader, name, term)];
    const voters = sortedIds(
      draft
        .events('voteCounted')
        .filter((one) => one.server === server && step <= one.step && one.step <= wonAt)
        .flatMap(({ data }) => (data.granted && !data.preVote && data.voter !== server ? data.voter : [])),
    );
    const refusers = sortedIds(
      campaign.refusals.flatMap((one) => (one.why === 'logBehind' && one.step < wonAt ? one.voter : [])),
    );
    const isStartTold = step < wonAt && (this.#announced.includes(campaign) || draft.stagedAt(step));
    const subject = isStartTold ? name : draft.words.timesOutAnd(name, timeout);
    const sentences = [
      staging.wins(subject, term, now.names(voters), voters.length),
      refusers.length > 0 && staging.winsDespite(now.names(refusers), refusers.length),
    ];
    // Only what a new leader has inherited adds to the win.
    const news = draft.describe(['newLeader', 'rival'], wonAt - 1);
    return [...sentences, ...news.filter((text) => text !== now.words.newLeader(name))];
  }
}
