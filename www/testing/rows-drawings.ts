// Draws the view `rows` for the captions of a story. Semicolons separate the lines of its text.

import { runsIn } from '../src/publish/bake/recording.js';
import { LIGHT } from '../src/publish/poster/colours.js';
import { stillOf } from '../src/publish/poster/moment.js';
import { readFigure } from '../src/publish/record-figure.js';
import { displayOf } from '../src/scenario/presentation/display.js';
import { captionHighlights } from '../src/scenario/presentation/highlight.js';
import { endOf, limitAt, momentAt, type Story } from '../src/scenario/presentation/story.js';
import { moveTo } from '../src/store/playback/pacing.js';
import { pacedRun } from '../src/store/playback/run-ahead.js';
import { drawRows, type RowsDrawing, type RowsScene } from '../src/views/rows/rows.js';
import { record } from './recordings.js';

export const sourceOf = (text: string) => `show rows caption\n${text.replace(/^show .*/m, '').replaceAll('; ', '\n')}`;

export async function open(text: string, language: 'en' | 'zh' = 'en'): Promise<RowsScene> {
  const source = sourceOf(text);
  const { recording } = await record(source);
  return stillOf(runsIn(recording), readFigure({ source }).figure, '', language).scenes[0] as RowsScene;
}

/** Moves the run to each caption, and then to `between` other places. */
export function* stepsOf(scene: RowsScene, between = 0): Generator<RowsScene> {
  const { run } = scene;
  const story = scene.story as Story;
  const others = Array.from({ length: between }, (_, i) => limitAt(story, (endOf(story).at * i) / between));
  for (const position of [...story.stops, ...others]) {
    moveTo(pacedRun(run), position);
    const moment = momentAt(story, position);
    const highlight = (moment && (captionHighlights(displayOf(run))[moment.number - 1] ?? moment.highlight)) ?? [];
    yield { ...scene, highlight, isPlaying: others.includes(position) };
  }
}

export const draw = (scene: RowsScene, width: number, height?: number) =>
  drawRows(scene, { width, height, palette: LIGHT });
export const drawAll = async (text: string, width = 650) =>
  Array.from(stepsOf(await open(text)), (scene) => draw(scene, width));
export const drawLast = async (text: string, width = 650) =>
  (await drawAll(`${text}; > Look.`, width)).at(-1) as RowsDrawing;

/** Those of one server's row, or all. */
export function textsOf(drawing: RowsDrawing, server?: number): string[] {
  const y = drawing.servers.find(({ id }) => id === server)?.y;
  return drawing.marks.flatMap((mark) => (mark.kind === 'text' && (!server || mark.matrix[5] === y) ? mark.text : []));
}
