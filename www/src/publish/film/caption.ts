// The caption of a film's frame. As in a figure, a server's name has the colour of its role.

import type { Appearance } from '../../analysis/index.js';
import { serverNames } from '../../i18n/named.js';
import { captionParts, mentionLooks } from '../../scenario/presentation/caption-parts.js';
import type { CaptionLine } from '../../scenario/presentation/caption-view.js';
import type { TextPart } from '../../ui/graphics/marks.js';
import { drawCaption } from '../picture/picture-layout.js';
import type { Block } from '../poster/blocks.js';
import { LIGHT } from '../poster/colours.js';
import type { PosterMoment } from '../poster/view.js';

const SIZE = 15;
/** figure/figure.css has the same colours. Any other server has that of a follower. */
const TINTS: Partial<Record<Appearance, string>> = {
  leader: LIGHT.leader,
  candidate: LIGHT.candidate,
  preCandidate: LIGHT.precandidate,
  paused: LIGHT.paused,
  crashed: LIGHT.muted,
};
/** Wrapping drops spaces, and adds the controls that order a line from the right. It keeps all other characters. */
const KEPT = /[^\s\u202B\u202C]/;

export function drawCaptionLine({ text, look }: CaptionLine, scenes: PosterMoment[], width: number): Block {
  if (look !== 'current')
    return drawCaption(look === 'coming' ? `${text} •••` : text, width, { size: SIZE, fill: LIGHT.muted });
  const block = drawCaption(text, width, { size: SIZE });
  // In compared runs, one server can have two roles.
  return scenes.length > 1 ? block : withTints(block, partsOf(text, scenes[0] as PosterMoment));
}

function partsOf(caption: string, { run, t }: PosterMoment): TextPart[] {
  const looks = mentionLooks(run);
  return captionParts(caption, serverNames(looks.length, t)).map(({ text, server }) => {
    const look = looks[server - 1];
    return { text, fill: look ? (TINTS[look] ?? LIGHT.follower) : null };
  });
}

/** Gives the lines of a wrapped text the colours of its parts. */
function withTints(block: Block, whole: TextPart[]): Block {
  const fills = whole.flatMap(({ text, fill }) => [...text].filter((one) => KEPT.test(one)).map(() => fill));
  const marks = block.marks.map((mark) => {
    if (mark.kind !== 'text') return mark;
    const parts: TextPart[] = [];
    for (const text of mark.text) {
      const last = parts.at(-1);
      const fill = (KEPT.test(text) ? fills.shift() : last?.fill) ?? null;
      if (last?.fill === fill) last.text += text;
      else parts.push({ text, fill });
    }
    return { ...mark, parts };
  });
  return { ...block, marks };
}
