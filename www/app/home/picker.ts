// The menu of scenarios, and the link to the chosen scenario's lesson.

import type { Language } from '../../src/i18n/index.js';
import { CHAPTERS, titlesIn } from '../experiments.js';
import { learnUrl } from '../learn-url.js';

export class Picker {
  /** The user has left the landing page, and the Sandbox has yet to draw its heading. */
  awaitsHeading = false;
  readonly #fallback = document.querySelector('main > .picker') as HTMLElement;
  readonly #chooser = document.querySelector('#experiments') as HTMLSelectElement;
  readonly #lessonLink = document.querySelector('#lesson') as HTMLAnchorElement;

  constructor(onChoose: (value: string) => void) {
    this.#chooser.addEventListener('change', () => onChoose(this.#chooser.value));
  }

  /** The menu is the title of the element that is shown. While that has no slot for it, the page shows the menu. */
  placeIn(element: HTMLElement): void {
    const title = element.shadowRoot?.querySelector('slot[name="picker"]')?.parentElement;
    this.#moveTo(title?.checkVisibility() ? element : this.#fallback);
    const heading = title?.querySelector('h2');
    if (!this.awaitsHeading || !heading?.checkVisibility()) return;
    this.awaitsHeading = false;
    // A link of the landing page loses the focus when it is hidden. The heading takes it, unless something visible has it.
    if (document.activeElement !== document.body && document.activeElement?.checkVisibility()) return;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
  }

  placeInPage(): void {
    this.#moveTo(this.#fallback);
  }

  /** Selects the item of a run. `null` is a run that has no address. */
  select(run: string | null, language: Language): void {
    const chooser = this.#chooser;
    const parts = run?.split('&') ?? [];
    chooser.value = [...chooser.options].find(({ value }) => parts.includes(value.split('&')[0] ?? ''))?.value ?? '';
    const scenario = new URLSearchParams(run ?? '').get('scenario') ?? '';
    this.#lessonLink.hidden = !CHAPTERS.some(({ lessons }) => lessons.includes(scenario));
    if (!this.#lessonLink.hidden) this.#lessonLink.href = learnUrl(scenario, language);
  }

  /** Lists the scenarios in a language, unless another has been chosen while their titles were loading. */
  async list(language: Language, tag: string, isWanted: () => boolean): Promise<void> {
    const titles = await titlesIn(language).catch(() => null);
    if (!isWanted()) return;
    for (const group of this.#chooser.querySelectorAll('optgroup')) group.remove();
    for (const chapter of CHAPTERS) {
      const group = document.createElement('optgroup');
      group.label = chapter[language];
      group.append(...chapter.lessons.map((id) => new Option(titles?.[id] ?? id, `scenario=${id}`)));
      this.#chooser.append(group);
    }
    this.#chooser.lang = tag;
  }

  #moveTo(parent: HTMLElement): void {
    if (this.#chooser.parentElement === parent) return;
    const hadFocus = document.activeElement === this.#chooser;
    parent.append(this.#chooser, this.#lessonLink);
    if (hadFocus) this.#chooser.focus();
  }
}
