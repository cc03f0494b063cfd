import { pause } from '../engine/pause.js';
import { inSlices } from '../engine/slices.js';
import type { Cluster } from '../engine.js';
import type { PanelStrings } from '../i18n/index.js';
import { captioned, type Picture } from '../ui/figure/caption.js';
import { download } from '../util/download.js';
import { picturing } from '../ui/figure/portrait.js';
import { press } from '../ui/figure/press.js';
import type { FigureWish } from '../model/figure-command.js';
import { widthOf } from '../ui/figure/letters.js';
import { readPalette } from '../ui/figure/palette.js';
import { timelineFigure } from '../panels/transport/figure.js';
import { fileName } from '../util/file-name.js';
import type { Panel } from '../playground/layout.js';
import { fetchMarkers } from '../state/marker-feed.js';
import { rulesEverOff, rulesEverOffOnBranch } from '../state/modified.js';

/** Views in a tab of their own, which draw nothing while another one is open. */
const IN_TABS: Partial<Record<FigureWish['of'], Panel>> = {
  diagram: 'diagram',
  history: 'history',
  metrics: 'metrics',
  branches: 'branches',
  explorer: 'explorer',
};

/** Views that show what comes after the present moment, too. */
const WHOLE = new Set<FigureWish['of']>(['timeline', 'metrics', 'branches', 'diagram', 'history']);

/** How long a view may take until there is something to see, and how often one looks. */
const PATIENCE_MS = 10_000;
const LOOK_EVERY_MS = 50;

type Look = Element | Picture | null | undefined;

/** Where views stand to be drawn. */
export interface Studio {
  root: ShadowRoot;
  panel: Panel;
  show(panel: Panel): void;
  /** The element of a view, or its own drawing of itself; `null`: there is nothing to see yet, `undefined`: nothing will come. */
  look(of: FigureWish['of']): Promise<Look>;
  /** Follows each look, when the view may be itself again. */
  release(of: FigureWish['of']): void;
  /** Leaves all views as they are until a work is done. */
  holdStill<T>(work: () => Promise<T>): Promise<T>;
}

/** Saves what a view shows, under a line that says of which run it is. Says under which name. */
export async function saveFigure(studio: Studio, wish: FigureWish, cluster: Cluster, t: PanelStrings): Promise<string> {
  const { of, format } = wish;
  await fetchMarkers(cluster);
  const picture = await posed(studio, of, () =>
    studio.holdStill(async () => {
      // A run that plays goes on while the picture is taken.
      const moment = { instead: shownRun(cluster, of, t), about: t.ms(cluster.frame().header.timeMs) };
      const taken = await pictureOf(studio, of, t);
      return taken && { ...moment, ...taken };
    }),
  );
  if (!picture) throw new Error(t.share.noFigure(t.share.view[of]));
  const { id, title, rulesOff: off } = picture.instead;
  const said = `${title} · ${picture.about}`;
  const modified = off > 0 ? t.modified(off) : '';
  await pause();
  const playground = studio.root.querySelector('.playground') as HTMLElement;
  const look = { ...readPalette(playground), font: getComputedStyle(playground).fontFamily };
  const drawing = captioned(picture, { title: said, modified }, look, widthOf);
  const name = fileName(id, off > 0, `${of}.${format}`);
  const titled = modified === '' ? said : `${said} · ${modified}`;
  download(await press({ drawing, title: titled, format }), name);
  return t.share.saved(name);
}

function shownRun(cluster: Cluster, of: FigureWish['of'], t: PanelStrings): NonNullable<Picture['instead']> {
  const { id, title } = cluster.experiment;
  const off = WHOLE.has(of) ? rulesEverOffOnBranch(cluster) : rulesEverOff(cluster);
  return { id, title: t.words(title), rulesOff: off.length };
}

/** What a view looks like. If it is not to be seen, its tab is opened for as long as that takes. */
async function posed<T>(studio: Studio, of: FigureWish['of'], take: () => Promise<T | null>): Promise<T | null> {
  const { panel, root } = studio;
  const tab = IN_TABS[of];
  if (!tab) return take();
  const focused = root.activeElement;
  if (tab !== panel) studio.show(tab);
  try {
    for (let waited = 0; waited < PATIENCE_MS; waited += LOOK_EVERY_MS) {
      // With much to draw, a view that is shown again follows after the next picture.
      await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
      const picture = await take();
      // Somebody has gone somewhere else meanwhile.
      if (studio.panel !== tab) return null;
      if (picture !== null) return picture;
    }
    return null;
  } finally {
    if (tab !== panel) {
      if (studio.panel === tab) studio.show(panel);
      if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    }
  }
}

async function pictureOf(studio: Studio, of: FigureWish['of'], t: PanelStrings): Promise<Picture | null | undefined> {
  try {
    const seen = await studio.look(of);
    if (!(seen instanceof Element)) return seen;
    return seen.matches('.scrubber') ? timelineFigure(seen, t) : await inSlices(picturing(seen));
  } finally {
    studio.release(of);
  }
}
