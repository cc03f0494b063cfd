import type { Marker } from '../index.js';

/** The event with which the band of a term begins. */
export type TermStart = Pick<Marker, 'id' | 'timeMs' | 'term'>;

export interface TermSpan {
  term: number;
  fromMs: number;
  toMs: number;
}

/** The markers with which a higher term than any before was begun: few of many, and all that `termSpans` needs. */
export function termStarts(markers: readonly Marker[]): Marker[] {
  let highest = 0;
  return markers.filter(({ term }) => {
    const isHigher = term > highest;
    if (isHigher) highest = term;
    return isHigher;
  });
}

/** The stretches of time during which each term was the highest one that anybody had begun. */
export function termSpans(markers: readonly TermStart[], endMs: number): TermSpan[] {
  const spans: TermSpan[] = [{ term: 0, fromMs: 0, toMs: endMs }];
  for (const { term, timeMs } of markers) {
    const last = spans.at(-1) as TermSpan;
    if (term <= last.term) continue;
    last.toMs = timeMs;
    spans.push({ term, fromMs: timeMs, toMs: endMs });
  }
  return spans.filter(({ fromMs, toMs }) => toMs > fromMs);
}
