import type { RuleView } from '../../model/index.js';
import type { Picture } from '../../ui/figure/caption.js';
import type { TakeCommand } from '../../ui/lab/found.js';
import { JobPanel } from '../../ui/lab/job-panel.js';
import { hooksOf, type Mount, type PaneHooks } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { type ExplorerCommand, type ExplorerState, ExplorerView, verdictOf } from './explorer.js';
import { ExplorerLab, type ExplorerNews } from './explorer-lab.js';

export const mount: Mount = (context) => {
  const { store } = context;
  const job = store.panels.job('explorer', () => new ExplorerLab());
  const panel = new ExplorerPane(context, job, hooksOf(context));
  return {
    update: () => panel.update(store.summary.rules),
    commands: { explorer: (command) => panel.handle(command) },
    figure: () => panel.figure(),
    dispose: () => panel.dispose(),
  };
};

/** Shows a search through all states, and tells it what the user wants. */
class ExplorerPane extends JobPanel<ExplorerState, Exclude<ExplorerCommand, TakeCommand>, ExplorerNews> {
  readonly #view: ExplorerView;

  constructor(host: PanelHost, lab: ExplorerLab, hooks: PaneHooks) {
    const view = new ExplorerView(host);
    super(host, view, lab, hooks);
    this.#view = view;
  }

  override dispose(): void {
    super.dispose();
    this.#view.dispose();
  }

  /** The states at each depth as a figure; `undefined` if nothing has been searched. */
  figure(): Picture | null | undefined {
    return this.#view.figure();
  }

  /** Rules of the world around the nodes are nothing to a search over nodes. */
  protected override isOffered({ kind }: RuleView): boolean {
    return kind === 'raft';
  }

  protected override words(news: ExplorerNews): readonly [kind: string, text: string] {
    return ['explorer', this.#said(news)];
  }

  #said(news: ExplorerNews): string {
    const { t } = this.host;
    switch (news.kind) {
      case 'started':
        return t.explorer.saysStarted;
      case 'progress': {
        const { states, depth } = news.search.progress;
        return t.explorer.saysProgress(states, depth);
      }
      case 'ended':
        return verdictOf(news.search, t).text;
      case 'cancelled':
        return t.chaos.saysCancelled;
    }
  }
}
