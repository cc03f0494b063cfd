import type { RuleView } from '../../model/index.js';
import { type ExplorerState, ExplorerView, type ExplorerWish, verdictOf } from './explorer.js';
import type { Picture } from '../../ui/figure/caption.js';
import type { TakeWish } from '../../ui/lab/found.js';
import type { PanelHost } from '../../ui/view.js';
import { ExplorerLab, type ExplorerNews } from './explorer-lab.js';
import { LabPane, type PaneHooks } from '../../ui/lab/job-panel.js';

/** Shows a search through all states, and tells it what the reader wants. */
export class ExplorerPane extends LabPane<ExplorerState, Exclude<ExplorerWish, TakeWish>, ExplorerNews> {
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

/** The laboratory together with what shows it, so that both are fetched at once. */
export { ExplorerLab };
