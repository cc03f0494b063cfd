import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { TypedWrite, Write } from '../../analysis/clients/next-write.js';
import { type Action, type Frame, isSpare, type OperationView } from '../../analysis/index.js';
import { ROLE, STATUS } from '../../engine/frame.js';
import { View, type ViewHost } from '../../ui/view.js';
import { shownValue } from '../../util/shown-value.js';

const OPERATIONS = ['put', 'get', 'append', 'cas', 'delete', 'sync', 'retry'] as const;
type Operation = (typeof OPERATIONS)[number];
const MODES = ['linearizable', 'lease', 'follower', 'session', 'local'] as const;
type Mode = (typeof MODES)[number];

/** Who asks unless another name is chosen, and names that are offered beside those of the scenario. */
const DEFAULT_CLIENT = 'A';
const OFFERED = [DEFAULT_CLIENT, 'B', 'C'];
/** The engine takes this many characters of any script. */
const MAX_LENGTH = 2_000;

export interface ClientState {
  frame: Frame;
  /** Clients that the experiment names. */
  known: readonly string[];
  /** What was asked last by hand, with its answer if there is one; null after going back to before. */
  last: OperationView | null;
  /** The key and value that a request gets. */
  next: Write;
  /** The text of the fields that the user has typed into. The others show `next`. */
  typed: TypedWrite;
  /** The server that "Leader" stands for. With 0, the engine chooses. */
  leader: number;
  /** Who sends a request of the toolbar in place of the default client. */
  sender(operation: 'put' | 'get', preferred: string): string;
}

/** Everything a client can ask for, under any name. Unless a server is named, the cluster finds the leader. */
export class ClientView extends View {
  #operation: Operation = 'put';
  #mode: Mode = 'linearizable';
  #client = DEFAULT_CLIENT;
  #server = 0;
  #state: ClientState | null = null;

  constructor(host: ViewHost) {
    super(host);
    this.root.addEventListener('submit', (event) => {
      event.preventDefault();
      if (this.isValid()) this.send(this.#operation, this.#typedClient());
    });
  }

  update(state: ClientState): void {
    this.#state = state;
    // Another run may have fewer of them.
    if (this.#server > state.frame.header.servers) this.#server = 0;
    const { t, id } = this;
    const words = t.form;
    const operation = this.#operation;
    const names = [...new Set([...OFFERED, ...state.known])];
    render(
      html`
        <form class="write" novalidate aria-label=${t.writeLabel}>
          <label title=${words.nameHint}><span>${words.name}</span>
            <input class="client-name" name="client" list="${id}-names" .value=${this.#client} autocomplete="off" spellcheck="false" required @change=${this.#onName} /></label>
          <datalist id="${id}-names">${names.map((name) => html`<option value=${name}></option>`)}</datalist>
          ${this.#select('operation', words.operation, OPERATIONS, operation, words.operations, words.operationHint)}
          ${operation === 'get' ? this.#select('mode', words.mode, MODES, this.#mode, words.modes, words.modeHint[this.#mode]) : nothing}
          ${operation === 'sync' || operation === 'retry' ? nothing : this.#field('key', t.key, live(state.typed.key ?? state.next.key), true)}
          ${operation === 'cas' ? this.#field('expected', words.expected, '', false, words.expectedHint) : nothing}
          ${operation === 'put' || operation === 'append' || operation === 'cas' ? this.#field('value', t.value, live(state.typed.value ?? state.next.value), false) : nothing}
          <label><span>${words.server}</span>
            <select name="server" @change=${this.#onServer}>
              <option value="0" .selected=${this.#server === 0}>${words.anyServer}</option>
              ${state.frame.servers.filter((server) => !isSpare(server)).map((server) => html`<option value=${server.id} .selected=${server.id === this.#server}>${t.serverName(server.id)}</option>`)}
            </select></label>
          <button type="submit" class="primary" data-act="write">${words.send}</button>
        </form>
        <output class="answer">${state.last ? this.#answer(state.last) : nothing}</output>
      `,
      this.root,
    );
  }

  #select<T extends string>(
    name: string,
    label: string,
    values: readonly T[],
    chosen: T,
    words: Record<T, string>,
    hint = label,
  ): TemplateResult {
    return html`<label title=${hint}><span>${label}</span>
      <select name=${name} @change=${this.#onChoice}>${values.map((value) => html`<option value=${value} .selected=${value === chosen}>${words[value]}</option>`)}</select></label>`;
  }

  #field(
    name: string,
    label: string,
    value: string | ReturnType<typeof live>,
    required: boolean,
    hint = label,
  ): TemplateResult {
    return html`<label title=${hint}><span>${label}</span>
      <input id="${this.id}-${name}" name=${name} .value=${value} autocomplete="off" spellcheck="false" ?required=${required} /></label>`;
  }

  #answer(op: OperationView): TemplateResult {
    const words = this.t.form;
    const outcome = op.outcome ?? 'pending';
    const read =
      op.kind === 'get' && op.outcome === 'ok' ? `${op.key} = ${shownValue(op.value)}` : words.answer[outcome];
    const swapped = op.kind === 'cas' && op.matched !== null ? (op.matched ? ' ✓' : ' ✗') : '';
    return html`<span class="quiet">${op.client} · ${words.operations[op.kind]} ${op.key}:</span> <b class=${outcome}>${read}${swapped}</b>`;
  }

  readonly #onChoice = (event: Event): void => {
    const { name, value } = event.target as HTMLSelectElement;
    if (name === 'operation') this.#operation = value as Operation;
    else this.#mode = value as Mode;
    this.#again();
  };

  readonly #onName = (event: Event): void => {
    this.#client = (event.target as HTMLInputElement).value.trim() || DEFAULT_CLIENT;
    this.#again();
  };

  readonly #onServer = (event: Event): void => {
    this.#server = Number((event.target as HTMLSelectElement).value);
  };

  #again(): void {
    if (this.#state) this.update(this.#state);
  }

  /** The server that a request names, or 0. */
  target(operation: Operation): number {
    return this.#server || (operation === 'get' && this.#mode === 'follower' ? 0 : (this.#state?.leader ?? 0));
  }

  /** Shows a message beside the first field that cannot be sent. The form must be open. */
  isValid(): boolean {
    const { empty, tooLong } = this.t.form;
    return [...this.root.querySelectorAll('input')].every((input) => {
      const { length } = input.value.trim();
      input.setCustomValidity(length > MAX_LENGTH ? tooLong(MAX_LENGTH) : input.required && !length ? empty : '');
      input.oninput = () => input.setCustomValidity('');
      return input.reportValidity();
    });
  }

  /** Sends the form's request, or the same with another operation. */
  send(operation = this.#operation, client = this.#sender(operation)): void {
    if (this.#state) this.emit('act', this.#action(operation, client, this.#state.next));
  }

  #text(name: string): string {
    return this.root.querySelector<HTMLInputElement>(`input[name="${name}"]`)?.value.trim() ?? '';
  }

  #typedClient(): string {
    return this.#text('client') || DEFAULT_CLIENT;
  }

  /** A client that the user has named stays, as does one whose session the request depends on. */
  #sender(operation: Operation): string {
    const client = this.#typedClient();
    const isAnonymous = operation === 'put' || (operation === 'get' && this.#mode !== 'session');
    return isAnonymous && client === DEFAULT_CLIENT && this.#state ? this.#state.sender(operation, client) : client;
  }

  #action(operation: Operation, client: string, { key, value }: Write): Action {
    const server = this.target(operation);
    const at = server > 0 ? { server } : {};
    switch (operation) {
      case 'put':
        return { type: 'clientWrite', client, key, value, ...at };
      case 'append':
        return { type: 'clientAppend', client, key, value, ...at };
      case 'cas':
        return {
          type: 'clientCas',
          client,
          key,
          value,
          ...(this.#text('expected') === '' ? {} : { expected: this.#text('expected') }),
          ...at,
        };
      case 'delete':
        return { type: 'clientDelete', client, key, ...at };
      case 'sync':
        return { type: 'clientSync', client, ...at };
      case 'retry':
        return { type: 'clientRetry', client, ...at };
      case 'get':
        return this.#read(client, key, at);
    }
  }

  /** A read at a follower is a linearizable one that a follower is asked for. */
  #read(client: string, key: string, at: { server?: number }): Action {
    if (this.#mode !== 'follower') {
      return { type: 'clientRead', client, key, mode: this.#mode === 'linearizable' ? 'readIndex' : this.#mode, ...at };
    }
    const follower = this.#state?.frame.servers.find(
      ({ role, status }) => role === ROLE.follower && status === STATUS.up,
    );
    return { type: 'clientRead', client, key, mode: 'readIndex', ...(follower ? { server: follower.id } : {}), ...at };
  }
}
