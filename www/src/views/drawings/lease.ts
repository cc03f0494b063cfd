// The drawing that compares a leader's lease with the time for which its followers refuse to vote.

import { html } from 'lit';
import { driftOf } from '../../analysis/clients/clock-drift.js';
import { leaseLeftMs } from '../../analysis/clients/read-service.js';
import { appearance, type FrameServer, leaderOf } from '../../analysis/index.js';
import { ROLE, STATUS } from '../../engine/frame.js';
import { can, type Run } from '../../engine/run.js';
import type { Pointer } from '../../scenario/presentation/highlight.js';
import type { DrawingKind } from './drawing.js';
import styles from './lease.css?inline';
import { verdict } from './parts.js';

export interface LeaseFacts {
  server: number;
  /** Whether leases are on. If not, all durations are 0. */
  isOn: boolean;
  /** What is left of the lease, on the leader's own clock. */
  leftMs: number;
  /** The shortest election timeout, which is the full length of each bar. */
  promiseMs: number;
  /** For each other running voter, how much longer it refuses to vote because it has heard from this leader. */
  promises: number[];
  /** The drift that the lease allows for, and the real one among the clocks of the leader and those voters. */
  driftPermille: number;
  realDriftPermille: number;
  clockRatePermille: number;
  /** A leader of a later term. */
  successor: { id: number; term: number } | null;
}

const NO_LEASE = { endsMs: null, pausedMs: 0, promiseMs: 0, driftPermille: 0 };

/** A leader's lease against its followers' promises. Without a server, it is the oldest leader, whose lease is at risk. */
export function leaseFacts(run: Run, at: Partial<Pointer>): LeaseFacts | null {
  if (!can(run, 'raft')) return null;
  const frame = run.frame();
  const oldest = frame.servers.filter(({ id }) => !at.server && run.details(id).lease).sort((a, b) => a.term - b.term);
  const server = at.server ? frame.servers[at.server - 1] : oldest[0];
  if (!server || server.role !== ROLE.leader) return null;
  const { lease } = run.details(server.id);
  const { id, term, clockRatePermille } = server;
  const { endsMs, pausedMs, promiseMs, driftPermille } = lease ?? NO_LEASE;
  const onClockOf = (owner: FrameServer, ms: number) => (ms * owner.clockRatePermille) / 1_000;
  const clamped = (ms: number) => Math.ceil(Math.min(promiseMs, Math.max(0, ms)));
  const isSticky = !run.rules().some(({ name, on }) => name === 'voteStickiness' && !on);
  // What is left of a promise follows from the election timer, which a follower restarts with every message from its leader.
  const promiseOf = (other: FrameServer) =>
    isSticky && other.leader === id && appearance(other) === 'follower'
      ? clamped(promiseMs - onClockOf(other, other.timerTotalMs - other.timerRemainingMs))
      : 0;
  const isVoter = (other: FrameServer) => Math.floor(server.voters / 2 ** (other.id - 1)) % 2 === 1;
  const others = frame.servers.filter((other) => other.id !== id && other.status === STATUS.up && isVoter(other));
  const latest = leaderOf(frame);
  return {
    server: id,
    isOn: lease !== null,
    leftMs: clamped(leaseLeftMs({ endsMs, pausedMs }, clockRatePermille, frame.header.timeMs)),
    promiseMs,
    promises: others.map(promiseOf),
    driftPermille,
    realDriftPermille: driftOf([server, ...others].map((one) => one.clockRatePermille)),
    clockRatePermille,
    successor: latest && latest.term > term ? { id: latest.id, term: latest.term } : null,
  };
}

const en = {
  title: 'The lease runs down',
  lease: (server: string) => `lease of ${server}`,
  promise: 'votes refused',
  scale: (ms: number) => `of ${ms} ms`,
  clock: (server: string, rate: number) => `${server}'s clock runs at ${rate}%`,
  drift: (real: number, margin: number) => `drift\u00a0${real}%,\u00a0margin\u00a0${margin}%`,
  off: 'Leases are off',
  valid: 'valid: reads need no messages',
  expired: 'no valid lease: a read needs a majority',
  overlap: (server: string, term: number) => `still valid, but ${server} leads term ${term}`,
  left: (server: string, ms: number) => `The lease of ${server} has ${ms} ms left, so its reads need no messages`,
  outlasts: (server: string, ms: number, successor: string, term: number) =>
    `The lease of ${server} has ${ms} ms left, but ${successor} leads term ${term}`,
  none: (server: string) => `${server} has no valid lease, so a read needs a majority`,
};

const zh: typeof en = {
  title: '租约倒计时',
  lease: (server) => `${server} 的租约`,
  promise: 'Follower 拒绝投票',
  scale: (ms) => `满格 ${ms} ms`,
  clock: (server, rate) => `${server} 的时钟速率 ${rate}%`,
  drift: (real, margin) => `漂移\u00a0${real}%，余量\u00a0${margin}%`,
  off: '未启用租约',
  valid: '租约有效：读请求无需通信',
  expired: '没有有效租约：读请求需要多数派确认',
  overlap: (server, term) => `租约仍有效，但 ${server} 已是任期 ${term} 的 Leader`,
  left: (server, ms) => `${server} 的租约还剩 ${ms} ms，读请求无需通信`,
  outlasts: (server, ms, successor, term) =>
    `${server} 的租约还剩 ${ms} ms，但 ${successor} 已是任期 ${term} 的 Leader`,
  none: (server) => `${server} 没有有效租约，读请求需要多数派确认`,
};

export const drawing: DrawingKind<LeaseFacts> = {
  facts: leaseFacts,
  styles,
  pointer: (run, focus) =>
    focus.kind === 'server' && leaseFacts(run, { server: focus.id })?.isOn ? { server: focus.id } : null,

  view(facts, { t, language }) {
    const { server, isOn, leftMs, promiseMs, promises, clockRatePermille, successor } = facts;
    const w = { en, zh }[language];
    const name = t.serverName(server);
    const clock = w.clock(name, clockRatePermille / 10);
    if (!isOn) {
      const body = html`<span class="note">${clock}</span>${verdict(w.expired, 'warn')}`;
      return { title: w.off, text: `${clock}; ${w.expired}`, remark: w.none(name), body };
    }
    const bar = (kind: string, label: string, lengths: readonly number[]) => html`<span>${label}</span>
      <span class="track ${kind}">${lengths.map((ms) => html`<i .style=${`width: ${(100 * ms) / promiseMs}%`}></i>`)}</span>
      <b>${Math.max(0, ...lengths)} ms</b>`;
    const overlap = successor && w.overlap(t.serverName(successor.id), successor.term);
    const outcome = leftMs === 0 ? w.expired : (overlap ?? w.valid);
    const left = successor
      ? w.outlasts(name, leftMs, t.serverName(successor.id), successor.term)
      : w.left(name, leftMs);
    return {
      title: w.title,
      text: `${w.lease(name)}: ${leftMs} ms; ${outcome}`,
      remark: leftMs === 0 ? w.none(name) : left,
      body: html`<div class="bars">
          ${bar('own', w.lease(name), [leftMs])} ${bar('promised', w.promise, promises)}
          <span class="note scale ornament">${w.scale(promiseMs)}</span>
        </div>
        <span class="note">${clock} · ${w.drift(facts.realDriftPermille / 10, facts.driftPermille / 10)}</span>
        ${verdict(outcome, leftMs === 0 ? 'warn' : overlap ? 'bad' : 'ok')}`,
    };
  },
};
