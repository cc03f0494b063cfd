import { html, type TemplateResult } from 'lit';
import { languageIn, type Strings } from '../../../www/src/i18n/index.js';
import type { Bilingual } from '../../../www/src/scenario/lessons/lesson.js';
import type { PlayedMove } from '../index.js';
import type { ChallengeSession } from './session.js';
import { type BoardWords, WORDS } from './strings.js';
import { marked, moveText } from './text.js';

/** What the sections of a challenge are drawn from. */
export interface Board {
  session: ChallengeSession;
  t: Strings;
  words: BoardWords;
  moveText(played: Pick<PlayedMove, 'move' | 'option'>): string;
  /** An author's text in the current language. */
  text(text: Bilingual): unknown;
  /** `name` is its `data-do`. */
  button(name: string, label: unknown, work: () => unknown, className?: string): TemplateResult;
  /** Carries out what a click asks for, and draws the result. */
  run(work: () => unknown): void;
}

export function boardOf(session: ChallengeSession, t: Strings, run: Board['run']): Board {
  const language = languageIn(t.tag);
  return {
    session,
    t,
    run,
    words: WORDS[language],
    moveText: (played) => moveText(played, language, session.run, t),
    text: (text) => marked(text[language]),
    button: (name, label, work, className = '') =>
      html`<button type="button" class=${className} data-do=${name} @click=${() => run(work)}>${label}</button>`,
  };
}
