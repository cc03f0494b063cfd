// The stored attempts, on the list of challenges.

import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../../src/i18n/index.js';
import { describeAge } from '../age.js';
import type { Restore, Stored } from '../stored-list.js';
import { WorkList } from '../work-list.js';
import { challengeHash } from './address.js';
import { type Attempt, attempts, unfinishedAttempts } from './attempts.js';
import { STRINGS } from './strings.js';

/** An attempt, or the key of a damaged record. */
type Row = Stored<Attempt> | string;

/** The title line of a challenge's file. */
const TITLE = /^title:[ \t]*([^\s{].*)/m;

const button = (name: 'undo' | 'show'): HTMLElement | null => document.querySelector(`.stored-attempts .${name}`);

export class AttemptList {
  readonly #redraw: () => void;
  readonly #titleOf: (id: string) => string | undefined;
  #isOpen = false;
  #notice: 'deleted' | 'cleared' | null = null;
  /** The deletions since the page showed the list, the latest one last. */
  readonly #deletions: Restore[] = [];
  readonly #rows = new WorkList<Row>({
    id: 'attempt',
    opener: (row, language) => this.#opener(row, language),
    delete: (row) => this.#afterDeletion('deleted', attempts.delete(typeof row === 'string' ? row : row.key)),
    redraw: () => this.#redraw(),
  });

  /** `titleOf` knows the built-in challenges. */
  constructor(titleOf: (id: string) => string | undefined, redraw: () => void) {
    this.#titleOf = titleOf;
    this.#redraw = redraw;
  }

  view(language: Language): TemplateResult | typeof nothing {
    const t = STRINGS[language];
    const unfinished = unfinishedAttempts().length;
    const { items, damaged } = attempts;
    const rows = [...items, ...damaged];
    const canUndo = this.#deletions.length > 0;
    if (rows.length === 0 && !canUndo) return nothing;
    const status = rows.length === 0 && this.#notice ? t[this.#notice] : t.attemptCount(unfinished);
    const toggle = () => {
      this.#isOpen = !this.#isOpen;
      this.#redraw();
    };
    return html`
      <section class="stored-attempts" aria-label=${t.storedAttempts}>
        <p>
          <span role="status">${status} ${damaged.length > 0 ? t.damaged(damaged.length) : nothing}</span>
          <button type="button" class="show" aria-expanded=${this.#isOpen} ?disabled=${rows.length === 0} @click=${toggle}>${t.storedAttempts}</button>
          <button type="button" ?disabled=${rows.length === 0} @click=${() => this.#afterDeletion('cleared', attempts.clear())}>${t.clear}</button>
          <button type="button" class="undo" ?hidden=${!canUndo} @click=${() => this.#undo()}>${t.undo}</button>
        </p>
        ${this.#isOpen ? this.#rows.view(rows, language) : nothing}
      </section>`;
  }

  #opener(row: Row, language: Language): TemplateResult {
    const t = STRINGS[language];
    if (typeof row === 'string') return html`<span tabindex="-1">${t.unreadable}</span>`;
    const { challenge, moves, count, at, isEnded } = row;
    const isFile = challenge.includes('\n');
    const title = this.#titleOf(challenge) ?? (isFile ? (TITLE.exec(challenge)?.[1] ?? t.own) : challenge);
    const details = [t.moveCount(count), describeAge(at, language), ...(isEnded ? [t.solvedSince] : [])];
    return html`<a href=${challengeHash(challenge, moves)}><b>${title}</b> <small>${details.join(' · ')}</small></a>`;
  }

  #afterDeletion(notice: 'deleted' | 'cleared', restore: Restore): void {
    this.#deletions.push(restore);
    this.#notice = notice;
    this.#redraw();
    button('undo')?.focus();
  }

  #undo(): void {
    this.#deletions.pop()?.();
    this.#notice = null;
    this.#redraw();
    if (this.#deletions.length === 0) button('show')?.focus();
  }
}
