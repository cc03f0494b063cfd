// The Build page: write a Raft node, test it and debug it.

import courses from 'build-briefs';
import { html, render } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { isComposing } from '../../src/util/key-event.js';
import { shortcutKey } from '../../src/util/shortcut-key.js';
import { dismissLikeMenu, startSiteBar } from '../bar.js';
import { dropped } from './open-module.js';
import { Page } from './page.js';
import { STRINGS } from './strings.js';
import { banners, fileBar } from './views/file-bar.js';
import { guide, runButtons, testList } from './views/guide.js';
import { resultCard } from './views/result.js';
import { side } from './views/side.js';

const root = document.querySelector('#build') as HTMLElement;
const page = new Page(draw);
const { workspace } = page;
/** The test that the list last scrolled to. */
let followed: HTMLElement | null = null;

function draw(): void {
  const t = STRINGS[page.language];
  document.title = `${courses[page.language].briefs[page.stage].name} · ${t.page} · ${t.site}`;
  render(
    html`${guide(page)}${keyed(page.stage, testList(page))}${runButtons(page)}
      <section class="code ${workspace.isModule ? 'module' : ''}" aria-label=${t.code}>
        ${fileBar(page)}${banners(page)}
        <div id="editor" ?hidden=${workspace.isModule}></div>
        ${resultCard(page)}
      </section>
      ${side(page)}`,
    root,
  );
  followTests();
}

/** Scrolls the list, and only the list, to the test that is running or has failed. */
function followTests(): void {
  const list = root.querySelector('.tests') as HTMLElement;
  const row = list.querySelector<HTMLElement>('li[data-status="failed"], .tests > ul > [data-status="running"]');
  if (row && row !== followed) list.scrollTop = row.offsetTop - list.clientHeight / 2;
  followed = row;
}

function onKey(event: KeyboardEvent): void {
  if (isComposing(event)) return;
  if (!(event.ctrlKey || event.metaKey) || !['Enter', 's'].includes(shortcutKey(event))) return;
  // The code is saved already, and the browser would offer to save the page.
  event.preventDefault();
  if (event.key === 'Enter') void page.test();
}

function onDrag(event: DragEvent): void {
  if (!event.dataTransfer?.types.includes('Files')) return;
  event.preventDefault();
  if (event.type === 'drop') void dropped(event.dataTransfer).then((chosen) => chosen && workspace.openFile(chosen));
}

void page.followAddress();
startSiteBar((language) => page.setLanguage(language), { loadsEngine: false });
dismissLikeMenu(root.querySelector('#versions') as HTMLDetailsElement);
workspace.mountEditor(root.querySelector('#editor') as HTMLElement).then(
  () => page.setLanguage(page.language),
  () => workspace.notify({ text: (t) => t.notLoaded, isError: true }),
);
addEventListener('hashchange', () => page.followAddress());
addEventListener('storage', () => workspace.refresh());
addEventListener('pageshow', () => workspace.refresh());
addEventListener('keydown', onKey);
addEventListener('dragover', onDrag);
addEventListener('drop', onDrag);
addEventListener('beforeunload', (event) => {
  if (!workspace.store.isSaved) event.preventDefault();
});
