import { ALGORITHM_RULES, type RuleId } from '../../analysis/algorithm/rules.js';
import type { Cluster } from '../../engine.js';
import { endOf } from '../../scenario/presentation/story.js';
import { loadModule } from '../../store/failure.js';
import type { Mount } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import type { Subject } from './moment.js';
import { MAX_STEPS, stepsUntil } from './search.js';
import { StepThrough } from './step-through/controller.js';
import { SubjectTracker } from './subject-tracker.js';
import { AlgorithmView } from './view.js';
import { sentenceOf, titleOf, valuesOf } from './wording.js';

/** Raft's rules, with those that applied in one step and the lines of raft-core that did it. */
export const mount: Mount = async (context) => {
  const { store, root, t } = context;
  const words = await t.algorithm();
  const tracker = new SubjectTracker();
  const stepThrough = new StepThrough(context, { t, words });
  const view = new AlgorithmView(context, words, {
    runUntil: (rule) => void store.report(runUntil(rule)),
    debugRun: (on) => void store.report(debugRun(on)),
    stepThrough(explanation, event, rule) {
      store.player?.pause();
      const { cluster } = store;
      if (!cluster) return;
      // During playback, the run may be ahead of what the panel shows.
      shown = currentSubject(cluster);
      void store.report(stepThrough.open(cluster, explanation, event, rule));
    },
  });
  let shown: Subject | undefined;
  let searches = 0;

  const stopsInRust = () => store.loader.liveStore?.breakpoints.stopsInRust ?? false;

  /** A debugger may pause in any step, so then neither a caption nor a spare leads to an earlier one. */
  function currentSubject(cluster: Cluster): Subject {
    const { story, state } = store;
    return stopsInRust()
      ? tracker.current(cluster, null, state)
      : tracker.current(cluster, story, state, state.playing);
  }

  /** Resolves to a notice for the user. */
  async function runUntil(rule: RuleId): Promise<string> {
    store.player?.pause();
    const { cluster, story, state } = store;
    if (!cluster) return '';
    const search = ++searches;
    const { branch, step, events } = cluster.frame().header;
    const left = store.surface.staysInStory && story ? endOf(story).step - step : Number.POSITIVE_INFINITY;
    store.say(words.searching);
    const steps = await stepsUntil(cluster, rule, Math.min(left, MAX_STEPS));
    const now = store.cluster === cluster ? cluster.frame().header : null;
    if (search !== searches) return '';
    if (state.notice.text === words.searching) store.say('');
    if (now?.branch !== branch || now.step !== step || now.events !== events) return '';
    if (steps === null) {
      const name = ALGORITHM_RULES.find(({ id }) => id === rule)?.switch;
      const isOff = store.summary.rules.some((one) => one.name === name && !one.on);
      return `${left <= MAX_STEPS ? words.notInStory : words.notFound(MAX_STEPS)} ${isOff ? words.isOff : ''}`.trim();
    }
    tracker.expect(step + steps, rule);
    dispatch(root, 'step', steps);
    // A breakpoint may have stopped it earlier, with a notice of its own.
    if (store.run?.frame().header.step !== step + steps) return '';
    view.reveal();
    return words.found(step + steps);
  }

  /** Resolves to a notice for the user. */
  async function debugRun(on: boolean): Promise<string> {
    const { confirmDebugger } = await loadModule(import('../probe.js'));
    if (on && !confirmDebugger()) return t.debugRunNeedsTools;
    if (on) store.say(t.debugLoading);
    const { setDebugRun } = await loadModule(import('../debug-engine/debug-run.js'));
    await setDebugRun(store.liveStore.breakpoints, on, store);
    return '';
  }

  function announce({ explanation }: Subject): void {
    const { decided, server } = explanation;
    const rule = decided
      ? [
          `${words.outcomes[decided.outcome]}:`,
          sentenceOf({ t, words }, decided),
          valuesOf({ t, words }, decided, server),
        ]
      : [];
    store.host.announce('algorithm', [`${titleOf({ t, words }, explanation)}.`, ...rule].join(' '));
  }

  return {
    update(cluster) {
      const { state, surface } = store;
      const subject = (state.isDebugging && shown) || currentSubject(cluster);
      // The second run of a comparison follows the first.
      const figure = store.host.markup.figure();
      const canMove = !figure || (figure.controls && !figure.compare);
      const { step } = cluster.frame().header;
      if (subject !== shown) stepThrough.close();
      view.update({
        subject,
        // The link to a step before those of the spares would flicker.
        step: state.playing && surface.hasFullViews ? subject.explanation.step : step,
        stopsInRust: stopsInRust(),
        switches: store.summary.rules,
        home: state.home,
        canAct: surface.canAct,
        canMove,
        foldsSource: surface.foldsSource,
      });
      if (shown && subject !== shown && !state.playing && surface.announcesAll) announce(subject);
      shown = subject;
    },
    figure() {
      stepThrough.close();
      return root.querySelector('.this-step') ?? undefined;
    },
    dispose() {
      searches++;
      stepThrough.close();
    },
  };
};
