import type { PanelStrings } from '../../i18n/index.js';
import { jobPanel } from '../../ui/lab/job-panel.js';
import type { Mount } from '../../ui/panel.js';
import { ChaosView, propertyName } from './chaos.js';
import { ChaosJob, type ChaosNews } from './chaos-job.js';

export const mount: Mount = (context) => {
  const { update, handle } = jobPanel(context, {
    job: context.store.panels.job('chaos', () => new ChaosJob()),
    view: new ChaosView(context),
    describe: (news: ChaosNews) => describe(news, context.t),
  });
  return { update, commands: { chaos: handle } };
};

function describe(news: ChaosNews, t: PanelStrings): readonly [kind: string, text: string] {
  const words = t.chaos;
  switch (news.kind) {
    case 'started':
      return ['chaos', words.saysStarted(news.sweep.total)];
    case 'progress':
      return ['chaos', words.saysProgress(news.sweep.done, news.sweep.total, news.sweep.failed)];
    case 'ended':
      return ['chaos', words.saysEnded(news.sweep.done, news.sweep.failed)];
    case 'cancelled':
      return ['chaos', words.saysCancelled];
    // Results have kinds of their own, so that a progress report does not replace them.
    case 'failure': {
      const { seed, property = '', problem = '' } = news.trial;
      return ['chaos failure', words.saysFailure(seed, propertyName(t, property, problem))];
    }
    case 'shrunk':
      return ['chaos shrunk', words.saysShrunk(news.failure.actions)];
  }
}
