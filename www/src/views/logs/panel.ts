import { newestServer } from '../../analysis/cluster/newest.js';
import type { FrameServer } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { serverNames } from '../../i18n/named.js';
import type { GivenLogs } from '../../scenario/given-logs.js';
import { targetsOf } from '../../scenario/presentation/highlight.js';
import { whileAlive } from '../../store/failure.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { withDiscarded } from '../shared/logs/kept-entries.js';
import { LogHistory } from '../shared/logs/log-history.js';
import { logsKey, readLogs } from '../shared/logs/read.js';
import { extentOf } from './axis.js';
import { EvenLogs } from './even/even-logs.js';
import { FITTED } from './fitted.js';
import { firstConflicts, hasLogMatching } from './log-conflicts.js';
import { LogsView } from './logs.js';
import { requestLines } from './requests.js';
import { stateLine } from './state-line.js';

/** The logs of the Sandbox, a lesson or a challenge. Those of a post are in `post/`. */
export const mount = (context: PanelContext<Strings>): RunPanel => new LogsPanel(context);

/** Chooses the layout, and asks the cluster for the part of the logs that is seen, and where they differ. */
class LogsPanel implements RunPanel {
  readonly #context: PanelContext<Strings>;
  readonly #view: LogsView;
  readonly #resize = new ResizeObserver(() => this.#context.invalidate());
  #even: EvenLogs | undefined;
  #run: Run | null = null;
  #history: LogHistory | null = null;
  #chosen: number | null = null;
  #conflicts = new Map<number, number | null>();
  #conflictsOf = '';
  #shown = '';
  #isAsking = false;
  #given: GivenLogs | undefined;

  constructor(context: PanelContext<Strings>) {
    const { logs, hasLegend } = context.store.surface;
    this.#context = context;
    this.#view = new LogsView(context, () => whileAlive(() => this.#run && this.#show(this.#run)));
    // In a lesson, the logs change their size when the cluster appears or leaves.
    if (logs === 'lesson' && hasLegend) this.#resize.observe(context.root);
  }

  readonly update = (run: Run): void => {
    const { store, root, t, hasRing } = this.#context;
    const { surface } = store;
    const { selection, highlight, lessonPage } = store.state;
    const { header, servers } = run.frame();
    const compact = surface.logs === 'lesson';
    const hasKeys = compact && surface.hasLegend;
    const hasNotes = compact && !hasRing.value;
    const requests = hasKeys && hasNotes ? [...requestLines(run, highlight, t), ...stateLine(run, highlight, t)] : [];
    const look = { highlight, compact, hasNotes, hasKeys, requests, names: serverNames(header.servers, t) };
    const isAsking = lessonPage === 'question';
    const isEmpty = servers.every(({ lastIndex }) => lastIndex === 0);
    root.classList.toggle('no-entries', isEmpty);
    if (this.#view.setLook(look) || isAsking !== this.#isAsking) this.#shown = '';
    this.#isAsking = isAsking;
    const given = store.story?.given;
    if (run !== this.#run || given !== this.#given) {
      this.#given = given;
      this.#run = run;
      this.#history = new LogHistory(run, given?.events);
      this.#even = compact ? undefined : new EvenLogs(this.#context, run, this.#history);
      this.#conflictsOf = '';
      this.#shown = '';
      this.#view.reset();
    }
    this.#chosen = surface.hasInspector && selection?.kind === 'server' ? selection.id : null;
    // Redraws only if the logs or their look have changed, and not for messages alone.
    if (this.#key(run) !== this.#shown) this.#show(run);
  };

  readonly figure = (): Element | null => {
    // Switches to the fitted layout for the picture: it has all struck-out entries and no overview. The next update restores the even
    // layout.
    if (this.#run && this.#evenLayout) {
      this.#show(this.#run, false);
      this.#shown = '';
      this.#context.invalidate();
    }
    return this.#context.root.querySelector('table');
  };

  readonly dispose = (): void => {
    this.#resize.disconnect();
    this.#view.dispose();
  };

  /**
   * The even layout, unless there is a story or a highlighted entry. Those refer to whole logs, such as those of Figure 7, for which
   * even columns have no room.
   */
  get #evenLayout(): EvenLogs | undefined {
    const { story, state } = this.#context.store;
    return story || targetsOf(state.highlight, 'entries').length > 0 ? undefined : this.#even;
  }

  #key(run: Run): string {
    return `${this.#history?.update()} ${this.#evenLayout?.key()} ${this.#chosen} ${logsKey(run.frame())}`;
  }

  #show(run: Run, mayBeEven = true): void {
    const history = this.#history;
    const frame = run.frame();
    const compacted = Math.max(...frame.servers.map(({ lastIncludedIndex }) => lastIncludedIndex));
    const reference = newestServer(frame.servers);
    if (!reference || !history) return;
    history.update();
    this.#compare(run, history, reference);
    const layout = (mayBeEven && !this.#view.isDetailed && this.#evenLayout) || FITTED;
    const source = {
      run,
      history,
      reference,
      t: this.#context.t,
      highlight: this.#view.look.highlight,
      given: this.#given,
      isAsking: this.#isAsking,
      conflicts: this.#conflicts,
      chosen: this.#chosen,
    };
    const logs = { extent: extentOf(withDiscarded(frame)), compacted, newest: reference.lastIndex };
    if (this.#view.show(layout, logs, (span) => readLogs(source, span))) this.#shown = this.#key(run);
  }

  /** Looks for the first conflicts, once for each state of the logs. */
  #compare(run: Run, history: LogHistory, reference: FrameServer): void {
    const frame = run.frame();
    const { branch, logVersion } = frame.header;
    const matching = hasLogMatching(run);
    const compacted = frame.servers.map(({ lastIncludedIndex }) => lastIncludedIndex);
    const key = `${branch} ${logVersion} ${matching} ${reference.id} ${reference.term} ${compacted}`;
    if (key === this.#conflictsOf) return;
    this.#conflictsOf = key;
    this.#conflicts = firstConflicts(run, reference, history);
  }
}
