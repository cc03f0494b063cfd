// The code that the page shows: the learner's own, or a preview of other code, which leaves their own untouched.

import STARTER from '../../../build/starter.js?raw';
import type { Source, Stage, Trial } from '../../../course/grader/types.js';
import { isWasm, MAX_MODULE_MB } from '../../../course/grader/wasm/limits.js';
import { readText } from '../../src/engine/formats/decode.js';
import { copyText } from '../../src/util/clipboard.js';
import { download } from '../../src/util/download.js';
import { persistStorage } from '../persist-storage.js';
import { hashOf, packCode, unpackCode } from './address.js';
import type { CodeEditor } from './code-editor.js';
import { CodeStore } from './code-store.js';
import type { Chosen } from './open-module.js';
import { readFailureFile } from './read-failure-file.js';
import type { Strings } from './strings.js';

export const FILE_NAME = 'my-raft.js';
const MAX_KB = 500;
/** A failure file has the source, escaped, or a module in base64, and a trial. */
const MAX_FILE_BYTES = 24_000_000;
const SOLUTIONS = import.meta.glob<string>('../../../course/content/solutions/*.js', {
  query: '?raw',
  import: 'default',
});

export type Preview = { source: Source } & (
  | { kind: 'link'; code: string }
  | { kind: 'failure'; name: string; trial: Trial; hash: string }
  | { kind: 'module'; name: string; time: number; handle: Chosen['handle'] }
  | { kind: 'solution'; stage: Stage }
  | { kind: 'version'; time: number }
  | { kind: 'starter' }
);

export interface Notice {
  text(t: Strings): string;
  isError?: boolean;
  link?: string;
  /** The clipboard has refused the link. */
  isUncopied?: boolean;
  undo?(): void;
}

interface Listeners {
  onChange(): void;
  /** Other code has taken the place of what was shown. */
  onSwap(): void;
}

const isTooLarge = (source: string): boolean => source.length > MAX_KB * 1000;

export class Workspace {
  readonly store = new CodeStore(() => localStorage, STARTER);
  preview: Preview | null = null;
  notice: Notice | null = null;
  /** `null` until it is loaded. */
  editor: CodeEditor | null = null;
  readonly #listeners: Listeners;

  constructor(listeners: Listeners) {
    this.#listeners = listeners;
  }

  get source(): Source {
    return this.preview?.source ?? this.store.source;
  }

  /** Whether a module takes the place of the editor. */
  get isModule(): boolean {
    return typeof this.source !== 'string';
  }

  /** Whether passing the tests counts as progress. */
  get isOwn(): boolean {
    return !this.preview || this.preview.kind === 'module';
  }

  /** The text that the editor shows, or keeps behind a module. */
  get #text(): string {
    return typeof this.source === 'string' ? this.source : this.store.source;
  }

  async mountEditor(host: HTMLElement): Promise<void> {
    const { CodeEditor } = await import('./code-editor.js');
    this.editor = new CodeEditor(host, this.store.source, (source) => {
      this.store.edit(source);
      persistStorage();
      if (this.notice?.undo || this.notice?.link) this.notice = null;
      this.#listeners.onChange();
    });
    if (this.preview) this.editor.showPreview(this.#text);
  }

  /** Follows the changes of another tab. */
  refresh(): void {
    if (this.store.refresh() && !this.preview) this.editor?.showOwn(this.store.source);
    this.#listeners.onChange();
  }

  notify(notice: Notice | null): void {
    this.notice = notice;
    this.#listeners.onChange();
  }

  /** With `null`, shows the learner's own code. */
  show(preview: Preview | null): void {
    this.preview = preview;
    this.notice = null;
    if (preview) this.editor?.showPreview(this.#text);
    else this.editor?.showOwn(this.store.source);
    this.#listeners.onSwap();
  }

  showStarter(): void {
    this.show({ kind: 'starter', source: STARTER });
  }

  async showSolution(stage: Stage): Promise<void> {
    const source = await SOLUTIONS[`../../../course/content/solutions/stage-${stage}.js`]?.().catch(() => undefined);
    if (source === undefined) this.#refuse((t) => t.notLoaded);
    else this.show({ kind: 'solution', stage, source });
  }

  async showLink(code: string): Promise<void> {
    const source = await unpackCode(code).catch(() => null);
    if (source === null) this.#refuse((t) => t.linkDamaged);
    else if (isTooLarge(source)) this.#refuse((t) => t.tooLarge(MAX_KB));
    else this.show({ kind: 'link', code, source });
  }

  /** Makes the preview the learner's own code. */
  adopt(): void {
    this.#replace(this.#text, (t) => t.replaced);
    this.editor?.focus();
  }

  async openFile({ file, handle }: Chosen): Promise<void> {
    const { name } = file;
    if (/\.wasm$/i.test(name)) return this.#openModule(file, handle);
    if (/\.(rs|go)$/i.test(name)) return this.#refuse((t) => t.notCompiled(name));
    if (file.size > MAX_FILE_BYTES) return this.#refuse((t) => t.tooLarge(MAX_KB));
    const text = await readText(file).catch(() => null);
    if (text === null) this.#refuse((t) => t.notText(name));
    else if (/\.json$/i.test(name) || /^\s*\{\s*"/.test(text)) this.#openFailureFile(name, text);
    else if (text.trim() === '') this.#refuse((t) => t.notCode(name));
    else if (isTooLarge(text)) this.#refuse((t) => t.tooLarge(MAX_KB));
    else this.#replace(text, (t) => t.opened(name));
  }

  download(): void {
    download(new Blob([this.#text], { type: 'text/javascript' }), FILE_NAME);
  }

  async share(stage: Stage): Promise<void> {
    if (isTooLarge(this.#text)) return this.#refuse((t) => t.tooLargeToShare(MAX_KB));
    const link = packCode(this.#text).then(
      (code) => new URL(location.pathname + hashOf(stage, code), location.href).href,
    );
    const isCopied = await copyText(link);
    this.notify({ text: (t) => (isCopied ? t.linkCopied : t.copyLink), link: await link, isUncopied: !isCopied });
  }

  /** Reads the file of the module again. */
  async reopen(handle: FileSystemFileHandle): Promise<void> {
    const file = await handle.getFile().catch(() => null);
    if (file) await this.#openModule(file, handle);
    else this.#refuse((t) => t.unreadable(handle.name));
  }

  async #openModule(file: File, handle: Chosen['handle']): Promise<void> {
    const { name, size, lastModified: time } = file;
    if (size > MAX_MODULE_MB * 1e6) return this.#refuse((t) => t.moduleTooLarge(name, MAX_MODULE_MB));
    const source = await file.arrayBuffer().then(
      (buffer) => new Uint8Array(buffer),
      () => null,
    );
    if (!source) this.#refuse((t) => t.unreadable(name));
    else if (!isWasm(source)) this.#refuse((t) => t.notModule(name));
    else this.show({ kind: 'module', name, source, time, handle });
  }

  #openFailureFile(name: string, text: string): void {
    try {
      const { source, trial, hash } = readFailureFile(text);
      if (typeof source === 'string' && isTooLarge(source)) this.#refuse((t) => t.tooLarge(MAX_KB));
      else this.show({ kind: 'failure', name, source, trial, hash });
    } catch (error) {
      this.#refuse((t) => t.badFailureFile(name, (error as Error).message));
    }
  }

  #replace(source: string, text: Notice['text']): void {
    const before = this.store.source;
    // The editor has only one kind of line break.
    this.store.replace(source.replaceAll(/\r\n?/g, '\n'));
    this.show(null);
    if (before === this.store.source) return;
    persistStorage();
    const undo = () => {
      this.store.replace(before);
      this.show(null);
      this.editor?.focus();
    };
    this.notify({ text, undo });
  }

  #refuse(text: Notice['text']): void {
    this.notify({ text, isError: true });
  }
}
