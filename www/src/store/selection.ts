import type { Selection } from '../analysis/index.js';

/** What the user selected last. The Sandbox draws the reason behind it. */
export type Selected =
  Selection | { kind: 'entry'; server: number; index: number } | { kind: 'event'; branch: number; id: number };

/** The selection in a link: `S3`, `m17`, `S1-S2`. */
export function selectionText(selection: Selection): string {
  switch (selection.kind) {
    case 'server':
      return `S${selection.id}`;
    case 'message':
      return `m${selection.id}`;
    case 'link':
      return `S${selection.a}-S${selection.b}`;
  }
}

/** What a link says is selected; `null` if it says nothing, or of a server that is not there. */
export function selectionIn(link: string, servers: number): Selection | null {
  if (!link.startsWith('#')) return null;
  const text = new URLSearchParams(link.slice(link.indexOf('&') + 1)).get('select');
  const [, server, message, a, b] = /^(?:S(\d+)|m(\d+)|S(\d+)-S(\d+))$/.exec(text ?? '') ?? [];
  const isThere = (id: number) => id >= 1 && id <= servers;
  if (server && isThere(Number(server))) return { kind: 'server', id: Number(server) };
  if (message) return { kind: 'message', id: Number(message) };
  const ends = [Number(a), Number(b)].sort((x, y) => x - y) as [number, number];
  return a && ends.every(isThere) && ends[0] !== ends[1] ? { kind: 'link', a: ends[0], b: ends[1] } : null;
}

/** The link between two servers as a selection. */
export function linkOf({ a, b }: { a: number; b: number }): Selection {
  return { kind: 'link', a: Math.min(a, b), b: Math.max(a, b) };
}
