import { beginsModified } from '../../../analysis/cluster/modified.js';
import type { RuleName, RuleView } from '../../../analysis/index.js';
import { Cluster } from '../../../engine.js';
import type { TakeCommand } from '../../../store/commands/found-run.js';
import { addressWith, copyAddress } from '../../../store/sharing/addresses.js';
import type { PanelContext } from '../../../ui/panel.js';
import { download } from '../../../util/download.js';
import { fileName } from '../../../util/file-name.js';

/** The least time between two spoken progress reports. */
const ANNOUNCE_EVERY_MS = 20_000;

/** How a job reports to its panel. */
export interface JobHooks<News> {
  onChange: () => void;
  onNews: (news: News) => void;
}

/** Work that runs in the worker. `off` lists the rules that are off in the current run. */
interface Job<State, Command, News> {
  hooks: JobHooks<News> | null;
  state(rules: readonly RuleName[], off: readonly RuleName[]): State;
  handle(command: Command, off: readonly RuleName[]): void;
}

interface Options<State, Command, News> {
  job: Job<State, Command, News>;
  view: { update(state: State): void };
  /** Whether the form offers a rule. By default it offers all. */
  offers?(rule: RuleView): boolean;
  /** The announcement for some news. A later one of the same kind replaces one that is still waiting. */
  describe(news: News): readonly [kind: string, text: string];
}

/** Connects a job to its view, to the user's commands and to the live region. */
export function jobPanel<State, Command extends { do: string }, News extends { kind: string }>(
  context: PanelContext,
  { job, view, offers = () => true, describe }: Options<State, Command, News>,
): { update(): void; handle(command: Command | TakeCommand): void } {
  const { store, invalidate } = context;
  const rules = () => store.summary.rules.filter(offers);
  const names = (list: readonly RuleView[]) => list.map(({ name }) => name);
  const off = () => names(rules().filter(({ on }) => !on));
  let announcedAt = Number.NEGATIVE_INFINITY;
  job.hooks = {
    onChange: invalidate,
    onNews(news) {
      if (news.kind === 'progress' && performance.now() - announcedAt < ANNOUNCE_EVERY_MS) return;
      announcedAt = performance.now();
      store.host.announce(...describe(news));
    },
  };
  return {
    update: () => view.update(job.state(names(rules()), off())),
    handle(command) {
      if (isTake(command)) void store.report(exportScenario(command, context));
      else job.handle(command, off());
    },
  };
}

function isTake(command: { do: string }): command is TakeCommand {
  return command.do === 'take';
}

/** Copies a link to a scenario, or saves it as a file, marked if it is modified Raft. Resolves to a notice. */
async function exportScenario({ as, scenario }: TakeCommand, { store, t }: PanelContext): Promise<string> {
  const isModified = beginsModified(scenario, store.summary.rules);
  const { home } = store.state;
  if (as === 'link' && home) {
    const address = Cluster.fromScenario(scenario)
      .then((cluster) => cluster.link().finally(() => cluster.dispose()))
      .then((link) => addressWith(link, isModified, home));
    return copyAddress(address, t, store);
  }
  const name = fileName(scenario.id, isModified, 'json');
  download(new Blob([`${JSON.stringify(scenario, null, 2)}\n`], { type: 'application/json' }), name);
  return t.share.saved(name);
}
