// The history in a lesson: the drawing of a story with the dots of the checker, and its verdict at each consistency level.

import { html, nothing, render } from 'lit';
import { can } from '../../engine/run.js';
import { childHost, type RunMount } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { MomentCheck, StoryCheck } from './check.js';
import { lastPosition } from './drawing/history.js';
import { mount as mountDrawing } from './drawing/panel.js';
import css from './history.css?inline';
import { levelsInBrief } from './levels.js';
import { isAllowed } from './status.js';

export const mount: RunMount = (context) => {
  const { root, store, t, invalidate } = context;
  adopt(root, css);
  root.classList.add('history-checked');
  const [momentCheck, storyCheck] = [new MomentCheck(invalidate), new StoryCheck(invalidate)];
  const drawing = mountDrawing({ ...context, ...childHost(context, 'chart') }, { hasVerdict: false, mayShrink: false });
  const verdict = childHost(context, 'moment-verdict').root;
  return {
    ...drawing,
    update(run) {
      if (!can(run, 'act')) return;
      const { branch, step, clients } = run.frame().header;
      const { playing, lessonPage } = store.state;
      const last = lastPosition({ run, story: store.story });
      storyCheck.follow(run, last.step, playing && !last.isInStory);
      const state = momentCheck.at(run, { frameKey: `${branch} ${step}`, playing, operations: clients });
      // The verdict could answer an open question.
      const report = state.status === 'checked' && lessonPage !== 'question' ? state.report : null;
      const look = clients === 0 ? 'no-operations' : report && isAllowed(run.history(), report) ? 'allowed' : '';
      render(html`<p class="check-status moment ${look}">${report ? levelsInBrief(report, t) : nothing}</p>`, verdict);
    },
    dispose() {
      momentCheck.dispose();
      storyCheck.dispose();
      drawing.dispose?.();
    },
  };
};
