// Gives a live figure the checker's result, so that a preview and a film show what the recorded figure will.

import { can } from '../../src/engine/run.js';
import { checkAnswers } from '../../src/store/queries/consistency-check.js';
import type { Store } from '../../src/store/store.js';

/** Returns the room that the history needs, if it is shown. `null` also if the figure was closed meanwhile, or the check failed. */
export async function checkHistories(store: Store, showsHistory: boolean): Promise<{ history: number } | null> {
  const stores = [store, store.state.compared ?? []].flat();
  try {
    for (const one of stores) {
      if (can(one.run, 'act')) await checkAnswers(one.run, showsHistory);
      one.changed();
    }
    if (!showsHistory) return null;
    const { historyRoomIn } = await import('../../src/figure/layout/history-room.js');
    const scenes = stores.flatMap(({ run, story, state, t }) =>
      run ? { run, story, t, highlight: state.highlight } : [],
    );
    return { history: historyRoomIn(scenes) };
  } catch {
    return null;
  }
}
