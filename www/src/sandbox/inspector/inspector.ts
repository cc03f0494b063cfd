import { html, nothing, render, type TemplateResult } from 'lit';
import { parseConfiguration } from '../../analysis/cluster/configurations.js';
import type { Intervention } from '../../analysis/cluster/disks.js';
import { readMembership } from '../../analysis/cluster/membership.js';
import { isOldLeader } from '../../analysis/cluster/newest.js';
import {
  type Action,
  appearance,
  type Frame,
  type FrameServer,
  type LogEntryView,
  type MessageView,
  type Selection,
  type ServerView,
} from '../../analysis/index.js';
import { isRestoring } from '../../engine/frame.js';
import { can, type Run } from '../../engine/run.js';
import { exactMs } from '../../engine/wording/notation.js';
import { labelOf } from '../../moves/server-actions.js';
import {
  configurationName,
  serverConfigurationName,
  snapshotConfigurationName,
} from '../../scenario/presentation/configuration-names.js';
import { onePress } from '../../ui/controls/double-click.js';
import { PanelView } from '../../ui/view.js';
import { shownValue } from '../../util/shown-value.js';
import { messageActions } from './message-actions.js';
import { messageFate, messageNotes, removalNotes, serverNotes } from './notes.js';

/** The entries of an AppendEntries that are listed. */
const MAX_ENTRIES = 20;
/** The most peers that fit side by side, and the longest name that they may then have. */
const SIDE_BY_SIDE = { peers: 4, characters: 8 };

export interface InspectorState {
  run: Run;
  frame: Frame;
  selection: Selection | null;
  server: ServerView | null;
  message: MessageView | null;
}

/** The state of the selected server, message or link, and its common actions. */
export class InspectorView extends PanelView {
  update({ run, frame, selection, server, message }: InspectorState): void {
    const isCluster = can(run, 'cluster');
    const { t } = this;
    let content: TemplateResult;
    if (selection?.kind === 'server' && server) {
      content = this.#server(run, server, frame.servers[server.id - 1] as FrameServer, isCluster);
    } else if (selection?.kind === 'message') {
      content = message ? this.#message(message) : html`<p class="quiet">${messageFate(run, selection.id, t)}</p>`;
    } else if (selection?.kind === 'link') {
      content = this.#link(frame, selection.a, selection.b);
    } else {
      content = html`<p class="quiet">${t.nothingSelected}</p>`;
    }
    const { focused } = this;
    render(content, this.root);
    // If the focused button is gone, focuses the heading. Otherwise the focus would move to Crash, and the next Space or Enter would press
    // it.
    if (isCluster && focused && !focused.isConnected) this.root.querySelector('h3')?.focus({ preventScroll: true });
  }

  #button(action: Action, label: string, applies = true): TemplateResult {
    return html`<button type="button" class="small" data-act=${action.type} ?disabled=${!applies} @click=${onePress(() => this.emit('act', action))}>${label}</button>`;
  }

  #whyButton(subject: Selection): TemplateResult {
    return html`<button type="button" class="small" data-do="askWhy" @click=${() => this.emit('why', subject)}>${this.t.why}</button>`;
  }

  #serverButtons({ id, status }: ServerView, isCluster: boolean): TemplateResult {
    const why = this.#whyButton({ kind: 'server', id });
    if (!isCluster) return html`<div class="buttons">${why}</div>`;
    const type = status === 'crashed' ? 'restart' : 'crash';
    const crash = this.#button({ type, server: id }, labelOf(type, this.t));
    return html`<div class="buttons short">${crash} ${why}</div>`;
  }

  #server(run: Run, server: ServerView, raw: FrameServer, isCluster: boolean): TemplateResult {
    const { t } = this;
    const { id } = server;
    const look = appearance(raw);
    const status = readMembership(run).servers[id - 1];
    const isRemoved = status?.exit === 'removed';
    return html`
      <h3 tabindex=${isCluster ? -1 : nothing}><span class="dot ${look}" aria-hidden="true">${t.roleLetter[look]}</span> ${t.serverTitle(id, status?.intervention ?? look)}${isRemoved ? ` · ${t.cluster.removed}` : ''}</h3>
      ${this.#serverButtons(server, isCluster)}
      ${isOldLeader(raw, run.frame(), status?.peers) ? note(t.inspect.oldLeader(t.serverName(id))) : nothing}
      ${isCluster ? removalNotes(run, id, t).map(note) : nothing}
      <div class="server-state">
        <div>${this.#disk(server, raw)} ${serverNotes(run, server, t).map(note)}</div>
        <div>${this.#memory(run, server, raw, status?.intervention)}</div>
      </div>
      ${server.progress.length > 0 ? this.#progress(server) : nothing}
    `;
  }

  /** What survives a crash. */
  #disk(server: ServerView, raw: FrameServer): TemplateResult {
    const { t } = this;
    const { durable, disk, restoreLatencyMs } = server;
    const snapshot = isRestoring(raw) && disk.waiting > 0 ? null : server.snapshot;
    const words = t.inspect;
    // The engine does not report the term of the last persisted entry; it is known when disk and memory agree.
    const isSynced = durable.lastIndex === raw.lastIndex && disk.waiting === 0;
    const last =
      isSynced || durable.lastIndex === 0
        ? t.lastEntry(durable.lastIndex, raw.lastTerm)
        : words.index(durable.lastIndex);
    return html`
      <h4>${words.onDisk}</h4>
      <dl class="state-fields" data-kept="disk">
        ${field('currentTerm', durable.currentTerm)} ${field('votedFor', this.#name(durable.votedFor))}
        ${field(words.lastEntry, last)} ${snapshot ? field(t.snapshot, t.snapshotFact(snapshot)) : nothing}
        ${disk.lies ? field('fsync', words.unreliable) : nothing}
        ${restoreLatencyMs > 0 ? field(words.restoreTime, exactMs(restoreLatencyMs)) : nothing}
      </dl>
    `;
  }

  /** What a crash loses, including persistent state that has not reached the disk. */
  #memory(run: Run, server: ServerView, raw: FrameServer, intervention: Intervention | undefined): TemplateResult {
    const { t } = this;
    const words = t.inspect;
    const heading = html`<h4>${words.inMemory}</h4>`;
    if (server.status === 'crashed')
      return html`${heading}<p class="quiet">${intervention ? words.stopped : words.lost}</p>`;
    const { durable, currentTerm, votedFor } = server;
    const { firstRetainedIndex: first, lastIncludedIndex } = raw;
    const unsaved = (name: string, value: string | number) =>
      field(name, html`${value} <span class="unsaved">${words.notOnDisk}</span>`);
    const state = Object.entries(server.state).map(
      ([key, value]) => html`<code>${t.isLabel(key, value) ? key : `${key} = ${shownValue(value)}`}</code> `,
    );
    return html`
      ${heading}
      <dl class="state-fields" data-kept="memory">
        ${field('commitIndex', server.commitIndex)} ${field('lastApplied', server.lastApplied)}
        ${field(t.leaderKnown, this.#name(server.leader))} ${field(t.voters, this.#named(t.configuration(server.configuration), serverConfigurationName(run, server.id, t)))}
        ${field(t.stateMachine, state.length === 0 ? t.empty : state)}
        ${server.snapshotBegun === null ? nothing : field(t.takingSnapshot, t.upTo(server.snapshotBegun))}
        ${isRestoring(raw) ? field(words.restoring, t.upTo(lastIncludedIndex)) : nothing}
        ${first <= lastIncludedIndex ? field(words.kept, first < lastIncludedIndex ? `${first}–${lastIncludedIndex}` : first) : nothing}
        ${server.lease === null ? nothing : field(t.lease, server.lease ? t.leaseHeld : t.none)}
        ${currentTerm === durable.currentTerm ? nothing : unsaved('currentTerm', currentTerm)}
        ${votedFor === durable.votedFor ? nothing : unsaved('votedFor', this.#name(votedFor))}
        ${raw.lastIndex === durable.lastIndex ? nothing : unsaved(words.lastEntry, t.lastEntry(raw.lastIndex, raw.lastTerm))}
      </dl>
    `;
  }

  #progress({ progress }: ServerView): TemplateResult {
    const { t } = this;
    const peers = progress.map(({ server }) => t.serverName(server));
    const fields = ['nextIndex', 'matchIndex', t.progressState];
    const values = progress.map((peer) => [peer.nextIndex, peer.matchIndex, t.progressWord(peer)]);
    const isSideBySide =
      peers.length <= SIDE_BY_SIDE.peers && peers.every(({ length }) => length <= SIDE_BY_SIDE.characters);
    const [columns, rows] = isSideBySide ? [peers, fields] : [fields, peers];
    const cell = (row: number, column: number) =>
      html`<td>${isSideBySide ? values[column]?.[row] : values[row]?.[column]}</td>`;
    return html`
      <table aria-label=${t.progressCaption}>
        <thead><tr>${[t.progressCaption, ...columns].map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
        <tbody>
          ${rows.map((name, row) => html`<tr><th scope="row">${name}</th>${columns.map((_, column) => cell(row, column))}</tr>`)}
        </tbody>
      </table>
    `;
  }

  #message(message: MessageView): TemplateResult {
    const { t } = this;
    const { type: _, ...fields } = message.rpc;
    return html`
      <h3>${message.kind} ${this.t.serverName(message.from)} → ${this.t.serverName(message.to)}</h3>
      ${messageActions(t, message, (action) => this.emit('act', action))}
      ${messageNotes(message, t).map(note)}
      <h4>${t.inspect.rpcFields}</h4>
      <dl class="state-fields" data-rpc>
        ${Object.entries(fields).map(([name, value]) => field(name, this.#rpcValue(name, value, fields)))}
      </dl>
      <h4>${t.inspect.delivery}</h4>
      <dl class="state-fields">
        ${field(t.sentAt, t.ms(message.sentMs))}
        ${field(t.arrivesAt, message.arrivesMs === null ? t.held : t.ms(message.arrivesMs))}
      </dl>
      <button type="button" class="small" data-do="why" @click=${() => this.emit('explain', message.sentEvent)}>${t.whySent}</button>
    `;
  }

  #rpcValue(name: string, value: unknown, rpc: object): unknown {
    const { t } = this;
    if (value === null) return t.none;
    switch (name) {
      case 'leaderId':
      case 'candidateId':
        return t.serverName(value as number);
      case 'configuration': {
        const configuration = value as ServerView['configuration'];
        const { lastIncludedIndex: index, lastIncludedTerm: term } = Object(rpc);
        return this.#named(
          t.configuration(configuration),
          snapshotConfigurationName({ ...configuration, index, term }, t),
        );
      }
      case 'data':
        return t.inspect.bytes((value as number[]).length);
      case 'entries':
        return this.#entries(value as LogEntryView[]);
      default:
        return String(value);
    }
  }

  #entries(entries: readonly LogEntryView[]): unknown {
    const { t } = this;
    if (entries.length === 0) return t.inspect.noEntries;
    const rows = entries.slice(0, MAX_ENTRIES).map((entry) => {
      const { index, term, kind, text } = entry;
      const name = kind === 'configuration' ? configurationName(parseConfiguration(entry), t) : undefined;
      return html`<div>${t.lastEntry(index, term)} <code>${kind === 'noop' ? 'no-op' : (name ?? text)}</code></div>`;
    });
    return html`${rows}${entries.length > MAX_ENTRIES ? t.more(entries.length - MAX_ENTRIES) : nothing}`;
  }

  /** The members of a configuration, followed by the author's name for it. */
  #named(members: string, name: string | undefined): string {
    return name ? this.t.logs.withName(members, name) : members;
  }

  #link(frame: Frame, a: number, b: number): TemplateResult {
    const { t } = this;
    const words = t.cluster.menu;
    const oneWay = (from: number, to: number) => {
      const isCut = frame.cut(from, to);
      return html`<button type="button" class="small" data-act="oneWay" @click=${onePress(() => this.emit('act', { type: isCut ? 'mend' : 'cut', a: from, b: to, oneWay: true }))}>
        ${isCut ? words.reconnectOneWay(from, to) : words.cutOneWay(from, to)}
      </button>`;
    };
    const isCut = frame.cut(a, b) && frame.cut(b, a);
    return html`
      <h3>${t.linkTitle(a, b)}</h3>
      <div class="buttons">
        ${this.#button({ type: isCut ? 'mend' : 'cut', a, b }, isCut ? words.reconnect : words.cut)} ${oneWay(a, b)} ${oneWay(b, a)}
        ${this.#whyButton({ kind: 'link', a, b })}
      </div>
    `;
  }

  #name(server: number | null): string {
    return server === null ? this.t.none : this.t.serverName(server);
  }
}

const note = (text: string): TemplateResult => html`<p class="note">${text}</p>`;

function field(name: string, value: unknown): TemplateResult {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>`;
}
