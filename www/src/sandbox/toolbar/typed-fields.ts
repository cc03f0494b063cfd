// Decides how long a key or a value that was typed into the request form applies. This needs no DOM.

import type { TypedWrite, Write } from '../../analysis/clients/next-write.js';
import type { OperationView } from '../../analysis/index.js';

type Request = Pick<OperationView, 'id' | 'calledMs' | 'kind' | 'key' | 'value'>;

/** Typed text applies until a request has used it and the form is closed. A number that was used increases by one. */
export class TypedFields {
  /** It is replaced whenever it changes. */
  write: TypedWrite = {};
  readonly #used = new Set<keyof Write>();
  #lastRequest: Request | null = null;

  type(field: keyof Write, text: string): void {
    this.write = { ...this.write, [field]: text };
    this.#used.delete(field);
  }

  /** `request` is the user's latest one, from the toolbar or from a server's menu. */
  follow(request: Request | null, isFormOpen: boolean): void {
    const last = this.#lastRequest;
    if (request && (request.id !== last?.id || request.calledMs !== last.calledMs)) this.#noteUse(request);
    this.#lastRequest = request;
    if (isFormOpen) return;
    if (this.write.key?.trim() === '') this.#used.add('key');
    for (const field of this.#used) this.write = { ...this.write, [field]: undefined };
    this.#used.clear();
  }

  #noteUse({ kind, key, value }: Request): void {
    if (key === this.write.key?.trim()) this.#used.add('key');
    if (kind === 'get' || value !== this.write.value?.trim()) return;
    this.#used.add('value');
    if (value && Number.isSafeInteger(Number(value))) this.write = { ...this.write, value: String(Number(value) + 1) };
  }
}
