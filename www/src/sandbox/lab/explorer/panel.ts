import type { PanelStrings } from '../../../i18n/index.js';
import type { Mount } from '../../../ui/panel.js';
import { jobPanel } from '../shared/job-panel.js';
import { ExplorerView, verdictOf } from './explorer.js';
import { ExplorerJob, type ExplorerNews } from './explorer-job.js';

export const mount: Mount = (context) => {
  const view = new ExplorerView(context, () => context.store.state.home);
  const { update, handle } = jobPanel(context, {
    job: context.store.panels.job('explorer', () => new ExplorerJob()),
    view,
    // The search covers only the protocol, so the rules of clients and disks do not apply.
    offers: ({ kind }) => kind === 'raft',
    describe: (news: ExplorerNews) => ['explorer', describe(news, context.t)],
  });
  return { update, commands: { explorer: handle }, figure: () => view.figure() };
};

function describe(news: ExplorerNews, t: PanelStrings): string {
  switch (news.kind) {
    case 'started':
      return t.explorer.saysStarted;
    case 'progress':
      return t.explorer.saysProgress(news.search.progress.states, news.search.progress.depth);
    case 'ended':
      return verdictOf(news.search, t).text;
    case 'cancelled':
      return t.lab.saysCancelled;
  }
}
