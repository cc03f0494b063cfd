// The two entries that the consistency check compares (§5.3).

import { html } from 'lit';
import { can, type Run } from '../../engine/run.js';
import type { DrawingKind, Pointer } from './drawing.js';
import { chip, entryAt, serverDot } from './parts.js';
import { termAt } from './term-at.js';

export interface AppendFacts {
  leader: number;
  follower: number;
  prevLogIndex: number;
  prevLogTerm: number;
  /** How many entries follow `prevLogIndex`. */
  entries: number;
  /** The term of the follower's entry at `prevLogIndex`, if its log has one. */
  followerTerm: number | null;
}

/** The next AppendEntries to travel from `server` to `to`. It has no verdict, because the follower has not seen it yet. */
export function appendFacts(run: Run, { server, to }: Pointer): AppendFacts | null {
  if (!can(run, 'raft')) return null;
  const { servers } = run.frame();
  // A recording need not have `prevLogTerm`. The sender's log has it for as long as the sender stays in that term.
  const message = run
    .messages({ payloads: false })
    .filter((one) => one.kind === 'AppendEntries' && one.from === (server ?? one.from) && one.to === (to ?? one.to))
    .find(({ from, term }) => servers[from - 1]?.term === term);
  if (!message) return null;
  const { from: leader, to: follower, index: prevLogIndex, entries } = message.data;
  const prevLogTerm = termAt(run, leader, prevLogIndex);
  if (prevLogTerm === undefined) return null;
  const followerTerm = termAt(run, follower, prevLogIndex) ?? null;
  return { leader, follower, prevLogIndex, prevLogTerm, entries, followerTerm };
}

const en = {
  title: 'AppendEntries in flight',
  carries: (first: number, last: number) =>
    last < first ? 'no entries' : last === first ? `carries entry ${first}` : `carries entries ${first} to ${last}`,
  atIndex: (index: number) => `at index ${index}`,
  none: 'no entry',
  has: (name: string, index: number, term: number | null) =>
    term === null ? `${name} has no entry ${index}.` : `Entry ${index} of ${name} has term ${term}.`,
  remark: (sender: string, receiver: string, fields: string[], has: string) =>
    `An AppendEntries from ${sender} to ${receiver} has ${fields.join(' and ')}. ${has}`,
};

const zh: typeof en = {
  title: '传输中的 AppendEntries',
  carries: (first, last) =>
    last < first ? '不带条目' : last === first ? `携带条目 ${first}` : `携带条目 ${first} 至 ${last}`,
  atIndex: (index) => `索引 ${index} 处`,
  none: '没有条目',
  has: (name, index, term) =>
    term === null ? `${name} 没有条目 ${index}。` : `${name} 的条目 ${index} 属于任期 ${term}。`,
  remark: (sender, receiver, fields, has) =>
    `${sender} 发给 ${receiver} 的 AppendEntries 中，${fields.join('，')}。${has}`,
};

export const drawing: DrawingKind<AppendFacts> = {
  facts: appendFacts,
  view({ leader, follower, prevLogIndex: index, prevLogTerm, entries, followerTerm }, context) {
    const { t, language } = context;
    const w = { en, zh }[language];
    const fields = [`prevLogIndex = ${index}`, `prevLogTerm = ${prevLogTerm}`];
    const carries = w.carries(index + 1, index + entries);
    const sign = followerTerm === null ? '' : followerTerm === prevLogTerm ? '=' : '≠';
    const relation = context.isAsking ? '?' : sign;
    const sender = t.serverName(leader);
    const receiver = t.serverName(follower);
    return {
      title: w.title,
      text: `${sender} → ${receiver}: ${[...fields, carries].join(', ')}. ${w.has(receiver, index, followerTerm)}`,
      remark: w.remark(sender, receiver, fields, w.has(receiver, index, followerTerm)),
      body: html`
        <div class="append-check">
          ${serverDot(t, leader, 'leader')}<span class="note">→</span>${serverDot(t, follower)}
          <b>${fields[0]}</b><span></span><span class="note">${w.atIndex(index)}</span>
          <b>${fields[1]}</b><b class="relation">${relation}</b>
          ${followerTerm === null ? chip(w.none) : entryAt(context, followerTerm, index)}
          <span class="note ornament">${carries}</span>
        </div>`,
    };
  },
  styles: `.append-check { display: grid; grid-template-columns: repeat(3, auto); place-items: center; gap: 0 6px; white-space: nowrap; }
    .append-check .relation { color: var(--raft-accent); font-size: 1.4em; line-height: 1; }`,
};
