// The script of the manual's pages: the search dialog and the list of pages. tools/scripts/docs/layout.mjs has the markup.

import './docs.css';
import { hasModifier, isComposing } from '../src/util/key-event.js';
import { shortcutKey } from '../src/util/shortcut-key.js';
import type { Hit } from './search.js';

const dialog = document.querySelector('#search-dialog') as HTMLDialogElement;
const input = dialog.querySelector('input') as HTMLInputElement;
const status = dialog.querySelector('[role=status]') as HTMLElement;
const list = dialog.querySelector('ol') as HTMLOListElement;

let loading: Promise<(query: string) => Hit[]> | undefined;

document.querySelector('#open-search')?.addEventListener('click', open);
addEventListener('keydown', (event) => {
  const isTyping = (event.composedPath()[0] as Element).matches?.('input, textarea, select, [contenteditable]');
  const key = shortcutKey(event);
  const isCommand = (event.ctrlKey || event.metaKey) && hasModifier(event);
  const isShortcut = isCommand ? key === 'k' : [key, event.key].includes('/') && !isTyping;
  if (!isShortcut || dialog.open || isComposing(event)) return;
  event.preventDefault();
  open();
});
input.addEventListener('input', showResults);
dialog.addEventListener('click', ({ target }) => {
  if (target === dialog || (target as Element).closest('a, button')) dialog.close();
});
dialog.addEventListener('keydown', (event) => {
  const stops = [input, ...list.querySelectorAll('a')];
  const position = stops.indexOf(event.target as HTMLInputElement);
  if (isComposing(event)) return;
  if (event.key === 'ArrowDown') stops[position + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[position - 1]?.focus();
  else if (event.key === 'Enter' && position === 0) stops[1]?.click();
  // A search field would take the first Escape to clear itself.
  else if (event.key === 'Escape') dialog.close();
  else return;
  event.preventDefault();
});

// On a wide screen the list of pages scrolls by itself.
const pages = document.querySelector('#pages') as HTMLElement;
pages.scrollTop = (pages.querySelector<HTMLElement>('[aria-current]')?.offsetTop ?? 0) - pages.clientHeight / 2;

// The site's search links here with the words that it did not find.
const linkedQuery = new URLSearchParams(location.hash.slice(1)).get('search');
if (linkedQuery !== null) {
  input.value = linkedQuery;
  open();
}

function open(): void {
  dialog.showModal();
  input.select();
  void showResults();
}

async function load(): Promise<(query: string) => Hit[]> {
  status.textContent = 'Loading the index…';
  const [{ createSearch }, response] = await Promise.all([import('./search.js'), fetch('search.json')]);
  if (!response.ok) throw new Error(`search.json: ${response.status}`);
  return createSearch(await response.json());
}

async function showResults(): Promise<void> {
  loading ??= load();
  const search = await loading.catch(() => undefined);
  if (!search) {
    loading = undefined;
    status.textContent = 'The search could not be loaded. Check your connection and reload the page.';
    return;
  }
  const query = input.value.trim();
  const hits = search(query);
  list.replaceChildren(...hits.map(item));
  if (hits.length > 0) status.textContent = hits.length === 1 ? '1 result' : `${hits.length} results`;
  else status.textContent = query ? `Nothing matches “${query}”.` : 'Type a word or the name of a method.';
}

function item({ url, page, heading, excerpt }: Hit): HTMLElement {
  const text = element('span', ...excerpt.map((part, index) => (index % 2 ? element('mark', part) : part)));
  const link = element('a', element('b', heading), ' ', element('small', page), text);
  link.setAttribute('href', url);
  return element('li', link);
}

function element(name: string, ...children: (Node | string)[]): HTMLElement {
  const node = document.createElement(name);
  node.append(...children);
  return node;
}
