import type { Cluster } from '../../engine.js';
import type { EventView, Frame, LogWindow, Marker, RuleView, Selection } from '../../model/index.js';
import { eventBehind } from '../../state/causal-lookup.js';
import type { Mount } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { ExplainView } from './explain.js';
import { deedBehind, lastMessages } from './link-actions.js';

/** More entries than these wait in no log that somebody looks at. */
const MAX_WAITING = 48;

export interface Question {
  rules: readonly RuleView[];
  markers: readonly Marker[];
  /** Branch and id of the event that is being explained. */
  explained: readonly [branch: number, event: number] | null;
  /** What was asked about, if it was no event. */
  subject: Selection | null;
}

interface LinkAnswer {
  subject: Selection;
  branch: number;
  latest: number;
  deed: number | null;
  messages: readonly EventView[];
}

export const mount: Mount = (context) => {
  const why = new WhyPane(context);
  return {
    update(cluster) {
      const { summary, state } = context.store;
      why.update(cluster, {
        rules: summary.rules,
        markers: summary.markers,
        explained: state.explained,
        subject: state.subject,
      });
    },
  };
};

/** Asks the cluster for what the panel of reasons shows. */
class WhyPane {
  readonly #view: ExplainView;
  /** What was found out about a link when it was asked about, and after which deed. */
  #link: LinkAnswer | null = null;
  /** The event that has made a server what it is, if one has, and what the server was then. */
  #server: { subject: Selection; state: string; event: number | null } | null = null;

  constructor(host: PanelHost) {
    this.#view = new ExplainView(host);
  }

  update(cluster: Cluster, { rules, markers, explained, subject }: Question): void {
    const frame = cluster.frame();
    const { branch } = frame.header;
    const link = subject?.kind === 'link' ? this.#askAbout(cluster, subject, markers) : null;
    // The same number means another event on another branch.
    const asked = explained?.[0] === branch ? explained[1] : null;
    const event = link ? link.deed : (asked ?? this.#lastTurn(cluster, explained ? null : subject, markers));
    this.#view.update({
      scene: {
        frame,
        servers: frame.servers.map(({ id }) => cluster.inspect(id)),
        majority: rules.some(({ name, on }) => name === 'majority' && on),
        waiting: waitingEntries(cluster, frame),
      },
      markers,
      chain: event === null ? null : cluster.explain(event),
      // Of what was asked about on another branch nothing is known here.
      subject: explained && event === null ? null : subject,
      messages: link?.messages ?? [],
    });
  }

  /** The answer stays while the user follows it to other moments; on another branch it may be another one. */
  #askAbout(cluster: Cluster, subject: Extract<Selection, { kind: 'link' }>, markers: readonly Marker[]) {
    const { branch } = cluster.frame().header;
    const latest = markers.findLast(({ event }) => event === 'acted')?.id ?? -1;
    const last = this.#link;
    if (last?.subject === subject && last.branch === branch && last.latest === latest) return last;
    const deed = deedBehind(cluster, subject, markers);
    this.#link = { subject, branch, latest, deed, messages: lastMessages(cluster, subject) };
    return this.#link;
  }

  /** Nothing had happened to a server when it was asked about. Since then something may have. */
  #lastTurn(cluster: Cluster, subject: Selection | null, markers: readonly Marker[]): number | null {
    if (subject?.kind !== 'server') return null;
    const { header, servers } = cluster.frame();
    const { role, term, status } = servers[subject.id - 1] ?? {};
    if (!role && !term && !status) return null;
    const latest = markers.findLast(({ server, step }) => server === subject.id && step <= header.step)?.id;
    const state = `${header.branch} ${role} ${term} ${status} ${latest}`;
    if (this.#server?.subject !== subject || this.#server.state !== state)
      this.#server = { subject, state, event: eventBehind(cluster, subject, markers) };
    return this.#server.event;
  }
}

/** What each leader has not committed yet. */
function waitingEntries(cluster: Cluster, { servers }: Frame): Map<number, LogWindow['entries']> {
  const leaders = servers.filter(({ role, commitIndex, lastIndex }) => role === 3 && commitIndex < lastIndex);
  return new Map(leaders.map(({ id, commitIndex }) => [id, cluster.log(id, commitIndex + 1, MAX_WAITING).entries]));
}
