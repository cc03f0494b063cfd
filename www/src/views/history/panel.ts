import { checkOf, findingOf } from '../../analysis/clients/history-check.js';
import type { HistoryFile } from '../../analysis/clients/history-file.js';
import type { OperationView } from '../../analysis/index.js';
import * as is from '../../engine/arguments.js';
import { can, type Run } from '../../engine/run.js';
import { whileAlive } from '../../store/failure.js';
import type { Notes, Resumable } from '../../store/panel-state.js';
import { checkRecording, followAnswers, runCheck } from '../../store/queries/consistency-check.js';
import { objectWith, orNull, span } from '../../store/session/stored-shapes.js';
import { marksFromDom } from '../../ui/graphics/dom-to-marks.js';
import type { PanelContext, RunMount, RunPanel } from '../../ui/panel.js';
import { Check } from './check.js';
import { HistoryFeed, operationOf } from './feed.js';
import { fileHeader, filePicker } from './file-controls.js';
import { HistoryView } from './history.js';
import { ImportedHistory, initialOption } from './imported.js';
import { eventOf } from './operation-event.js';
import type { Outlook } from './state.js';
import { StateAtTime } from './state-at-time.js';

/** What survives a reload. A check is deterministic, so it is repeated instead of stored. */
interface HistoryNotes {
  outlook: Outlook;
  /** Whether the history was checked. Stored sessions have this key. */
  isJudged: boolean;
}

const historyNotes = objectWith<HistoryNotes>({
  outlook: objectWith({ span: orNull(span), follows: is.boolean }),
  isJudged: is.boolean,
});

export const mount: RunMount = (context) => context.store.panels.attach('history', new HistoryPanel(context));

/** Shows and checks the client history of the run, or that of a file. */
class HistoryPanel implements RunPanel, Resumable {
  readonly #context: PanelContext;
  readonly #view: HistoryView;
  readonly #feed = new HistoryFeed();
  readonly #stateAtTime = new StateAtTime();
  readonly #runCheck: Check;
  readonly #fileCheck: Check;
  #run: Run | null = null;
  /** The branch that `#runCheck` is about. */
  #checkedBranch = -1;
  /** The run had been checked before the page was reloaded. */
  #wasChecked = false;
  #shown: { file: HistoryFile; imported: ImportedHistory } | null = null;

  readonly commands = {
    checkHistory: (on: boolean, run: Run) => {
      if (!on) (this.#shown ? this.#fileCheck : this.#runCheck).cancel();
      else if (this.#shown) this.#checkFile(this.#shown.file, this.#shown.imported);
      else this.#checkRun(run);
    },
  };

  constructor(context: PanelContext) {
    this.#context = context;
    this.#runCheck = new Check(context.invalidate);
    this.#fileCheck = new Check(context.invalidate);
    this.#view = new HistoryView(context, {
      recall: (timeMs, operation) => {
        const holdings = whileAlive(() => this.#run && this.#stateAtTime.at(this.#run, timeMs, operation));
        return holdings && { holdings };
      },
      eventOf: (operation) => this.#run && eventOf(this.#run, operation),
    });
  }

  update(run: Run): void {
    const file = this.#context.store.state.historyFile;
    if (file?.history !== this.#shown?.file.history) {
      this.#view.reset();
      this.#fileCheck.clear();
      this.#shown = null;
    }
    if (file) this.#showFile(file);
    else this.#showRun(run);
  }

  /** The chart; `undefined` if there are no operations. */
  figure() {
    const chart = this.#view.figure();
    const name = this.#shown?.file.name;
    if (!chart || name === undefined) return chart;
    const picture = marksFromDom(chart);
    const about = this.#context.t.panels.history;
    return picture && { ...picture, about, instead: { id: name, title: name, rulesOff: 0 } };
  }

  notes(run: Run): Notes {
    if (run !== this.#run) return {};
    const { status } = this.#runCheck.state;
    const isCurrent = run.frame().header.branch === this.#checkedBranch;
    const isChecked = this.#wasChecked || (isCurrent && (status === 'checking' || status === 'checked'));
    const outlook = this.#shown ? { span: null, follows: true } : this.#view.outlook;
    return { ofRun: { outlook, isJudged: isChecked } satisfies HistoryNotes };
  }

  resume({ ofRun }: Notes, run: Run): void {
    if (ofRun === undefined) return;
    const { outlook, isJudged: isChecked } = historyNotes(ofRun, 'notes');
    this.#view.outlook = outlook;
    this.#wasChecked = isChecked;
    this.#run = run;
  }

  dispose(): void {
    this.#runCheck.cancel();
    this.#fileCheck.cancel();
    this.#view.dispose();
  }

  #showRun(run: Run): void {
    const { root, store, t } = this.#context;
    if (run !== this.#run) {
      this.#run = run;
      this.#wasChecked = false;
      this.#runCheck.clear();
      this.#view.reset();
    }
    if (this.#wasChecked) this.#checkRun(run);
    const { branch, timeMs, endTimeMs } = run.frame().header;
    const { operations, cluster } = this.#feed.read(run);
    const findingIn = (view: OperationView) => findingOf(view, operations, run);
    if (branch === this.#checkedBranch) this.#runCheck.keepIfAbout(operations);
    this.#view.update({
      operations,
      operationOf: (view) => ({ ...operationOf(view, cluster), finding: findingIn(view) }),
      findingOf: findingIn,
      answers: checkOf(run),
      leaderships: can(run, 'raft') ? cluster.leaderships : null,
      timeMs,
      endTimeMs,
      playing: store.state.playing,
      markers: store.summary.markers,
      actions: cluster.actions,
      check: branch === this.#checkedBranch ? this.#runCheck.state : { status: 'none' },
      tools: filePicker(root, t),
    });
  }

  #showFile(file: HistoryFile): void {
    const { root, t } = this.#context;
    const imported = this.#shown?.imported ?? new ImportedHistory(file.history);
    if (file !== this.#shown?.file) {
      // Discards the last result, which was for other options, and checks again.
      this.#fileCheck.clear();
      this.#checkFile(file, imported);
    }
    this.#shown = { file, imported };
    this.#view.update({
      operations: imported.operations,
      operationOf,
      findingOf: () => undefined,
      leaderships: null,
      markers: [],
      actions: [],
      playing: false,
      timeMs: Number.POSITIVE_INFINITY,
      endTimeMs: imported.end,
      imported,
      check: this.#fileCheck.state,
      header: fileHeader(root, file, this.#fileCheck.state, t),
      tools: filePicker(root, t),
    });
  }

  #checkRun(run: Run): void {
    if (!can(run, 'act')) return;
    const { branch, step, headStep } = run.frame().header;
    if (branch !== this.#checkedBranch) this.#runCheck.clear();
    this.#checkedBranch = branch;
    this.#wasChecked = false;
    const recording = (step === headStep ? run : run.at(headStep)).pack();
    const { operations } = this.#feed.read(run);
    this.#runCheck.start((hooks) => checkRecording(recording, hooks), { step: headStep, operations });
    const { store } = this.#context;
    followAnswers(run, false, () => store.run === run && store.changed());
  }

  #checkFile({ contents, initial, nilMatchesAny }: HistoryFile, imported: ImportedHistory): void {
    const options = { ...initialOption(initial), nilMatchesAny };
    this.#fileCheck.start(async (hooks) =>
      imported.renumber(await runCheck((workshop) => workshop.check(contents, { ...options, ...hooks }))),
    );
  }
}
