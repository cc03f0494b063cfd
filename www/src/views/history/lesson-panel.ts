// The history in a lesson: the drawing of a story with the dots of the checker, and its verdict at each consistency level.

import { html, nothing, render } from 'lit';
import { findingOf, isViolation } from '../../analysis/clients/history-check.js';
import { can, type Run } from '../../engine/run.js';
import { followAnswers } from '../../store/queries/consistency-check.js';
import { childHost, type RunMount } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { MomentCheck } from './check.js';
import { mount as mountDrawing } from './drawing/panel.js';
import css from './history.css?inline';
import { levelsInBrief } from './levels.js';

export const mount: RunMount = (context) => {
  const { root, store, t, invalidate } = context;
  adopt(root, css);
  root.classList.add('history-checked');
  const momentCheck = new MomentCheck(invalidate);
  const drawing = mountDrawing({ ...context, ...childHost(context, 'chart') }, { hasVerdict: false, mayShrink: false });
  const verdict = childHost(context, 'moment-verdict').root;
  return {
    ...drawing,
    update(run) {
      if (!can(run, 'act')) return;
      const { branch, step, clients } = run.frame().header;
      const { playing, lessonPage } = store.state;
      followAnswers(run, true, () => store.run === run && store.changed());
      const state = momentCheck.at(run, { frameKey: `${branch} ${step}`, playing, operations: clients });
      // The verdict could answer an open question.
      const report = state.status === 'checked' && lessonPage !== 'question' ? state.report : null;
      const look = clients === 0 ? 'no-operations' : report && hasOnlyAllowedReads(run) ? 'allowed' : '';
      render(html`<p class="check-status moment ${look}">${report ? levelsInBrief(report, t) : nothing}</p>`, verdict);
    },
    dispose() {
      momentCheck.dispose();
      drawing.dispose?.();
    },
  };
};

function hasOnlyAllowedReads(run: Run): boolean {
  const operations = run.history();
  const findings = operations.flatMap((one) => findingOf(one, operations, run) ?? []);
  return findings.length > 0 && !findings.some(isViolation);
}
