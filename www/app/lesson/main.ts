// The script of a lesson page. Without it, the page shows the whole text.

import type { RaftPlayground } from '../../src/raft-playground.js';
import { hasModifier, isComposing } from '../../src/util/key-event.js';
import { hideNoteOnError } from '../loading-note.js';
import { parseHash } from './address.js';
import { all, markMore, one, reveal } from './dom.js';
import { Lesson } from './lesson.js';

/** The elements that use the arrow keys themselves: fields, menus, the logs and the charts. */
const USES_ARROWS = 'input, select, dialog, [role="menu"], .view:not([data-view="ring"])';

const root = one('main');
const element = one<RaftPlayground>(':scope > [layout="lesson"]', root);

hideNoteOnError(element);
// The element's script comes first in the page.
if (customElements.get(element.localName)) start(new Lesson(root, element));
else root.classList.add('text-only');

function start(lesson: Lesson): void {
  const onClick = (selector: string, act: (data: DOMStringMap) => void) => {
    for (const button of all(selector, root)) button.addEventListener('click', () => act(button.dataset));
  };
  // The first click of a double click may open a question, which the second must not skip.
  lesson.column.next.addEventListener('click', ({ detail }) => {
    if (detail <= 1 || !lesson.isAsking) lesson.next();
  });
  onClick('.controls .back', () => lesson.back());
  const answer = one<HTMLDetailsElement>('.short-answer');
  answer.addEventListener('toggle', () => reveal(answer.open ? answer : null));
  onClick('.skip-ahead', () => lesson.showOutcomes());
  onClick('.left-story button', () => lesson.backToStory());
  onClick('[data-rule]', ({ rule }) => lesson.switchRule(rule === 'on'));
  onClick('[data-variant]', ({ variant }) => lesson.chooseVariant(variant as string));
  onClick('[data-explore]', () => lesson.explore());

  const timeline = one('.controls .timeline');
  timeline.addEventListener('click', () => {
    timeline.ariaPressed = String(timeline.ariaPressed !== 'true');
  });
  // Listens in the capture phase, because scroll events do not bubble.
  addEventListener('scroll', markMore, { capture: true, passive: true });
  addEventListener('resize', markMore);

  const { sandbox } = lesson.column;
  sandbox.addEventListener('click', async (event) => {
    const changed = lesson.changedRun();
    if (!changed || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    location.assign(new URL(`#${(await changed).replace(/^#/, '')}`, sandbox.href));
  });

  const onKey = (event: KeyboardEvent) => {
    if (isComposing(event) || !isForLesson(event)) return;
    event.preventDefault();
    event.stopPropagation();
    // Ignores a held key, which would run through one lesson after another.
    if (event.repeat) return;
    if (event.key === 'ArrowRight') lesson.next();
    else lesson.back();
  };
  // Captures the key before the element does, which would move by one event of the simulation.
  addEventListener('keydown', onKey, { capture: true });

  // The skip link's hash names no place.
  addEventListener('hashchange', () => location.hash === '#lesson' || lesson.open(parseHash(location.hash)));
  lesson.open(parseHash(location.hash));
  // A click that came before this script has left the focus on the button. The Tab key would have made that focus visible.
  if (lesson.column.next.matches(':focus:not(:focus-visible)')) lesson.next();
}

/** Whether an arrow key is pressed that nothing else has a use for. */
function isForLesson(event: KeyboardEvent): boolean {
  const { key, shiftKey } = event;
  if (key !== 'ArrowLeft' && key !== 'ArrowRight') return false;
  if (hasModifier(event) || shiftKey || root.classList.contains('text-only')) return false;
  return !event.composedPath().some((node) => node instanceof Element && node.matches(USES_ARROWS));
}
