import { html, render, svg } from 'lit';
import type { Strings } from '../i18n/index.js';
import { type Highlight, hasServer, targetsOf } from '../model/highlight.js';
import type { ContrastServer, OperationView } from '../model/index.js';
import type { ClientFact } from '../model/stage-facts.js';
import { staleReads } from '../model/stale-reads.js';
import { serverMenu } from '../panels/baseline/actions.js';
import { LINE, linkMark, messageMark, RADIUS, serverLabel, serverMark } from '../panels/baseline/marks.js';
import { type BaselineProps, linksOf, roleOf, valuesOf } from '../panels/baseline/props.js';
import { clientMarks } from '../panels/stage/client-mark.js';
import { type Geometry, layOut, placeOf } from '../panels/stage/geometry.js';
import { Menu, type MenuContent } from '../ui/menu.js';

/** The clients of this many of the latest operations can be shown. */
const RECENT = 20;
/** The labels of more messages than this would cover each other. */
const MAX_LABELS = 4;

/** The servers of a baseline design with their values and menus, the links, the messages in flight, and the clients. */
export class BaselineStage {
  readonly #root: HTMLElement;
  readonly #t: Strings;
  readonly #observer: ResizeObserver;
  readonly #menu: Menu;
  #size: { width: number; height: number };

  /** `invalidate` asks for another `update`. */
  constructor(root: HTMLElement, t: Strings, invalidate: () => void) {
    this.#root = root;
    this.#t = t;
    this.#menu = new Menu(root);
    const measure = () => ({ width: root.clientWidth, height: root.clientHeight });
    this.#size = measure();
    this.#observer = new ResizeObserver(() => {
      this.#size = measure();
      invalidate();
    });
    this.#observer.observe(root);
  }

  update(props: BaselineProps, operations: readonly OperationView[], highlight: Highlight): void {
    const { view, words } = props;
    const { servers, messages, timeMs } = view;
    const geometry = this.#geometry(servers);
    const at = (id: number) => placeOf(geometry, id);
    const clients = clientMarks(latestRequests(operations, timeMs), highlight, geometry, this.#t);
    const isNamed = (a: number, b: number) => targetsOf(highlight, 'link').some((one) => one.a === a && one.b === b);
    const menuOf = (server: ContrastServer) => serverMenu(props, server, operations);
    const marks = servers.map((server) => {
      const { id } = server;
      const toggle = (event: Event) => this.#toggleMenu(event, menuOf(server));
      return svg`
        <g class="replica-mark ${roleOf(server)} ${hasServer(highlight, id) ? 'highlighted' : ''}" part="node" data-server=${id} transform="translate(${at(id).x} ${at(id).y})"
          role="button" tabindex="0" aria-haspopup="menu" aria-label=${words.server(id, words.role[roleOf(server)], valuesOf(server).join(', ') || words.noData)}
          @click=${toggle} @keydown=${(event: KeyboardEvent) => ['Enter', ' '].includes(event.key) && toggle(event)}>${serverMark(server)}</g>
        <g class="replica-label ${roleOf(server)}" aria-hidden="true" transform="translate(${at(id).x} ${at(id).y})">${serverLabel(props, server)}</g>`;
    });
    render(
      html`
        <svg class="baseline-stage" part="stage" role="group" aria-label=${words.servers}>
          ${linksOf(view).map(({ a, b, isCut }) => linkMark(at(a), at(b), isCut, isNamed(a, b)))}
          ${clients.map(({ line }) => line)} ${marks} ${clients.map(({ mark }) => mark)}
          ${messages.map((one) => messageMark(one, at(one.from), at(one.to), timeMs, messages.length <= MAX_LABELS))}
        </svg>`,
      this.#root,
    );
    const subject = servers[Number(this.#menu.opener?.getAttribute('data-server')) - 1];
    if (subject) this.#menu.update(menuOf(subject));
  }

  dispose(): void {
    this.#menu.close();
    this.#observer.disconnect();
  }

  #toggleMenu(event: Event, content: MenuContent): void {
    event.preventDefault();
    event.stopPropagation();
    const opener = event.currentTarget as SVGElement;
    const wasOpen = this.#menu.opener === opener;
    this.#menu.close();
    if (wasOpen) return;
    this.#menu.open(content, {
      opener,
      beside: opener.getBoundingClientRect(),
      side: 'right',
      within: this.#root.closest('.playground') ?? this.#root,
      byKeyboard: (event as UIEvent).detail === 0,
    });
  }

  /** The Raft stage's room for clients, and between them the corners of a regular polygon with S1 on top. */
  #geometry(servers: readonly ContrastServer[]): Geometry {
    const { width, height } = this.#size;
    const ids = servers.map(({ id }) => id);
    const geometry = layOut({ width, height, groups: [ids], hasClients: true, hasFooter: false });
    const angleOf = (id: number) => (2 * Math.PI * (id - 1)) / ids.length;
    const depth = Math.max(1, ...ids.map((id) => 1 - Math.cos(angleOf(id))));
    const top = geometry.top + RADIUS + 12;
    const bottom = height - RADIUS - 3 * LINE - 4;
    const rx = Math.min(width / 2 - geometry.gutter - 45, height * 0.8);
    const place = (id: number) => ({
      ...placeOf(geometry, id),
      x: width / 2 + rx * Math.sin(angleOf(id)),
      y: top + ((bottom - top) * (1 - Math.cos(angleOf(id)))) / depth,
    });
    return { ...geometry, places: new Map(ids.map((id) => [id, place(id)])) };
  }
}

/** Each client's latest operation, the newest first. */
function latestRequests(operations: readonly OperationView[], timeMs: number): ClientFact[] {
  const stale = staleReads(operations, timeMs);
  return [...new Map(operations.slice(-RECENT).map((operation) => [operation.client, operation])).values()]
    .sort((a, b) => b.id - a.id)
    .map((operation) => ({ operation, server: operation.server, stale: stale.includes(operation) }));
}
