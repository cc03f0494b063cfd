// The messages in flight. Each link has a fixed latency, so only actions reorder, copy or lose messages.

import type { Packet } from '../types.js';
import { randomOf } from './random.js';

export interface Flight {
  readonly packet: Packet;
  /** `Infinity` while it is held. */
  arrivesMs: number;
}

export interface Link {
  readonly from: number;
  readonly to: number;
  readonly latencyMs: number;
  isCut: boolean;
  isHeld: boolean;
}

export class Network {
  /** Oldest first. */
  readonly flights: Flight[] = [];
  readonly links: Link[] = [];
  readonly #servers: number;

  constructor(servers: number, seed: number) {
    this.#servers = servers;
    for (let from = 1; from <= servers; from++)
      for (let to = 1; to <= servers; to++) {
        const latencyMs = 2 + Math.floor(9 * randomOf(seed, -from, to)());
        this.links.push({ from, to, latencyMs, isCut: false, isHeld: false });
      }
  }

  linkOf({ from, to }: Packet): Link {
    return this.links[(from - 1) * this.#servers + to - 1] as Link;
  }

  send(packet: Packet, now: number): void {
    const link = this.linkOf(packet);
    this.flights.push({ packet, arrivesMs: link.isHeld ? Infinity : now + link.latencyMs });
  }

  /** The first to arrive, unless all are held. */
  next(): Flight | undefined {
    let first: Flight | undefined;
    for (const flight of this.flights) if (flight.arrivesMs < (first?.arrivesMs ?? Infinity)) first = flight;
    return first;
  }

  /** Returns whether the packet was in flight. */
  remove(packet: Packet): boolean {
    const at = this.flights.findIndex((flight) => flight.packet === packet);
    if (at >= 0) this.flights.splice(at, 1);
    return at >= 0;
  }

  hold(link: Link, isHeld: boolean, now: number): void {
    if (link.isHeld === isHeld) return;
    link.isHeld = isHeld;
    for (const flight of this.flights)
      if (this.linkOf(flight.packet) === link) flight.arrivesMs = isHeld ? Infinity : now + link.latencyMs;
  }
}
