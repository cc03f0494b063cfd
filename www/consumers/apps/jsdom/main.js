// Uses both elements as an application's test does, with jsdom's window as the global scope, and prints what happened.

import { JSDOM } from 'jsdom';

const { window } = new JSDOM('<!doctype html><body>', { url: 'http://localhost/', pretendToBeVisual: true });
const REPLACED = ['navigator', 'Event', 'EventTarget', 'CustomEvent', 'AbortController', 'AbortSignal'];
for (const name of Object.getOwnPropertyNames(window)) {
  if (name in globalThis && !REPLACED.includes(name)) continue;
  Object.defineProperty(globalThis, name, { get: () => window[name], configurable: true });
}
for (const name of ['addEventListener', 'removeEventListener']) globalThis[name] = window[name].bind(window);

const problems = [];
window.addEventListener('error', ({ message }) => problems.push(message));
await import('raft-playground');
await import('raft-playground/contrast');

const elements = {};
for (const [tag, scenario] of [
  ['raft-playground', 'figure-8'],
  ['raft-contrast', 'write-all'],
]) {
  const element = document.createElement(tag);
  for (const type of ['ready', 'error']) element.addEventListener(type, () => problems.push(`${tag}: ${type}`));
  element.setAttribute('scenario', scenario);
  element.append('The fallback');
  document.body.append(element);
  const answers = await Promise.all([element.goTo(1), element.load('{}'), element.live?.() ?? false]);
  const shown = element.shadowRoot ? element.shadowRoot.querySelector('slot').assignedNodes() : [...element.childNodes];
  elements[tag] = { answers, shown: shown.map(({ textContent }) => textContent) };
}
// By then, everything that the elements have started has ended.
process.once('beforeExit', () => console.log(JSON.stringify({ elements, problems })));
