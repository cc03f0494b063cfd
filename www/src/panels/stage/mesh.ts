import type { LinkMark } from './link-mark.js';
import { svg } from './svg.js';

/**
 * The lines of all links of which nothing is to be said. 25 servers have 300, and a browser goes through each element of a ring for
 * each picture of it. One path for each server: lines of one path that cross each other take long to paint.
 */
export class Mesh {
  readonly element = svg('g', { class: 'mesh', part: 'link' });

  update(links: readonly LinkMark[]): void {
    const fans = new Map<number, string>();
    for (const { a, plainPath } of links) fans.set(a, (fans.get(a) ?? '') + plainPath);
    this.element.replaceChildren(...Array.from(fans.values(), (d) => svg('path', { d })));
  }
}
