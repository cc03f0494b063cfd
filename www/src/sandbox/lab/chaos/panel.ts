import type { PanelStrings } from '../../../i18n/index.js';
import type { Mount } from '../../../ui/panel.js';
import { jobPanel } from '../shared/job-panel.js';
import { ChaosView, failureTitle } from './chaos.js';
import { ChaosJob, type ChaosNews } from './chaos-job.js';
import { stringsOf } from './strings.js';
import { resultCounts } from './verdict.js';

export const mount: Mount = (context) => {
  const { update, handle } = jobPanel(context, {
    job: context.store.panels.job('chaos', () => new ChaosJob()),
    view: new ChaosView(context, () => context.store.state.home),
    describe: (news: ChaosNews) => describe(news, context.t),
  });
  return { update, commands: { chaos: handle } };
};

function describe(news: ChaosNews, t: PanelStrings): readonly [kind: string, text: string] {
  const words = stringsOf(t);
  switch (news.kind) {
    case 'started':
      return ['chaos', words.saysStarted(news.sweep.total)];
    case 'progress':
      return ['chaos', [words.progress(news.sweep.done, news.sweep.total), ...resultCounts(news.sweep, t)].join(' ')];
    case 'ended':
      return [
        'chaos',
        [words.ended(news.sweep.done), ...(news.sweep.failed > 0 ? resultCounts(news.sweep, t) : [words.allHeld])].join(
          ' ',
        ),
      ];
    case 'cancelled':
      return ['chaos', t.lab.saysCancelled];
    // Results have kinds of their own, so that a progress report does not replace them.
    case 'failure':
      return ['chaos failure', words.saysFailure(news.trial.seed, failureTitle(news.trial, t))];
    case 'shrunk':
      return ['chaos shrunk', words.saysShrunk];
  }
}
