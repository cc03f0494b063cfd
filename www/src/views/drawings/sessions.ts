// The drawing of a server's session table, and of what the server did with a command and its duplicate.

import { html, nothing } from 'lit';
import { commandFates, type Fate } from '../../analysis/clients/command-fates.js';
import { type Appearance, appearance, leaderOf, type ServerDetails } from '../../analysis/index.js';
import { lostCommits } from '../../analysis/logs/lost-commits.js';
import { can, type Run } from '../../engine/run.js';
import type { Pointer } from '../../scenario/presentation/highlight.js';
import type { DrawingKind } from './drawing.js';
import { entryBox, serverDot, verdict } from './parts.js';
import styles from './sessions.css?inline';

type Serial = ServerDetails['serials'][number];
type Entry = Serial & { term: number; fate: Fate };

export interface SessionFacts {
  server: number;
  look: Appearance;
  /** The entry in question stands last, after an earlier copy of its command or the command before it. */
  entries: Entry[];
  /** Rows of the session table, that entry's client first; `null` if sessions are off. */
  table: ServerDetails['sessions'] | null;
  hiddenRows: number;
}

const MAX_ROWS = 2;

const isSameCommand = (a: Serial, b: Serial): boolean => a.client === b.client && a.serial === b.serial;

/** A server's session table, and what it did with the entry pointed at, a client's latest command, or the latest of all. */
export function sessionFacts(run: Run, at: Partial<Pointer>): SessionFacts | null {
  if (!can(run, 'raft')) return null;
  const frame = run.frame();
  const server = at.server ? frame.servers[at.server - 1] : (leaderOf(frame) ?? frame.servers[0]);
  if (!server || lostCommits(run).has(server.id)) return null;
  const { id } = server;
  const { sessions } = run.details(id);
  const known = commandFates(run, id);
  const last = known.findLast(({ index, client }) => index === (at.index ?? index) && client === (at.word ?? client));
  if (!last && (at.index || sessions.length === 0)) return null;

  const before = known.filter(({ index }) => last && index < last.index);
  const previous = before.find((other) => last && isSameCommand(other, last)) ?? before.at(-1);
  const entries = [previous, last]
    .filter((entry) => entry !== undefined)
    .map(({ isCopy: _, ...entry }) => ({ ...entry, term: run.log(id, entry.index, 1).entries[0]?.term ?? 0 }));

  const isOff = run.rules().some(({ name, on }) => name === 'clientSessions' && !on);
  const first = last?.client ?? at.word;
  const rows = isOff ? [] : sessions.toSorted((a, b) => Number(b.client === first) - Number(a.client === first));
  const table = isOff ? null : rows.slice(0, MAX_ROWS);
  return { server: id, look: appearance(server), entries, table, hiddenRows: Math.max(0, rows.length - MAX_ROWS) };
}

const en = {
  title: 'Serial numbers and the session table',
  columns: ['client', 'last serial', 'reply'],
  reply: (ok: boolean): string => (ok ? 'OK' : 'failed'),
  more: (count: number) => `and ${count} more`,
  empty: 'The session table is empty.',
  off: 'No session table: sessions are off.',
  compacted: 'no command in the log',
  entry: (index: number) => `entry ${index}`,
  fate: { waiting: 'not applied', executed: 'executed', skipped: 'skipped', repeated: 'executed again' },
  skipped: (command: string) => `duplicate skipped: ${command} is done`,
  repeated: (command: string) => `${command} was executed twice`,
  fateOf: (index: number, command: string, fate: string) => `entry ${index} (${command}) was ${fate}`,
  remark: (server: string, fates: string[], table: string) =>
    `${fates.length > 0 ? `On ${server}, ${fates.join(', and ')}` : `${server} has no command in its log`}. ${table}`,
  holds: (commands: string[]) => `The session table has ${commands.join(', ')}.`,
};

const zh: typeof en = {
  title: '序列号与会话表',
  columns: ['客户端', '最新序列号', '结果'],
  reply: (ok) => (ok ? '成功' : '失败'),
  more: (count) => `另有 ${count} 行`,
  empty: '会话表为空。',
  off: '未启用会话，没有会话表。',
  compacted: '日志中没有命令',
  entry: (index) => `条目 ${index}`,
  fate: { waiting: '未应用', executed: '已执行', skipped: '已跳过', repeated: '再次执行' },
  skipped: (command) => `跳过重复请求：${command} 已执行过`,
  repeated: (command) => `${command} 被执行了两次`,
  fateOf: (index, command, fate) => `条目 ${index}（${command}）${fate}`,
  remark: (server, fates, table) =>
    `${fates.length > 0 ? `在 ${server} 上，${fates.join('，')}` : `${server} 的日志中没有命令`}。${table}`,
  holds: (commands) => `会话表中有 ${commands.join('、')}。`,
};

const commandOf = ({ client, serial }: Omit<Serial, 'index'>): string => `${client}#${serial}`;

export const drawing: DrawingKind<SessionFacts> = {
  facts: sessionFacts,
  styles,

  /** Offers the drawing only for a duplicate command, since no other is worth the room. */
  pointer(run, focus) {
    if (!can(run, 'raft') || (focus.kind !== 'server' && focus.kind !== 'entry')) return null;
    const at = focus.kind === 'server' ? { server: focus.id } : { server: focus.server, index: focus.index };
    const [last, previous] = sessionFacts(run, at)?.entries.toReversed() ?? [];
    const isDuplicate = last?.fate === 'skipped' || last?.fate === 'repeated';
    return isDuplicate || (last && previous && isSameCommand(last, previous)) ? at : null;
  },

  view({ server, look, entries, table, hiddenRows }, { t, language }) {
    const w = { en, zh }[language];
    const last = entries.at(-1);
    const outcome = last && (last.fate === 'skipped' || last.fate === 'repeated') && w[last.fate](commandOf(last));
    const noRows = table ? w.empty : w.off;
    const told = [
      ...entries.map((entry) => `${w.entry(entry.index)}, ${commandOf(entry)}, ${w.fate[entry.fate]}`),
      ...(table?.length ? table.map((row) => `${w.columns[1]} ${commandOf(row)}, ${w.reply(row.ok)}`) : [noRows]),
    ];
    const fates = entries.map((entry) => w.fateOf(entry.index, commandOf(entry), w.fate[entry.fate]));
    return {
      title: w.title,
      text: `${t.serverName(server)}: ${told.join('; ')}`,
      remark: w.remark(t.serverName(server), fates, table?.length ? w.holds(table.map(commandOf)) : noRows),
      body: html`<div class="stack">
        <div class="line">
          ${serverDot(t, server, look)}
          ${entries.length === 0 ? html`<span class="note">${w.compacted}</span>` : nothing}
          ${entries.map(
            (entry) => html`<div class="command">
              ${entryBox(entry.term, commandOf(entry))}
              <span class="note">${w.entry(entry.index)}: ${w.fate[entry.fate]}</span>
            </div>`,
          )}
        </div>
        ${
          table?.length
            ? html`<table>
              <tr>${w.columns.map((name) => html`<th>${name}</th>`)}</tr>
              ${table.map((row) => html`<tr><td>${row.client}</td><td>${row.serial}</td><td>${w.reply(row.ok)}</td></tr>`)}
            </table>`
            : html`<span class="note">${noRows}</span>`
        }
        ${outcome ? verdict(outcome, last.fate === 'skipped' ? 'warn' : 'bad') : nothing}
        ${hiddenRows > 0 && !outcome ? html`<span class="note">${w.more(hiddenRows)}</span>` : nothing}
      </div>`,
    };
  },
};
