// Only `npm run dev` adds this to a page. It shows the state of the engine's build, and reloads the page for a new engine.

import { html, nothing, render } from 'lit';
import type { RaftPlayground } from '../src/raft-playground.js';
import { whileAlive } from '../src/store/failure.js';
import { lessonFor } from '../src/store/sources/lessons.js';
import type { Store } from '../src/store/store.js';
import './dev.css';

/** What tools/scripts/build/dev-engine.mjs sends. `build` changes with the engine. */
export interface EngineStatus {
  state: 'ready' | 'building' | 'failed';
  build: number;
  output?: string;
}

const en = {
  building: 'Rebuilding the engine… The page reloads when it is ready.',
  failed: 'The build failed. The page keeps the last working engine.',
  departed:
    'This run differs from its scenario: an assertion failed, or a step was not reached. The captions describe the unedited code.',
  close: 'Close',
};
const zh: typeof en = {
  building: '正在重新编译引擎，完成后页面会自动刷新…',
  failed: '构建失败，页面继续使用上一个可用的引擎。',
  departed: '本次运行与场景不符：有断言失败，或有步骤未能到达。说明文字描述的是修改前的代码。',
  close: '关闭',
};

const RELOADED = 'raft-playground-new-engine';
const box = document.body.appendChild(Object.assign(document.createElement('aside'), { className: 'dev-status' }));
let build: number | undefined;
/** Whether a new engine has reloaded the page. */
let isAfresh = sessionStorage.getItem(RELOADED) !== null;
sessionStorage.removeItem(RELOADED);
/** The runs that have had their notice. */
const noticed = new WeakSet<object>();

function show(what?: keyof typeof en, output?: string): void {
  const t = document.documentElement.lang.startsWith('zh') ? zh : en;
  const content = html`<p role="status">${what && t[what]}</p><button type="button" @click=${() => show()}>${t.close}</button>${output ? html`<pre tabindex="0">${output}</pre>` : nothing}`;
  box.dataset.state = what ?? '';
  render(what ? content : nothing, box);
}

function onStatus(status: EngineStatus): void {
  build ??= status.build;
  if (status.state !== 'ready') show(status.state, status.state === 'failed' ? status.output : undefined);
  else if (status.build !== build) {
    sessionStorage.setItem(RELOADED, '');
    location.reload();
  } else if (box.dataset.state !== 'departed') show();
}

const storeOf = ({ target }: Event) => (target as Partial<RaftPlayground>).debugTarget?.store?.() as Store | undefined;

/** Replaces a restored run by the address's scenario. The element keeps a run that the user has changed, and offers to go back. */
function openAfresh(event: Event): void {
  const element = event.target as RaftPlayground;
  if (!isAfresh || !element.hasAttribute('keep')) return;
  isAfresh = false;
  const { text, file } = storeOf(event)?.loader.source ?? {};
  // A file that the user has opened would be lost.
  if (text === undefined && !file) element.reset();
}

/** Whether a run that has captions and that the user has not changed no longer does what they say. */
function hasDeparted({ cluster, surface }: Store): boolean {
  if (!cluster || cluster.branches().some(({ id, actions }) => id > 0 || actions > 0)) return false;
  const lesson = lessonFor(cluster);
  // On the Embed pages, the script is the user's own.
  if (!lesson && (!surface.staysInStory || location.pathname.includes('embed'))) return false;
  if (lesson?.story.moments.some((moment) => 'isMissed' in moment)) return true;
  return cluster.failures().some(({ details }) => details.line !== undefined || details.invariant !== undefined);
}

function noticeDeparture(event: Event): void {
  const store = storeOf(event);
  if (!store?.run || box.dataset.state || noticed.has(store.run) || !whileAlive(() => hasDeparted(store))) return;
  noticed.add(store.run);
  show('departed');
}

import.meta.hot?.on('engine:status', onStatus);
import.meta.hot?.send('engine:ask');
addEventListener('ready', openAfresh);
addEventListener('step', noticeDeparture);
