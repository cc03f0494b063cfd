// Paints the tag and the remark of a client's request.

import type { Colour } from '../../../ui/graphics/palette.js';
import { leaseLayers } from '../../shared/clients/colours.js';
import { remarkOf, tagOf } from '../facts/request-words.js';
import type { RequestFact } from '../facts/requests.js';
import { REMARK_GAP_PX, TAG, tagPx } from '../layout/footer.js';
import { FONT, type View } from '../layout/view.js';
import { type Canvas, HALF_PIXEL } from './canvas.js';

/** The room from `x` to `right`, centred on `y`. An earlier request is not `isCurrent`, and is grey. */
interface Place {
  x: number;
  right: number;
  y: number;
  isCurrent: boolean;
}

const TAG_RADIUS = 3;

/** Paints a tag, and returns the width that it takes, which is 0 if it has no room. A lease read has the colour of its lease. */
export function paintTag(canvas: Canvas, view: View, request: RequestFact, { x, right, y, isCurrent }: Place): number {
  const px = tagPx(request, view);
  if (px === 0 || x + px > right) return 0;
  const box = [x + TAG.gapPx, y + HALF_PIXEL - TAG.heightPx / 2, px - TAG.gapPx, TAG.heightPx, TAG_RADIUS] as const;
  const colour = isCurrent ? tagColour(request) : 'muted';
  if (request.served?.service === 'lease' && isCurrent)
    for (const { colour: fill, opacity } of leaseLayers(request.served.term))
      canvas.box(...box, { fill, fillOpacity: opacity });
  else canvas.box(...box, { stroke: colour === 'muted' ? 'line-strong' : colour, strokeOpacity: 0.6 });
  canvas.text(tagOf(request, view.t), x + (TAG.gapPx + px) / 2, y, { fill: colour, anchor: 'middle' });
  return px;
}

function tagColour({ served, retry }: RequestFact): Colour {
  if (retry) return 'accent';
  if (served?.service === 'unconfirmed') return 'danger';
  return served?.service === 'readIndex' ? 'muted' : 'ink';
}

export function paintRemark(canvas: Canvas, view: View, request: RequestFact, { x, right, y, isCurrent }: Place): void {
  const { texts, isOptional } = remarkOf(request, view.t);
  const text = texts.find((one) => x + REMARK_GAP_PX + view.measure(one, FONT.small) <= right) ?? '';
  const fill = request.fate === 'repeated' ? 'danger' : isOptional || !isCurrent ? 'muted' : 'ink';
  canvas.text(text, x + REMARK_GAP_PX, y, { fill });
}
