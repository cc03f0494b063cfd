// Turns the calls of a trace into requests and replies that are sent, and then delivered or lost.

import type { LossReason, MessageData } from '../../www/src/engine/catalog/types.js';
import { type Line, unsigned } from './trace.js';

export interface Packet {
  id: number;
  data: MessageData;
  /** The fields for the inspector and the sequence diagram. */
  rpc: object;
  sent: number;
  /** When it arrives or is lost. Unknown if the trace ends first. */
  ends?: number;
  loss?: LossReason;
  request?: Packet;
}

export interface Move {
  type: 'sent' | 'delivered' | 'lost';
  time: number;
  packet: Packet;
}

/** labrpc reports a loss up to seven seconds late. Drawn for so long, lost requests would crowd the ring. */
const LOST_FLIGHT_US = 10_000;

/** Returns the lines with the moves of their packets among them, in order of time. Other RPCs than Raft's are left out. */
export function withMoves(lines: Line[], size: number): (Line | Move)[] {
  const items: (Line | Move)[] = [];
  /** The latest packet of each call. */
  const calls = new Map<number, Packet>();
  /** The calls of servers that have crashed since. Their replies reach only the goroutines of the old incarnation. */
  const orphans = new Set<number>();
  const inFlight = new Set<Packet>();
  const cut = new Set<string>();
  const down = new Set<number>();
  const isServer = (server: number) => server >= 0 && server < size;

  const send = (call: number, packet: Packet) => {
    calls.set(call, packet);
    inFlight.add(packet);
    items.push({ type: 'sent', time: packet.sent, packet });
    noteFault(packet, packet.sent, orphans.has(call) || down.has(packet.data.to));
  };
  /** A fault only explains a loss: labrpc still delivers some packets after it. */
  const noteFault = (packet: Packet, time: number, isDown = down.has(packet.data.to)) => {
    const { from, to } = packet.data;
    if (packet.loss || !(isDown || cut.has(`${from}>${to}`))) return;
    packet.loss = isDown ? 'crashed' : 'cut';
    packet.ends = Math.max(time, packet.sent + LOST_FLIGHT_US);
  };
  const end = (packet: Packet, type: Move['type'], time: number) => {
    if (!inFlight.delete(packet)) return;
    packet.ends = time;
    items.push({ type, time, packet });
  };

  for (const line of lines) {
    const { time } = line;
    const packet = 'id' in line ? calls.get(line.id) : undefined;
    items.push(line);
    if (line.type === 'start') down.delete(line.server + 1);
    if (line.type === 'link') cut[line.up ? 'delete' : 'add'](`${line.from + 1}>${line.to + 1}`);
    if (line.type === 'crash') {
      down.add(line.server + 1);
      for (const [call, one] of calls) if ((one.request ?? one).data.from === line.server + 1) orphans.add(call);
    }
    if (line.type === 'link' || line.type === 'crash') for (const one of inFlight) noteFault(one, time);
    if (line.type === 'send' && line.kind !== 'Other' && isServer(line.from) && isServer(line.to))
      send(line.id, requestOf(line, line.kind));
    if (!packet) continue;
    if (line.type === 'deliver') end(packet, 'delivered', time);
    // A reply whose outcome could not be read would be drawn as a refusal.
    if (line.type === 'reply' && (line.ok !== undefined || packet.data.kind === 'InstallSnapshot'))
      send(line.id, replyOf(line, packet));
    if (line.type === 'return') {
      if (line.ok && !orphans.has(line.id)) end(packet, 'delivered', time);
      else end(packet, 'lost', Math.min(time, packet.ends ?? packet.sent + LOST_FLIGHT_US));
      calls.delete(line.id);
    }
  }
  for (const packet of inFlight) if (packet.ends !== undefined) end(packet, 'lost', packet.ends);
  return items.sort((a, b) => a.time - b.time);
}

/** The messages that these servers sent or received last, and the time at which the first of them did. */
export function lastMessages(items: (Line | Move)[], servers: number[], count: number) {
  const ids = new Set<number>();
  let from = 0;
  for (const item of items.toReversed()) {
    if (!('packet' in item) || item.type === 'lost' || ids.size === count) continue;
    const { id, data } = item.packet;
    if (!servers.includes(item.type === 'sent' ? data.from : data.to)) continue;
    ids.add(id);
    from = item.time;
  }
  return { ids: [...ids].reverse(), from };
}

function requestOf(line: Line<'send'>, kind: MessageData['kind']): Packet {
  const { time, id, from, to, entries, method = kind, fields } = line;
  return {
    id: 2 * id + 1,
    sent: time,
    data: {
      kind,
      from: from + 1,
      to: to + 1,
      term: unsigned(line.term),
      index: unsigned(line.prevLogIndex ?? line.lastIncludedIndex ?? line.lastLogIndex),
      entries: unsigned(entries),
      success: null,
    },
    rpc: { ...(method !== kind && { method }), ...Object.fromEntries(fields ?? []) },
  };
}

function replyOf({ time, term, ok, fields }: Line<'reply'>, request: Packet): Packet {
  const asked = request.data;
  const isVote = asked.kind === 'RequestVote';
  return {
    id: request.id + 1,
    sent: time,
    request,
    data: {
      kind: `${asked.kind}Reply` as MessageData['kind'],
      from: asked.to,
      to: asked.from,
      term: unsigned(term ?? asked.term),
      index: isVote ? 0 : unsigned(asked.index + asked.entries),
      entries: 0,
      success: ok ?? (unsigned(term) > asked.term ? false : null),
    },
    rpc: Object.fromEntries(fields ?? []),
  };
}
