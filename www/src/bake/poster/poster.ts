// The poster of a figure. Its views are separate pictures and its caption is text, so poster.css can lay it out for any width.

import { parseAllow } from '../../model/allow.js';
import type { FigureOptions } from '../../model/figure.js';
import type { RecordedRun } from '../../recorded/recorded-run.js';
import { isRightToLeft } from '../../ui/figure/direction.js';
import type { Language } from '../../util/language.js';
import { escaped } from '../tags.js';
import { stillOf } from './moment.js';
import { ringRoom } from './ring-room.js';
import { hasSequence, sequencePoster } from './sequence.js';
import { statusOf } from './status.js';
import { withTapTargets } from './taps.js';
import { svgOf, viewsOf } from './views.js';

/** Only `span` and `svg`, because Markdown may have put the element into a paragraph. */
export const span = (name: string, html: string, attributes = ''): string =>
  html && `<span class="raft-${name}"${attributes}>${html}</span>`;

/** The HTML of the moment at which the figure opens. It moves the runs, of which a figure that compares has two. */
export function posterOf(
  runs: RecordedRun[],
  figure: FigureOptions,
  highlight: string,
  language: Language,
  changesMembership = false,
): string {
  const { scenes, captions } = stillOf(runs, figure, highlight, language);
  const takesTaps = typeof figure.allow === 'string' && parseAllow(figure.allow).includes('crash');
  const pictures = scenes.map((scene) => {
    const status = statusOf(scene, figure).map(({ name, text }) => span(name, escaped(text)));
    const views = viewsOf({ ...scene, takesTaps, room: ringRoom(scene, changesMembership) }, figure).map((view) =>
      span(view.name, withTapTargets(svgOf(view), view.marks)),
    );
    const sequence = hasSequence(figure) ? sequencePoster(scene, figure) : '';
    return span('run', span('status', status.join(' ')) + span('views', views.join('')) + sequence);
  });
  const caption = captions.map((text) => span('caption', escaped(text), isRightToLeft(text) ? ' dir="rtl"' : ''));
  return span('poster', span('runs', pictures.join('')) + span('captions', caption.join(' ')));
}
