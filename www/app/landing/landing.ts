// The behaviour of the landing page, whose markup comes from tools/scripts/site/landing-page.mjs.

import recordings from 'landing-recordings';
import type { Language } from '../../src/i18n/index.js';
import { exposeAsRaft } from '../console.js';
import { followProgress } from '../progress.js';
import { story } from './story.js';

const FIGURE = {
  show: 'ring logs caption',
  start: '1',
  rest: '',
  speed: '0.07',
  loading: 'eager',
  loop: '',
  autoplay: '',
};

/** Plays the figure in one language's copy of the page. `null` removes it, so that it costs the Sandbox nothing. */
export function showFigure(language: Language | null): void {
  const slot = language && document.querySelector(`.landing[lang|="${language}"] .live`);
  const shown = document.querySelector('.landing raft-playground');
  if (shown?.parentElement === slot) return;
  shown?.remove();
  if (!language) return;
  const figure = document.createElement('raft-playground');
  const attributes = { ...FIGURE, source: story(language), recorded: recordings[language] ?? '' };
  for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
  slot?.append(figure);
  exposeAsRaft(figure);
}

export function showProgress(): void {
  followProgress((finished) => {
    for (const landing of document.querySelectorAll('.landing')) markLessons(landing, finished);
  });
}

function markLessons(landing: Element, finished: ReadonlySet<string>): void {
  const all = (selector: string) => [...landing.querySelectorAll<HTMLAnchorElement>(selector)];
  const one = (selector: string) => landing.querySelector(selector) as HTMLElement;
  const isFinished = (link: HTMLElement) => finished.has(link.dataset.lesson ?? '');
  const [lessons, core] = [all('[data-lesson]'), all('.core [data-lesson]')];
  // The core path comes first in the page.
  const next = lessons.find((link) => !isFinished(link)) ?? (core[0] as HTMLAnchorElement);
  const finishedLabel = one('.progress span').textContent;
  for (const link of lessons) {
    link.classList.toggle('finished', isFinished(link));
    link.classList.toggle('next', link === next);
    link.ariaLabel = isFinished(link) ? `${link.textContent} (${finishedLabel})` : null;
  }

  const count = core.filter(isFinished).length;
  one('.progress').hidden = count === 0;
  one('.progress b').textContent = `${count} / ${core.length}`;
  const start = one('.start') as HTMLAnchorElement;
  start.href = next.href;
  start.textContent = start.dataset[next === core[0] ? 'start' : 'resume'] ?? '';
}
