import { html, nothing, render } from 'lit';
import type { ContrastWords } from '../i18n/en-contrast.js';
import type { Strings } from '../i18n/index.js';
import type { Scenario } from '../model/index.js';

/** Where the views of other designs stand. */
export interface Slots {
  frame: HTMLElement;
  scenario: HTMLElement;
  ring: HTMLElement;
  board: HTMLElement;
  history: HTMLElement;
  transport: HTMLElement;
  notice: HTMLElement;
}

/** Draws the empty frame. `choose` is told when the user wants another course of the experiment, by its place in the list. */
export function layOut(
  root: ShadowRoot,
  { t, words, courses, chosen }: { t: Strings; words: ContrastWords; courses: readonly Scenario[]; chosen: number },
  choose: (course: number) => void,
): Slots {
  const container = document.createElement('div');
  root.replaceChildren(container);
  const design = courses[0]?.cluster.design;
  const about = typeof design === 'object' && design.type !== 'raft' ? words.about[design.type] : null;
  render(
    html`
      <div class="playground full contrast" part="playground">
        <div class="main">
          <header class="top">
            <p class="design">${about}</p>
            <div class="scenario" data-slot="scenario"></div>
            ${
              courses.length > 1
                ? html`<label class="course"><span class="quiet">${words.course}</span>
                    <select data-do="course" @change=${(event: Event) => choose(Number((event.target as HTMLSelectElement).value))}>
                      ${courses.map(({ title }, i) => html`<option value=${i} ?selected=${i === chosen}>${i === 0 ? words.itself : t.words(title)}</option>`)}
                    </select></label>`
                : nothing
            }
          </header>
          <div class="body">
            <section class="stage-column">
              <div data-slot="ring"></div>
              <div class="history" data-slot="history"></div>
            </section>
            <section class="side" data-slot="board"></section>
          </div>
          <div class="dock">
            <p class="notice" role="status" data-slot="notice"></p>
            <div class="transport" part="toolbar" data-slot="transport"></div>
          </div>
        </div>
      </div>
    `,
    container,
  );
  const slot = (name: string) => root.querySelector<HTMLElement>(`[data-slot="${name}"]`) as HTMLElement;
  return {
    frame: root.querySelector('.playground') as HTMLElement,
    scenario: slot('scenario'),
    ring: slot('ring'),
    board: slot('board'),
    history: slot('history'),
    transport: slot('transport'),
    notice: slot('notice'),
  };
}
