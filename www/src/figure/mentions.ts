// The names of servers and the commands in a caption.

import { html } from 'lit';
import type { Run } from '../engine/run.js';
import type { CoreStrings } from '../i18n/index.js';
import { serverNames } from '../i18n/named.js';
import { captionParts, mentionLooks, unbrokenParts } from '../scenario/presentation/caption-parts.js';

const MARKS = '[data-mention], [data-server], [data-who]';

export const withWholeEntries = (text: string): unknown[] =>
  unbrokenParts(text).map((part, i) => (i % 2 ? html`<span class="unbroken">${part}</span>` : part));

/** A caption in which each server's name is underlined in the colour of its role in `run`. */
export function withMentions(caption: string, run: Run, t: CoreStrings): unknown[] {
  const looks = mentionLooks(run);
  return captionParts(caption, serverNames(looks.length, t)).map(({ text, server }) => {
    const look = looks[server - 1];
    return look ? html`<span data-mention=${server} data-look=${look}>${text}</span>` : withWholeEntries(text);
  });
}

/** Pointing at a server in the caption, the ring or the logs marks it in all three. Highlights are left as they are. */
export function followPointer(figure: HTMLElement): void {
  const idOf = (mark: HTMLElement | null) => mark && (mark.dataset.mention ?? mark.dataset.server ?? mark.dataset.who);
  const point = ({ target, pointerType }: Partial<PointerEvent>) => {
    // A finger never leaves, so a tap that crashes a server must not mark it too.
    const id = idOf((target as Element).closest(pointerType === 'touch' ? '[data-mention]' : MARKS));
    for (const mark of figure.querySelectorAll<HTMLElement>(MARKS))
      mark.toggleAttribute('data-pointed', idOf(mark) === id);
  };
  figure.onpointerover = point;
  figure.onmouseleave = point;
}
