import { html, nothing } from 'lit';
import { VOTERS } from './identity.js';
import type { Replica, Report } from './replica.js';

export interface PageState {
  /** The node that this tab runs. */
  id: number | null;
  replica: Replica | null;
  running: number[];
  /** Why this tab runs no node. */
  notice: string | null;
  reset(): void;
}

const ROLES = { follower: 'Follower', preCandidate: 'Pre-candidate', candidate: 'Candidate', leader: 'Leader' };

export const page = (state: PageState) => html`
  <p class=${state.notice ? 'notice' : 'summary'} role="status">${state.notice ?? summary(state)}</p>
  <div class="nodes">${VOTERS.map((id) => node(id, state))}</div>
  ${state.replica && !state.notice ? html`<div class="panels">${values(state.replica)}${events(state.replica, state.id)}</div>` : nothing}
  <footer><button type="button" @click=${state.reset}>Reset cluster</button> Deletes the logs of all three nodes.</footer>
`;

function summary({ id, replica, running }: PageState): string {
  const status = id === null ? undefined : replica?.reports.get(id)?.status;
  if (!status) return 'Starting…';
  const self = `This tab runs S${id}.`;
  if (running.length < 2) return `${self} A majority needs two nodes: open another one.`;
  const responding = running.filter((other) => replica?.isResponding(other));
  if (responding.length < 2) return `${self} A majority needs two nodes, and no other tab is responding.`;
  if (status.leader === null || !responding.includes(status.leader)) return `${self} Waiting for an election…`;
  return `${self} ${status.leader === id ? 'It' : `S${status.leader}`} is the leader of term\u00a0${status.currentTerm}.`;
}

function node(id: number, state: PageState) {
  const isRunning = state.running.includes(id);
  const replica = isRunning && !state.notice ? state.replica : null;
  const isSilent = replica !== null && !replica.isResponding(id);
  const report = isSilent ? undefined : replica?.reports.get(id);
  const role = report?.status.role;
  return html`
    <section id="S${id}" class="node ${role ?? 'unknown'} ${id === state.id ? 'self' : ''}" aria-label="S${id}">
      <div class="title">
        <h2>S${id}</h2>
        <span class="role">${role ? ROLES[role] : isSilent ? 'Not responding' : isRunning ? 'Open' : 'Closed'}</span>
        ${id === state.id ? html`<span class="here">This tab</span>` : nothing}
      </div>
      ${report ? details(report) : nothing}
      ${isSilent ? html`<p class="empty">Its tab is open, but may be paused or frozen.</p>` : nothing}
      ${isRunning ? nothing : html`<a class="open button primary large" href="#node=${id}" target="_blank" rel="noopener">Open S${id} in a new tab</a>`}
    </section>
  `;
}

const details = ({ status, tail }: Report) => html`
  <dl>
    <div><dt>term</dt><dd>${status.currentTerm}</dd></div>
    <div><dt>votedFor</dt><dd>${status.votedFor === null ? 'none' : `S${status.votedFor}`}</dd></div>
    <div><dt>commitIndex</dt><dd>${status.commitIndex}</dd></div>
    ${status.firstLogIndex > 1 ? html`<div><dt>snapshot</dt><dd>1–${status.firstLogIndex - 1}</dd></div>` : nothing}
  </dl>
  ${tail.length === 0 ? html`<p class="empty">The log is empty.</p>` : nothing}
  <ol class="log" aria-label="Last log entries">
    ${tail.map(({ index, term, label }) => {
      const state = index <= status.commitIndex ? 'committed' : 'uncommitted';
      return html`<li class="term-${term % 8} ${state}" title="Entry ${index}, term ${term}, ${state}: ${label}">
        <small>#${index} · t${term}</small><span>${label}</span>
      </li>`;
    })}
  </ol>
`;

function values(replica: Replica) {
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    replica.propose(String(new FormData(form).get('value')));
    form.reset();
  };
  const pending = [...replica.pending.values()].reverse();
  return html`
    <section class="values">
      <h2>Replicated values</h2>
      <form @submit=${submit}>
        <input name="value" aria-label="Value" placeholder="Any text" required maxlength="200" autocomplete="off" />
        <button class="primary">Propose</button>
      </form>
      <ul tabindex="0" aria-label="Values, newest first">
        ${pending.map(({ value }) => html`<li class="pending"><span>${value.text}</span><small>waiting for a majority</small></li>`)}
        ${replica.values.toReversed().map(({ text, index }) => html`<li class="committed"><span>${text}</span><small>committed at index ${index}</small></li>`)}
      </ul>
    </section>
  `;
}

const events = (replica: Replica, id: number | null) => html`
  <section class="events">
    <h2>Events on S${id}</h2>
    <ul tabindex="0" aria-label="Events, newest first">${replica.events.map((line) => html`<li>${line}</li>`)}</ul>
  </section>
`;
