import { displayOf } from './display.js';

/** X and U are also what the text form calls its client in place of A. */
const SUBSTITUTES: Record<string, string[]> = { A: ['X', 'U'], B: ['Y', 'V'], C: ['Z'], D: ['W'] };

/** The name of a client that the page adds to a run: the usual one, unless the author has given that to a server. */
export function clientName(run: object, usual: string): string {
  const servers = displayOf(run).names?.map((name) => name.toUpperCase()) ?? [];
  return [usual, ...(SUBSTITUTES[usual] ?? [])].find((name) => !servers.includes(name)) ?? `${usual}1`;
}
