import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import type { Highlight } from '../../model/figure/highlight.js';
import type { Story } from '../../model/figure/story.js';
import type { Sequence } from '../../panels/sequence/sequence.js';
import { type TextMark, text } from '../../ui/graphics/marks.js';
import { LIGHT } from './colours.js';

/** A run at the moment that is drawn. */
export interface Scene {
  run: Run;
  /** One of a picture's panels, which follows that of the previous caption. */
  isPanel?: boolean;
  highlight: Highlight;
  t: CoreStrings;
  story: Story | null;
  /** A poster has the height of its figure, whereas a picture can grow. */
  isPoster?: boolean;
  /** It leaves out the columns that its figure does. `sizeOf` leaves this unset, so that the height does not depend on it. */
  inPost?: boolean;
  /** A poster whose servers can be tapped while its figure loads. */
  takesTaps?: boolean;
  /** What a poster's ring leaves free, as its figure does. */
  room?: { servers: number[]; table: number };
  /** The height that the logs and their key can fill without making the poster or the picture larger. */
  logsHeight?: number | undefined;
  /** For the site's first page: the ring is laid out as on a stage of this height, and has no terms. */
  stageHeight?: number;
  /** The sequence diagram, if it has been read already. A picture is laid out several times. */
  sequence?: Sequence;
}

export const FONT = 'system-ui,sans-serif';
export const BOLD = { weight: '600' };
export const QUIET = { size: 11, fill: LIGHT.muted };

/** A line of text, centred on a point unless `look` anchors it. */
export const label = (words: string, x: number, y: number, look: Partial<TextMark> = {}): TextMark =>
  text(words, x, y, {
    size: 12,
    font: FONT,
    fill: LIGHT.ink,
    anchor: 'middle',
    baseline: 'central',
    ...look,
  });
