import type { TakeCommand } from '../../ui/lab/found.js';
import { JobPanel } from '../../ui/lab/job-panel.js';
import { hooksOf, type Mount, type PaneHooks } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { type ChaosCommand, type ChaosState, ChaosView, propertyName } from './chaos.js';
import { ChaosLab, type ChaosNews } from './chaos-lab.js';

export const mount: Mount = (context) => {
  const { store } = context;
  const job = store.panels.job('chaos', () => new ChaosLab());
  const panel = new ChaosPane(context, job, hooksOf(context));
  return {
    update: () => panel.update(store.summary.rules),
    commands: { chaos: (command) => panel.handle(command) },
    dispose: () => panel.dispose(),
  };
};

/** Shows a laboratory of random trouble, and tells it what the user wants. */
class ChaosPane extends JobPanel<ChaosState, Exclude<ChaosCommand, TakeCommand>, ChaosNews> {
  constructor(host: PanelHost, lab: ChaosLab, hooks: PaneHooks) {
    super(host, new ChaosView(host), lab, hooks);
  }

  protected override words(news: ChaosNews): readonly [kind: string, text: string] {
    const { t } = this.host;
    const words = t.chaos;
    switch (news.kind) {
      case 'started':
        return ['chaos', words.saysStarted(news.sweep.total)];
      case 'progress': {
        const { done, total, failed } = news.sweep;
        return ['chaos', words.saysProgress(done, total, failed)];
      }
      case 'ended':
        return ['chaos', words.saysEnded(news.sweep.done, news.sweep.failed)];
      case 'cancelled':
        return ['chaos', words.saysCancelled];
      // What is found is not talked over by how far it is.
      case 'failure': {
        const { seed, property = '', problem = '' } = news.trial;
        return ['chaos failure', words.saysFailure(seed, propertyName(t, property, problem))];
      }
      case 'shrunk':
        return ['chaos shrunk', words.saysShrunk(news.failure.actions)];
    }
  }
}
