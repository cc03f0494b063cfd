// Saves one panel of the application as an image.

import type { PanelStrings } from '../../i18n/index.js';
import type { FigureCommand } from '../../store/commands/figure-command.js';
import { findTab, nearestTab, type Tab } from '../../store/tabs.js';
import { captioned, type Picture } from '../../ui/graphics/caption.js';
import { marksFromDom } from '../../ui/graphics/dom-to-marks.js';
import { widthOf } from '../../ui/graphics/letters.js';
import { readPalette } from '../../ui/graphics/palette.js';
import { toFile } from '../../ui/graphics/write.js';
import { download } from '../../util/download.js';
import { fileName } from '../../util/file-name.js';

import { type Views, waitForFigure } from './capture.js';

type Subject = FigureCommand['of'];

/** Views that also show what comes after the current step. */
const WHOLE_BRANCH = new Set<Subject>(['timeline', 'metrics', 'branches', 'diagram', 'history']);

/** Saves what a panel shows as an image, with a line that names the run. Resolves to a notice for the user. */
export async function saveFigure(views: Views, { of, format }: FigureCommand, t: PanelStrings): Promise<string> {
  const { store, root } = views;
  // The picture and its caption must show the same moment.
  const wasPlaying = store.state.playing;
  store.player?.pause();
  const picture = await capture(views, of);
  const { run } = store;
  if (!picture || !run) throw new Error(t.share.noFigure(t.share.view[of]));
  const { scenario, rulesOff, rulesOffOnBranch } = store.summary;
  const off = WHOLE_BRANCH.has(of) ? rulesOffOnBranch : rulesOff;
  const about = picture.instead ?? { id: scenario.id, title: t.words(scenario.title), rulesOff: off.length };
  const title = `${about.title} · ${picture.about ?? t.ms(run.frame().header.timeMs)}`;
  if (wasPlaying) store.play();
  const modified = about.rulesOff > 0 ? t.modified(about.rulesOff) : '';
  const playground = root.querySelector('.playground') as HTMLElement;
  const look = { ...readPalette(playground), font: getComputedStyle(playground).fontFamily };
  const drawing = captioned(picture, { title, modified }, look, widthOf);
  const name = fileName(about.id, about.rulesOff > 0, `${of}.${format}`);
  download(await toFile({ drawing, title: modified === '' ? title : `${title} · ${modified}`, format }), name);
  return t.share.saved(name);
}

/** Takes a picture of a panel. A hidden panel draws nothing, so its tab is opened temporarily. */
async function capture({ store, scheduler, mount }: Views, of: Subject): Promise<Picture | null | undefined> {
  const { tab: before, lastTabs } = store.state;
  const tab: Tab = of === 'timeline' ? before : nearestTab(store.run, findTab(of) ?? lastTabs.sandbox);
  store.set({ tab });
  try {
    const panel = await mount(of === 'timeline' ? 'transport' : of);
    const figure = panel ? await waitForFigure(panel, scheduler, () => store.state.tab === tab) : null;
    return figure instanceof Element ? marksFromDom(figure) : figure;
  } finally {
    if (store.state.tab === tab) store.set({ tab: before });
  }
}
