import { readMembership } from '../../analysis/cluster/membership.js';
import { markersOf } from '../../analysis/events/marker-feed.js';
import { isSpare } from '../../analysis/index.js';
import type { ClientFact, DesignLabels } from '../../analysis/ring-facts.js';
import { can, type Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { reveals, targetsOf } from '../../scenario/presentation/highlight.js';
import type { Store } from '../../store/store.js';
import type { Actor } from '../../ui/actor.js';
import { childHost, type PanelContext, type RunPanel } from '../../ui/panel.js';
import { messagesAtRest } from '../shared/cluster/at-rest.js';
import { readData, withCommonQuality } from '../shared/cluster/facts.js';
import { withRefusedChange } from '../shared/cluster/refused-change.js';
import { clientsInPost, finalServers, laterServers, lossesShown } from './in-post.js';
import { Losses } from './messages/losses.js';
import { type RingHooks, RingView } from './ring.js';
import { RING_STYLES } from './style.js';
import { VoterSlot } from './voters/slot.js';

export const showsQuorums = ({ state }: Store): boolean => state.quorums || reveals(state.highlight, 'quorums');

/** The servers, their links, the messages in flight and the clients. */
export function mountRing(
  context: PanelContext<CoreStrings>,
  labelsOf?: (run: Run) => DesignLabels,
  hooks: Omit<RingHooks, 'invalidate'> = { toggleMenu() {} },
  actor?: Actor,
): RunPanel & Pick<RingView, 'avoid'> {
  const { store, invalidate } = context;
  const { canAct, hasGestures, hasInspector, thinsMessages } = store.surface;
  const style = RING_STYLES[store.surface.ring];
  const answersExpire = style.expiresAnswers && !labelsOf;
  const ring = new RingView(childHost(context, 'ring-view'), { invalidate, ...hooks });
  const losses = new Losses();
  const voters = new VoterSlot(context, style);
  let facts: ReturnType<typeof readFacts> | undefined;

  let lastMembers = '';

  /** The servers that get a place in advance. */
  function findReservedServers(run: Run): number[] {
    // A reader's moves keep the seats of the story.
    if (style.seats === 'story') return store.moves?.count && facts ? facts.reserved : laterServers(run);
    if (style.seats === 'none' || !run.frame().servers.some(isSpare)) return [];
    return store.moves?.changesMembership ? run.frame().servers.map(({ id }) => id) : finalServers(run);
  }

  /** Reads the data that the frame does not contain. During playback this runs ten times a second. */
  function readFacts(run: Run) {
    const { summary } = store;
    const named = targetsOf(store.state.highlight, 'client').map(({ name }) => name);
    const data = readData(run, named, store.story?.given);
    data.clients = withRefusedChange(data.clients, markersOf(run), run, context.t);
    // Once the reader has made a move, show only the latest requests, because the earlier responses would pile up.
    const sinceMs = (store.moves?.count && data.clients[0]?.operation.calledMs) || 0;
    const freePlay = hooks.freePlay?.applies() ? hooks.freePlay : undefined;
    // Old answers stay while a client is highlighted or a caption is shown, which may refer to them.
    const keepsAnswers = named.length > 0 || store.playback?.caption;
    const isShown = (client: ClientFact) =>
      client.operation.calledMs >= sinceMs &&
      (!freePlay || keepsAnswers || freePlay.isRecent(client, run.frame().header.timeMs));
    return {
      isFreePlay: freePlay !== undefined,
      display: displayOf(run),
      clearLosses: freePlay?.clearLosses,
      run,
      ...data,
      clients: (answersExpire ? clientsInPost(run, data.clients, store.state.highlight) : data.clients).filter(isShown),
      moreWaiting: sinceMs > 0 ? 0 : data.moreWaiting,
      membership: readMembership(run),
      reserved: findReservedServers(run),
      highlight: store.state.highlight,
      quorums: showsQuorums(store) ? summary.facts.quorums : null,
      links: withCommonQuality(summary.facts.links, run.frame().header.servers),
    };
  }

  function draw(run: Run, isExport = false): void {
    const { picked, still, playing, highlight } = store.state;
    const acts = actor ? actor.canAct() : can(run, 'act');
    const selection = hasInspector ? store.state.selection : null;
    const isNew = run !== facts?.run;
    const frame = run.frame();
    // Read the facts again when membership changes, so that a server's role and its configuration come from the same step.
    const members = frame.servers.map(({ member, voters }) => `${member} ${voters}`).join();
    if (!facts || isNew || !playing || highlight !== facts.highlight || members !== lastMembers) facts = readFacts(run);
    lastMembers = members;
    // Servers jump to their places in a new run, except in a playable figure, where a reader's first move continues in another run.
    const jumps = still || isExport || (isNew && !(style.alwaysGlides && store.moves));
    const { story } = store;
    const atRest = thinsMessages && !store.isInMotion && !labelsOf ? messagesAtRest(run, story, highlight) : null;
    ring.update({
      atRest,
      isOffered: actor && !playing ? ({ id }) => actor.hasMoves?.(run, { kind: 'message', id }) === true : undefined,
      ...facts,
      emphasisOf: facts.isFreePlay && !isExport ? hooks.freePlay?.emphasisOf(run) : undefined,
      frame,
      selection,
      picked,
      playing,
      still,
      jumps,
      style,
      hasCaption: Boolean(store.playback?.caption),
      isAsking: store.state.lessonPage === 'question',
      interactive: canAct && acts,
      hasGestures: acts && (actor?.partitions?.areOffered() ?? hasGestures),
      voters: labelsOf ? { room: 0 } : voters.read(run, facts.membership, facts.isFreePlay),
      design: labelsOf?.(run) ?? null,
      losses: lossesShown(losses.recent(run, frame), story, atRest),
    });
  }

  return {
    frame: (run) => draw(run),
    update(run) {
      if (store.state.playing && facts?.run === run) facts = readFacts(run);
    },
    figure() {
      if (store.run) draw(store.run, true);
      // The next frame restores the emphasis.
      if (facts?.isFreePlay) invalidate();
      return voters.isLoading ? null : ring.svg;
    },
    avoid: (elements) => ring.avoid(elements),
    dispose: () => ring.dispose(),
  };
}
