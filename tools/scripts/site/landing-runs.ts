// The pictures and the link that the first page takes from runs of the engine.

import { Cluster } from '../../../www/src/engine.js';
import { documentOf, momentLayout, stillAt } from '../../../www/src/publish/picture/picture.js';
import { type Block, moved, padded } from '../../../www/src/publish/poster/blocks.js';
import { LIGHT } from '../../../www/src/publish/poster/colours.js';
import { cropped } from '../../../www/src/publish/poster/crop.js';
import { drawLogs } from '../../../www/src/publish/poster/logs/logs.js';
import { drawRing } from '../../../www/src/publish/poster/ring/ring.js';
import type { PosterMoment } from '../../../www/src/publish/poster/view.js';
import { recordFigure } from '../../../www/src/publish/record-figure.js';
import { STEPPED } from '../../../www/src/store/runs/arrival.js';
import { scenarioJson } from '../../../www/src/store/sources/scenarios.js';
import type { Mark } from '../../../www/src/ui/graphics/marks.js';
import type { Language } from '../../../www/src/util/language.js';

/** SVG documents without a background, by theme. */
export type Themed = Record<'light' | 'dark', string>;

/** How much a thumbnail enlarges the servers and the messages. */
const ENLARGED = 1.25;

/** A link to the step of a scenario's first refused vote. */
export async function refusalLink(scenario: string): Promise<string> {
  const cluster = await Cluster.fromScenario(await scenarioJson(scenario));
  try {
    cluster.runScript();
    const refusal = cluster.events().find(({ kind }) => kind === 'voteDenied');
    if (!refusal) throw new Error(`no vote is refused in ${scenario}: update tools/scripts/site/landing-rust.mjs`);
    cluster.seek(refusal.step);
    return `${await cluster.link()}&${STEPPED}`;
  } finally {
    cluster.dispose();
  }
}

/** The ring and the logs at the first caption of a text. */
export async function postPicture(source: string, language: Language, width: number): Promise<Themed> {
  const figure = { attributes: { show: 'ring logs' }, recording: await recordFigure({ source }) };
  return inBothThemes(momentLayout(figure, 1, language)(width), language);
}

/** One view at the first caption of a text, without labels. */
export async function thumbnail(source: string, view: 'ring' | 'logs'): Promise<Themed> {
  const figure = { attributes: { show: view }, recording: await recordFigure({ source }) };
  const scene = stillAt(figure, 1, 'en').still.scenes[0] as PosterMoment;
  return inBothThemes(view === 'ring' ? bareRing(scene) : bareLogs(scene), 'en');
}

function inBothThemes(block: Block, language: Language): Themed {
  // On Linux, `system-ui` is much wider than the page's font.
  const svg = (theme: keyof Themed) =>
    documentOf(block, language, theme)
      .replace('system-ui,', '')
      .replace(/<rect width="100%".*?\/>/, '');
  return { light: svg('light'), dark: svg('dark') };
}

const isServerName = (mark: Mark): boolean => mark.kind === 'text' && /^S\d$/.test(mark.text);

/** The height at which a text stands or a path begins. */
const yOf = (mark: Mark): number =>
  mark.matrix[5] + (mark.kind === 'text' ? mark.y : Number(/^M[-\d.]+ ([-\d.]+)/.exec(mark.d)?.[1]));

/** Keeps what is within `margin` of the band from the highest server to the lowest. */
function aroundServers(block: Block, margin: number): Block {
  const heights = block.marks.filter(isServerName).map(yOf);
  const [top, bottom] = [Math.min(...heights) - margin, Math.max(...heights) + margin];
  const marks = block.marks.filter((mark) => yOf(mark) >= top && yOf(mark) <= bottom);
  return { ...block, height: bottom - top, marks: moved(marks, 0, -top) };
}

function bareRing(scene: PosterMoment): Block {
  const ring = aroundServers(drawRing({ ...scene, isUntaught: true }, 296, 250), 26);
  const marks = ring.marks.flatMap((mark): Mark | [] => {
    if (mark.kind === 'text') return isServerName(mark) ? { ...mark, size: 16 } : [];
    const isBehindLabels = mark.fill === LIGHT.surface && !mark.stroke;
    const isTimer = /^M0 -[\d.]+a/.test(mark.d) && !mark.fill;
    if (isBehindLabels || isTimer) return [];
    return mark.fill ? { ...mark, matrix: [ENLARGED, 0, 0, ENLARGED, mark.matrix[4], mark.matrix[5]] } : mark;
  });
  return padded(cropped({ ...ring, marks }), 8, 0);
}

function bareLogs(scene: PosterMoment): Block {
  const whole = drawLogs(scene, 240, true);
  const [first = 0, second = 0] = whole.marks.filter(isServerName).map(yOf);
  const logs = aroundServers(whole, (second - first) / 2);
  // Terms and commands have one character. Longer texts are the servers' names and roles.
  const marks = logs.marks.flatMap((mark): Mark | [] => {
    if (mark.kind !== 'text') return mark;
    return mark.text.length === 1 ? { ...mark, size: 13 } : [];
  });
  return padded(cropped({ ...logs, marks }), 2, 0);
}
