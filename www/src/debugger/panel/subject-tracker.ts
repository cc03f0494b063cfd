import { explainEvent, explainStep } from '../../analysis/algorithm/explain.js';
import type { RuleId } from '../../analysis/algorithm/rules.js';
import type { Explanation } from '../../analysis/algorithm/types.js';
import { type Cluster, MAX_SERVERS } from '../../engine.js';
import { momentAt, type Story } from '../../scenario/presentation/story.js';
import type { UiState } from '../../store/ui-state.js';
import { type Subject, subjectOf } from './moment.js';

/** Chooses what the panel explains: an event that was just selected, the step that a caption is about, or the current step. */
export class SubjectTracker {
  #last:
    | { cluster: Cluster; key: string; step: number; isCaption: boolean; wasPlaying: boolean; subject: Subject }
    | undefined;
  #explained: UiState['explained'] = null;
  #expected: { step: number; rule: RuleId } | undefined;

  /** The run is about to move to a step for the sake of a rule. */
  expect(step: number, rule: RuleId): void {
    this.#expected = { step, rule };
  }

  /** The result is the same object until the run moves or another event is selected. */
  current(
    cluster: Cluster,
    story: Story | null,
    { explained, playing }: Pick<UiState, 'explained' | 'playing'>,
    skipsSpares = false,
  ): Subject {
    const { header } = cluster.frame();
    const { branch, step, events } = header;
    const reached = story ? momentAt(story, header) : undefined;
    const moment = reached?.step === step ? reached : undefined;
    const key = `${branch} ${step} ${events} ${moment?.number}`;
    const last = this.#last?.cluster === cluster ? this.#last : undefined;
    const selected = explained !== this.#explained && explained?.[0] === branch ? explained[1] : null;
    this.#explained = explained;
    if (last?.key === key && selected === null) {
      last.wasPlaying = playing;
      return last.subject;
    }

    const [event] = selected === null ? [] : cluster.events({ since: selected, limit: 1 });
    const rule = this.#expected?.step === step ? this.#expected.rule : null;
    this.#expected = undefined;
    // A user who goes step by step wants each step, also one that has a caption. Two captions may be one step apart.
    const isStepping = last && !last.isCaption && !playing && !last.wasPlaying && Math.abs(step - last.step) === 1;
    let subject: Subject;
    if (event) subject = { explanation: explainEvent(cluster, event), rule: null };
    else if (moment && !rule && !isStepping) subject = subjectOf(cluster, moment, story?.moments[moment.number - 2]);
    else subject = { explanation: skipsSpares ? explainMemberStep(cluster, step) : explainStep(cluster, step), rule };
    this.#last = { cluster, key, step, isCaption: moment !== undefined, wasPlaying: playing, subject };
    return subject;
  }
}

/** The latest step up to `step` that is not just the timeout of a spare. If only spares are running, there may be none nearby. */
function explainMemberStep(cluster: Cluster, step: number): Explanation {
  for (let at = step; at >= Math.max(0, step - MAX_SERVERS); at--) {
    const explanation = explainStep(cluster, at);
    const { decided } = explanation;
    if (decided?.rule !== 'nonVoter' || decided.values?.standing !== 'spare') return explanation;
  }
  return explainStep(cluster, step);
}
