import type { LinkChange } from '../../../analysis/events/event-facts.js';

/** The most links that a label names. */
const MAX_NAMED = 3;

/** The cut links, and a short label for them. */
export class Links {
  readonly #servers: number;
  readonly #cut = new Set<number>();

  constructor(servers: number) {
    this.#servers = servers;
  }

  copy(): Links {
    const copy = new Links(this.#servers);
    for (const key of this.#cut) copy.#cut.add(key);
    return copy;
  }

  change(change: LinkChange): void {
    if (change.kind === 'heal') this.#cut.clear();
    else if (change.kind === 'set') for (const [from, to] of change.pairs) this.#set(from, to, change.cut);
    else this.#partition(change.groups);
  }

  /** `S1 S2 | S3 S4 S5` for a clean partition, single links otherwise; empty when all links are whole. */
  label(isShown: (server: number) => boolean = () => true): string {
    if (this.#cut.size === 0) return '';
    const groups = this.#groups();
    if (this.#isPartition(groups)) {
      const shown = groups.map((group) => group.filter(isShown)).filter((group) => group.length > 0);
      return shown.map((group) => group.map((id) => `S${id}`).join(' ')).join(' | ');
    }
    const cuts: string[] = [];
    for (const [from, to] of this.#pairs()) {
      if (!isShown(from) || !isShown(to)) continue;
      const both = this.#isCut(from, to) && this.#isCut(to, from);
      if (both ? from < to : this.#isCut(from, to)) cuts.push(both ? `S${from} ✕ S${to}` : `S${from} ✕→ S${to}`);
    }
    return cuts.length > MAX_NAMED
      ? `${cuts.slice(0, MAX_NAMED).join(', ')} +${cuts.length - MAX_NAMED}`
      : cuts.join(', ');
  }

  #partition(groups: number[][]): void {
    const groupOf = (id: number) => groups.findIndex((group) => group.includes(id));
    for (const [from, to] of this.#pairs()) {
      if (groupOf(from) < 0 || groupOf(from) !== groupOf(to)) this.#set(from, to, true);
    }
  }

  #set(from: number, to: number, cut: boolean): void {
    const key = from * (this.#servers + 1) + to;
    if (cut) this.#cut.add(key);
    else this.#cut.delete(key);
  }

  #isCut(from: number, to: number): boolean {
    return this.#cut.has(from * (this.#servers + 1) + to);
  }

  *#pairs(): Generator<[number, number]> {
    for (let from = 1; from <= this.#servers; from++) {
      for (let to = 1; to <= this.#servers; to++) if (from !== to) yield [from, to];
    }
  }

  /** The connected components. */
  #groups(): number[][] {
    const groups: number[][] = [];
    const seen = new Set<number>();
    for (let id = 1; id <= this.#servers; id++) {
      if (seen.has(id)) continue;
      const group = [id];
      seen.add(id);
      for (const at of group) {
        for (let to = 1; to <= this.#servers; to++) {
          if (seen.has(to) || (this.#isCut(at, to) && this.#isCut(to, at))) continue;
          seen.add(to);
          group.push(to);
        }
      }
      groups.push(group.sort((a, b) => a - b));
    }
    return groups;
  }

  #isPartition(groups: number[][]): boolean {
    const groupOf = (id: number) => groups.find((group) => group.includes(id));
    return groups.length > 1 && [...this.#pairs()].every(([a, b]) => this.#isCut(a, b) === (groupOf(a) !== groupOf(b)));
  }
}
