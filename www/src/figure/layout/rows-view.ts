// What a figure with the view `rows` downloads: the panel, and its place in the figure's frame.

import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import type { Store } from '../../store/store.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { FILM_LEGEND_PX } from '../../views/rows/layout/vertical.js';
import { mount as mountRows } from '../../views/rows/panel.js';
import { type RowsScene, rowsHeight } from '../../views/rows/rows.js';
import { DRAWING_ROOM, expectsDrawing, type RowsRoom, rowsRoom } from './rows-room.js';
import css from './rows-view.css?inline';

export function mount(context: PanelContext<CoreStrings>): RunPanel {
  const { root, store } = context;
  const { host } = root.getRootNode() as ShadowRoot;
  adopt(root, css);
  root.parentElement?.style.setProperty('--_drawing', `${DRAWING_ROOM}px`);
  const panel = mountRows(context);
  let reservedFor: unknown[] = [];

  /** The room of a drawing stays free between captions, unless the rows need it. */
  function reserveDrawing(scene: RowsScene): void {
    // `bake` also knows of the drawings that the text around the figure asks for.
    const isExpected = expectsDrawing(scene) || host.matches('[baked-size~="drawing"]');
    const inputs = [scene.story, isExpected && root.clientWidth];
    // After a reader's move, the room stays as it was in the story.
    if (store.moves?.count || inputs.every((one, i) => one === reservedFor[i])) return;
    reservedFor = inputs;
    root.style.flexBasis = isExpected ? `max(${rowsHeight(scene, root.clientWidth)}px, 100% - ${DRAWING_ROOM}px)` : '';
  }

  return {
    ...panel,
    update(run) {
      reserveDrawing(sceneOf(store, run));
      panel.update(run);
    },
  };
}

/** The room that the open runs of a figure need. A film has further lines for its legend. */
export function roomOf(store: Store, isFilm: boolean): RowsRoom {
  const room = rowsRoom([store, store.state.compared].flatMap((one) => (one?.run ? sceneOf(one, one.run) : [])));
  return isFilm
    ? { rows: room.rows + FILM_LEGEND_PX.wide, 'narrow-rows': room['narrow-rows'] + FILM_LEGEND_PX.narrow }
    : room;
}

const sceneOf = ({ story, state, t, moves }: Store, run: Run): RowsScene => ({
  run,
  story,
  highlight: state.highlight,
  t,
  moves: moves?.allowed.length ? moves : undefined,
});
