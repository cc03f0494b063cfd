// The behaviour of the landing page, whose markup comes from tools/scripts/site/landing-page.mjs.

import recordings from 'landing-recordings';
import type { Language } from '../../src/i18n/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { SECTIONS } from '../address.js';
import { resumeHash } from '../challenges/attempts.js';
import { exposeAsRaft } from '../console.js';
import { finishedAll, followProgress } from '../progress.js';
import { FIGURE, story } from './figure-text.js';
import { showHeartbeats } from './heartbeats.js';

const MOVES_BEFORE_ARTICLE = 3;

/** The default attributes hide terms and log entries, which mean nothing to a newcomer. `WITH_LOGS` shows them on request. */
const PLAIN = { show: 'ring caption', 'data-untaught': 'term messageName' };
const WITH_LOGS = { show: 'ring logs caption', 'data-untaught': '' };

/** Activates one language's copy of the page. `null` removes the figure, so that it costs the Sandbox nothing. */
export function showLanding(language: Language | null): void {
  const slot = language && document.querySelector(`.landing[lang|="${language}"] .live`);
  const shown = document.querySelector('.landing raft-playground');
  if (shown?.parentElement === slot) return;
  shown?.remove();
  if (!language || !slot) return;
  moveAnchors(language);
  const figure = document.createElement('raft-playground');
  const control = (selector: string) => slot.closest('.hero')?.querySelector(selector) as HTMLElement;
  setAttributes(figure, { ...FIGURE, source: story(language), recorded: recordings[language] ?? '' });
  offerLogs(figure, control('.show-logs'));
  replacePoster(slot, figure);
  showHeartbeats(figure);
  offerArticle(figure, control('.why span'));
  offerTimeline(figure);
  exposeAsRaft(figure);
}

/** Moves the ids of the sections to the copy that is shown, so that one address serves both languages. */
function moveAnchors(language: Language): void {
  for (const name of SECTIONS) {
    document.getElementById(name)?.removeAttribute('id');
    document.querySelector(`.landing[lang|="${language}"] > .${name}`)?.setAttribute('id', name);
  }
  // The browser has not scrolled if the section was hidden. `scrollIntoView` would also scroll the page around an iframe.
  if (scrollY === 0) scrollTo(0, document.getElementById(location.hash.slice(1))?.getBoundingClientRect().top ?? 0);
}

/** Gives the figure a copy of the page's poster. If a tap target of the poster has the focus, its copy takes the focus. */
function replacePoster(slot: Element, figure: RaftPlayground): void {
  const targetsIn = (parent: Element) => [...parent.querySelectorAll<SVGElement>('[data-tap]')];
  const tapped = targetsIn(slot).indexOf(document.activeElement as SVGElement);
  const poster = slot.querySelector('.raft-poster');
  if (poster) figure.append(poster.cloneNode(true));
  slot.append(figure);
  targetsIn(figure)[tapped]?.focus({ preventScroll: true });
}

function setAttributes(element: Element, attributes: Record<string, string>): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
}

function offerLogs(figure: RaftPlayground, button: HTMLElement): void {
  const show = (hasLogs: boolean) => {
    button.ariaPressed = String(hasLogs);
    setAttributes(figure, hasLogs ? WITH_LOGS : PLAIN);
  };
  show(button.ariaPressed === 'true');
  button.onclick = () => {
    show(button.ariaPressed !== 'true');
    // On a phone the figure grows, which would push its buttons off the screen.
    button.scrollIntoView({ block: 'nearest' });
  };
}

/**
 * Shows a timeline if the engine fails to load, so that the recorded run still plays. Removes it after Reset, or once a move has loaded the
 * engine.
 */
function offerTimeline(figure: RaftPlayground): void {
  const remove = () => figure.setAttribute('controls', FIGURE.controls);
  figure.addEventListener('error', () => figure.removeAttribute('controls'));
  figure.addEventListener('step', () => figure.cluster && remove());
  figure.addEventListener('click', (event) => {
    if (event.composedPath().some((node) => node instanceof HTMLElement && node.dataset.move === 'reset')) remove();
  });
}

/** After a few moves, the link to the article gets its question. */
function offerArticle(figure: RaftPlayground, question: HTMLElement): void {
  figure.addEventListener('move', (event) => {
    if ((event as CustomEvent<{ count: number }>).detail.count >= MOVES_BEFORE_ARTICLE) question.hidden = false;
  });
}

export function startLanding(): void {
  for (const button of document.querySelectorAll('.landing .ask'))
    button.addEventListener('click', () => document.querySelector<HTMLElement>('.site-search input')?.focus());
  followProgress(() => {
    for (const landing of document.querySelectorAll('.landing')) markFinished(landing, finishedAll());
  });
}

function markFinished(landing: Element, finished: ReadonlySet<string>): void {
  const all = (selector: string) => [...landing.querySelectorAll<HTMLAnchorElement>(selector)];
  const one = (selector: string) => landing.querySelector(selector) as HTMLElement;
  const isFinished = ({ dataset }: HTMLElement) => finished.has(dataset.lesson ?? dataset.puzzle ?? '');
  const links = all('li a');
  const path = all('.chapters a');
  // The path comes first in the page.
  const next = links.find((link) => !isFinished(link)) ?? (path[0] as HTMLAnchorElement);
  const finishedLabel = one('.progress').dataset.finished;
  for (const link of links) {
    link.classList.toggle('finished', isFinished(link));
    link.classList.toggle('next', link === next);
    link.ariaLabel = isFinished(link) ? `${link.textContent} (${finishedLabel})` : null;
  }

  const count = path.filter(isFinished).length;
  one('.progress').hidden = count === 0;
  one('.progress span').textContent = String(count);
  const start = one('.start') as HTMLAnchorElement;
  start.href = next.href;
  if (next.dataset.puzzle) start.hash = resumeHash(next.dataset.puzzle);
  one('.start span').textContent =
    next === path[0] ? `${start.dataset.start}` : start.dataset.resume + next.textContent;
}
