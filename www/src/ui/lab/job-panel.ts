import { Cluster } from '../../engine.js';
import type { RuleName, RuleView } from '../../model/index.js';
import { addressWith, copyAddress } from '../../state/addresses.js';
import { errorText } from '../../state/failure.js';
import { beginsModified } from '../../state/modified.js';
import { download } from '../../util/download.js';
import { fileName } from '../../util/file-name.js';
import { Throttle } from '../../util/pace.js';
import type { PaneHooks } from '../panel.js';
import type { PanelHost } from '../view.js';
import type { TakeCommand } from './found.js';

/** How often numbers on their way are drawn. */
const SHOW_EVERY_MS = 150;
/** How often they are said aloud. */
const SAY_EVERY_MS = 20_000;

/** Who is told what becomes of the work of a laboratory. */
export interface LabHooks<News> {
  onChange: () => void;
  onNews: (news: News) => void;
}

/** Long work in the background, as data; `off` are the rules that are off in the run. */
interface Lab<State, Command, News> {
  hooks: LabHooks<News> | null;
  state(rules: readonly RuleName[], off: readonly RuleName[]): State;
  handle(command: Command, off: readonly RuleName[]): void;
}

/** Shows a laboratory, tells it what the user wants, and says aloud what comes of it. */
export abstract class JobPanel<State, Command extends { do: string }, News extends { kind: string }> {
  protected readonly host: PanelHost;
  readonly #hooks: PaneHooks;
  readonly #lab: Lab<State, Command, News>;
  readonly #view: { update(state: State): void };
  readonly #show = new Throttle(() => this.#draw(), SHOW_EVERY_MS);
  #rules: readonly RuleView[] = [];
  #saidAt = Number.NEGATIVE_INFINITY;

  protected constructor(
    host: PanelHost,
    view: { update(state: State): void },
    lab: Lab<State, Command, News>,
    hooks: PaneHooks,
  ) {
    this.host = host;
    this.#view = view;
    this.#lab = lab;
    this.#hooks = hooks;
    const onChange = () => {
      this.#show.ask();
      hooks.remember();
    };
    lab.hooks = { onChange, onNews: (news) => this.#say(news) };
  }

  update(rules: readonly RuleView[]): void {
    this.#rules = rules.filter((rule) => this.isOffered(rule));
    this.#show.now();
  }

  handle(command: Command | TakeCommand): void {
    // A laboratory has no page to take anything along from.
    if (isTake(command)) void this.#take(command);
    else this.#lab.handle(command, this.#off());
    // What somebody does is shown at once.
    this.#show.now();
  }

  dispose(): void {
    this.#show.stop();
  }

  /** Whether a rule can be switched off here. */
  protected isOffered(_rule: RuleView): boolean {
    return true;
  }

  /** What is said of some news, and of what kind it is: what is said later of the same kind takes its place. */
  protected abstract words(news: News): readonly [kind: string, text: string];

  #draw(): void {
    const all = this.#rules.map(({ name }) => name);
    this.#view.update(this.#lab.state(all, this.#off()));
  }

  #off(): RuleName[] {
    return this.#rules.filter(({ on }) => !on).map(({ name }) => name);
  }

  /** Puts a link to the start of a run on the clipboard, or the run into a file. Both tell when it is not Raft as published. */
  async #take({ as, scenario }: TakeCommand): Promise<void> {
    const { t } = this.host;
    const { remark } = this.#hooks;
    const isModified = beginsModified(scenario, this.#rules);
    try {
      if (as === 'link') {
        const cluster = await Cluster.fromScenario(scenario);
        const address = addressWith(await cluster.link(), isModified);
        cluster.dispose();
        remark(await copyAddress(address, t));
        return;
      }
      const name = fileName(scenario.id, isModified, 'json');
      download(new Blob([`${JSON.stringify(scenario, null, 2)}\n`], { type: 'application/json' }), name);
      remark(t.share.saved(name));
    } catch (error) {
      remark(errorText(error, t), true);
    }
  }

  #say(news: News): void {
    const isEarly = performance.now() - this.#saidAt < SAY_EVERY_MS;
    if (news.kind === 'progress' && isEarly) return;
    this.#saidAt = performance.now();
    this.#hooks.say(...this.words(news));
  }
}

function isTake(command: { do: string }): command is TakeCommand {
  return command.do === 'take';
}
