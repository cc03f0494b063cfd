// A leader's nextIndex and matchIndex for each follower (Figure 2).

import { html } from 'lit';
import { leaderOf } from '../../analysis/index.js';
import { can, type Run } from '../../engine/run.js';
import type { DrawingKind, Pointer } from './drawing.js';

export interface IndexFacts {
  leader: number;
  followers: { server: number; nextIndex: number; matchIndex: number }[];
}

/** Without a server, it is the leader of the highest term. */
export function indexFacts(run: Run, at: Partial<Pointer>): IndexFacts | null {
  if (!can(run, 'raft')) return null;
  const frame = run.frame();
  const leader = leaderOf({ servers: frame.servers.filter(({ id }) => !at.server || id === at.server) });
  if (!leader) return null;
  const followers = frame.servers.flatMap(({ id: server }) => {
    const { state, nextIndex, matchIndex } = frame.progress(leader.id, server);
    return server !== leader.id && state > 0 ? [{ server, nextIndex, matchIndex }] : [];
  });
  return followers.length > 0 ? { leader: leader.id, followers } : null;
}

const en = {
  title: (leader: string) => `What ${leader} keeps for each follower`,
  follower: 'follower',
  next: 'to send',
  match: 'confirmed',
  kept: (follower: string, next: number, match: number) => `nextIndex ${next} and matchIndex ${match} for ${follower}`,
  remark: (leader: string, kept: string[]) =>
    `${leader} keeps ${kept.join('; ') || 'no indexes, because it has no follower'}`,
};

const zh: typeof en = {
  title: (leader) => `${leader} 记录的复制进度`,
  follower: 'Follower',
  next: '待发送',
  match: '已确认',
  kept: (follower, next, match) => `${follower} 的 nextIndex 为 ${next}，matchIndex 为 ${match}`,
  remark: (leader, kept) => (kept.length > 0 ? `${leader} 记录：${kept.join('；')}` : `${leader} 没有 Follower`),
};

export const drawing: DrawingKind<IndexFacts> = {
  facts: indexFacts,

  view({ leader, followers }, { t, language }) {
    const w = { en, zh }[language];
    const rows = followers.map((follower) => ({ ...follower, name: t.serverName(follower.server) }));
    const row = (field: 'nextIndex' | 'matchIndex', note: string) => html`<tr>
      <th scope="row">${field}<div class="note ornament">${note}</div></th>
      ${rows.map((follower) => html`<td><b>${follower[field]}</b></td>`)}
    </tr>`;
    const kept = rows.map(({ name, nextIndex, matchIndex }) => w.kept(name, nextIndex, matchIndex));
    return {
      title: w.title(t.serverName(leader)),
      remark: w.remark(t.serverName(leader), kept),
      text: rows.map((row) => `${row.name}: nextIndex ${row.nextIndex}, matchIndex ${row.matchIndex}`).join('; '),
      body: html`<table>
        <tr><th>${w.follower}</th>${rows.map(({ name }) => html`<th scope="col">${name}</th>`)}</tr>
        ${row('nextIndex', w.next)}${row('matchIndex', w.match)}
      </table>`,
    };
  },
  styles: ':not(.tight) > .drawing[data-name="indexes"] td { min-inline-size: 3em; }',
};
