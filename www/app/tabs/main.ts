// tabs.html: claims a node id, runs that node and draws the cluster. `#node=2` asks for a particular id.

import { render } from 'lit';
import { startSiteBar } from '../bar.js';
import { joinGeneration, resetCluster } from './generation.js';
import { claim, runningNodes, VOTERS } from './identity.js';
import { Replica } from './replica.js';
import { openStorage } from './storage.js';
import { type PageState, page } from './view.js';

const LOCK_POLL_MS = 500;

const main = document.querySelector('main') as HTMLElement;
const state: PageState = { id: null, replica: null, running: [], notice: null, reset };
const draw = () => void render(page(state), main);

function show(notice: string | null): void {
  state.notice = notice;
  draw();
}

function fail(error: unknown): void {
  const reason = error instanceof Error ? error.message : String(error);
  show(`This node has stopped: ${reason}. Reload the page to restart it.`);
}

function reset(): void {
  if (!confirm('Delete the logs of all three nodes?')) return;
  try {
    resetCluster();
    restart();
  } catch (error) {
    fail(error);
  }
}

function restart(): void {
  state.replica?.stop();
  location.reload();
}

async function refreshRunning(): Promise<void> {
  state.running = await runningNodes();
  draw();
}

async function start(): Promise<void> {
  if (!navigator.locks) return show('This page needs the Web Locks API. Open it over HTTPS or on localhost.');
  setInterval(refreshRunning, LOCK_POLL_MS);
  const wanted = VOTERS.find((id) => location.hash === `#node=${id}`);
  const id = await claim(wanted ? [wanted] : VOTERS, () =>
    show(
      wanted
        ? `S${wanted} is already running in another tab. This tab takes over when that one closes.`
        : 'All three nodes are running in other tabs. This tab takes over when one of them closes.',
    ),
  );
  Object.assign(state, { id, notice: null });
  history.replaceState(null, '', `#node=${id}`);
  document.title = `S${id} · ${document.title}`;
  await refreshRunning();

  const name = joinGeneration(restart);
  state.replica = await Replica.start(id, name, await openStorage(name, id, restart), draw, fail);
  draw();
}

startSiteBar();
addEventListener('hashchange', () => location.reload());
start().catch(fail);
