import { type ChaosState, ChaosView, type ChaosWish, propertyName } from './chaos.js';
import type { TakeWish } from '../../ui/lab/found.js';
import type { PanelHost } from '../../ui/view.js';
import { ChaosLab, type ChaosNews } from './chaos-lab.js';
import { LabPane, type PaneHooks } from '../../ui/lab/job-panel.js';

/** Shows a laboratory of random trouble, and tells it what the reader wants. */
export class ChaosPane extends LabPane<ChaosState, Exclude<ChaosWish, TakeWish>, ChaosNews> {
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

/** The laboratory together with what shows it, so that both are fetched at once. */
export { ChaosLab };
