// A real Raft cluster, driven from JavaScript. This script is its clock, its network and its display.

import { Cluster, RaftError, TIMER } from './engine.js';

const TICK_MS = 20; // A tick is one simulated millisecond, so time runs 20 times slower.
const LATENCY_TICKS = 20;
const RADIUS = 32;
const LOG_COLUMNS = 7;

const byId = (id) => document.getElementById(id);
const styles = new CSSStyleSheet();
styles.replaceSync(byId('styles').textContent);
document.adoptedStyleSheets = [styles];

// On a manual network, a message stays in flight until we deliver or drop it. Spares can join later.
const cluster = await Cluster.create({ servers: 3, spares: 2, seed: 1, network: { manual: true } });
cluster.timeout(1); // Skips the wait for the first election.
const ids = cluster.view().servers.map((server) => server.id);
const isCrashed = (id) => cluster.inspect(id).status === 'crashed';
const now = () => cluster.frame().header.timeMs;

// ---- The clock and the network

function tick() {
  cluster.tick();
  for (const message of cluster.messages()) {
    if (now() < message.sentMs + LATENCY_TICKS) continue;
    if (isCrashed(message.to)) cluster.drop(message);
    else cluster.deliver(message);
    if (message.to === cluster.leader()) promoteIfLearner(message.from, message.to);
  }
}

/** The leader refuses until the learner has caught up, so we ask again after each reply. */
function promoteIfLearner(id, leader) {
  if (cluster.inspect(leader).configuration.learners.includes(id)) cluster.changeMembership({ addVoter: id });
}

// ---- The user's actions

const say = (text) => byId('status').replaceChildren(text);
let writes = 0;

function write(leader) {
  const { index } = cluster.propose(leader, `x=${++writes}`);
  say(`S${leader} appended x=${writes} as entry ${index}. It commits once a majority stores it.`);
}

function takeSnapshot(leader) {
  cluster.snapshot(leader);
  say(`S${leader} replaced its log up to entry ${cluster.log(leader).lastIncludedIndex} with a snapshot.`);
}

function addServer(leader) {
  const { voters, learners } = cluster.inspect(leader).configuration;
  const spare = ids.find((id) => !voters.includes(id) && !learners.includes(id));
  if (!spare) return say('There is no spare server left.');
  const { refused } = cluster.changeMembership({ addLearner: spare });
  say(refused ? `S${leader}: ${refused.text}.` : `S${spare} joins as a learner, and votes once it has caught up.`);
}

function askLeader(action) {
  const leader = cluster.leader();
  if (ids.every((id) => ['crashed', 'spare'].includes(roleOf(id)))) return say('All members are down. Restart them.');
  if (leader === null) return say('There was no leader to ask. An election needs time and a running majority.');
  try {
    action(leader);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    say(`${error.message}.`);
  }
}

function crashOrRestart(id) {
  if (isCrashed(id)) cluster.restart(id);
  else cluster.crash(id);
  say(isCrashed(id) ? `S${id} crashed. Click it again to restart it.` : `S${id} restarted from its disk.`);
}

// ---- The drawing

function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

const group = (kind, { x, y }, ...parts) => svg('g', { class: kind, transform: `translate(${x} ${y})` }, ...parts);

function position(id) {
  const angle = (2 * Math.PI * (id - 1)) / ids.length;
  return { x: 180 + 140 * Math.sin(angle), y: 142 - 100 * Math.cos(angle) };
}

function roleOf(id) {
  const { role, configuration } = cluster.inspect(id);
  if (isCrashed(id)) return 'crashed';
  if (configuration.voters.includes(id)) return role === 'preCandidate' ? 'pre-vote' : role;
  return cluster.frame().servers[id - 1].member ? 'learner' : 'spare';
}

function drawServer({ id, term, timerKind, timerRemainingMs, timerTotalMs }) {
  const role = roleOf(id);
  const canTimeOut = timerKind === TIMER.election && role !== 'spare' && role !== 'learner';
  const remaining = canTimeOut ? timerRemainingMs / timerTotalMs : 0;
  return group(
    `server ${role}`,
    position(id),
    svg('circle', { class: 'timer', r: RADIUS + 5, pathLength: 1, 'stroke-dasharray': `${remaining} 1` }),
    svg('circle', { r: RADIUS }),
    svg('text', { class: 'name', y: -15 }, `S${id}`),
    svg('text', { y: 1 }, role),
    svg('text', { y: 15 }, `term ${term}`),
  );
}

function drawMessage({ kind, from, to, sentMs, rpc }, time) {
  const [a, b] = [position(from), position(to)];
  const rim = RADIUS / Math.hypot(b.x - a.x, b.y - a.y);
  const progress = rim + (1 - 2 * rim) * ((time - sentMs) / LATENCY_TICKS);
  const point = { x: a.x + (b.x - a.x) * progress, y: a.y + (b.y - a.y) * progress };
  const hasData = rpc.entries?.length > 0 || kind === 'InstallSnapshot';
  return group(`message ${kind}`, point, svg('circle', { r: hasData ? 8 : 4.5 }));
}

const columnX = (column) => 61 + 46 * column;

function drawBox(kind, column, span, label, fill = 'currentColor') {
  const width = 46 * span - 3;
  const box = svg('rect', { x: -width / 2, y: -11, width, height: 22, rx: 4, fill });
  return group(kind, { x: columnX(column + (span - 1) / 2), y: 0 }, box, svg('text', {}, label));
}

/** Draws a server's log from index `first` on. */
function drawLog({ id, commitIndex, lastIndex, lastIncludedIndex }, first) {
  const row = group(`log ${roleOf(id)}`, { x: 0, y: 28 * id }, svg('text', { class: 'name', x: 11 }, `S${id}`));
  if (first > 1 && lastIndex > 0) row.append(svg('text', { x: 31 }, '…'));
  const compacted = lastIncludedIndex - first + 1;
  if (compacted > 0) row.append(drawBox('snapshot', 0, compacted, compacted > 1 ? 'snapshot' : 'snap'));
  for (const { index, term, kind, text } of cluster.log(id, first).entries) {
    const state = index <= commitIndex ? 'committed' : 'pending';
    const termColor = `hsl(${347 - 137 * term} 75% 50%)`;
    row.append(drawBox(state, index - first, 1, kind === 'configuration' ? 'config' : text, termColor));
  }
  return row;
}

function draw(time) {
  const { servers } = cluster.frame();
  const messages = cluster.messages().map((message) => drawMessage(message, time));
  byId('cluster').replaceChildren(...messages, ...servers.map(drawServer));

  const first = Math.max(1, ...servers.map((server) => server.lastIndex - LOG_COLUMNS + 1));
  const indexes = Array.from({ length: LOG_COLUMNS }, (_, i) => svg('text', { x: columnX(i), y: 7 }, first + i));
  byId('logs').replaceChildren(...indexes, ...servers.map((server) => drawLog(server, first)));
}

// ---- The controls and the main loop

say('Click a server to crash it.');
byId('write').onclick = () => askLeader(write);
byId('snapshot').onclick = () => askLeader(takeSnapshot);
byId('add').onclick = () => askLeader(addServer);

// Each frame replaces the drawing, so invisible buttons on top of it take the clicks and the focus.
for (const id of ids) {
  const button = svg('circle', { r: RADIUS, role: 'button', tabindex: 0, 'aria-label': `Crash or restart S${id}` });
  button.onclick = () => crashOrRestart(id);
  button.onkeydown = (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    crashOrRestart(id);
  };
  byId('cluster').parentNode.append(group('target', position(id), button));
}

let time = 0; // In ticks, with a fraction, so that messages move smoothly.
let lastFrameMs = 0;
requestAnimationFrame(function animate(frameMs) {
  time += Math.min(frameMs - lastFrameMs, 100) / TICK_MS; // A tab that was hidden does not catch up.
  lastFrameMs = frameMs;
  while (now() + 1 <= time) tick();
  draw(time);
  requestAnimationFrame(animate);
});
