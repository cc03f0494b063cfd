import { currentLeader } from '../../analysis/cluster/newest.js';
import type { Hit } from '../../analysis/events/breakpoints.js';
import { leaderOf } from '../../analysis/index.js';
import { can, type Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import type { MoveRequest } from '../../moves/offer.js';
import type { Tab, TabSet } from '../tabs.js';

/** The events of the element. Each detail is plain data. */
export interface PlaygroundEvents {
  ready: { servers: number; seed: number | null; scenario: string };
  step: { step: number; headStep: number; timeMs: number };
  leaderchange: { leader: number | null; term: number };
  violation: { invariant: string; name: string; step: number; text: string };
  breakpoint: Hit;
  momentchange: { number: number; inStory: boolean };
  playingchange: { playing: boolean };
  move: { kind: MoveRequest['kind'] | 'reset'; count: number; label?: string };
  viewchange: { layout: TabSet; tab: Tab };
  challengechange: {
    id: string;
    moves: string;
    hints: number;
    solved: boolean;
    helped: boolean;
    replayed: boolean;
    undone: boolean;
  };
  error: { code: string; message: string };
}

export type Notify = <K extends keyof PlaygroundEvents>(type: K, detail: PlaygroundEvents[K]) => void;

/** Receives the element's events and the announcements for screen readers. */
interface Listener {
  notify: Notify;
  announce(kind: string, text: string): void;
}

/**
 * Playback pauses each time this many more steps have run. Every step is recorded, and at full speed they take only a
 * second.
 */
const STEPS_BETWEEN_PAUSES = 100_000;
/** The limit for one run, to bound the page's memory. */
const MAX_STEPS = 1_000_000;

/** Watches one run: reports its changes, and decides where playback should stop. */
export class RunMonitor {
  readonly #run: Run;
  readonly #t: () => CoreStrings;
  readonly #listener: Listener;
  readonly #breaks: string | undefined;
  /** The position that the last `step` event reported. */
  #reported = '';
  /** The position at the last `look()`. */
  #seen = '';
  #leader: number | null = null;
  /** What the live region knows of the leader, and the number of events when that was last checked. */
  #announced = { id: 0, term: 0, events: 0 };
  #violations = 0;
  #commitIndex = 0;
  /** Playback stops at only one violation. After that, the user knows that something is broken. */
  #stoppedAtViolation = false;
  /** At the last check, all expectations of the scenario were decided. */
  #ended = false;
  #stepLimit = STEPS_BETWEEN_PAUSES;

  /** `breaks` names the invariant that the run is expected to violate, if its scenario does not name one. */
  constructor(run: Run, t: () => CoreStrings, listener: Listener, breaks?: string) {
    this.#run = run;
    this.#breaks = breaks;
    this.#t = t;
    this.#listener = listener;
  }

  /** Takes over from an earlier monitor of the same run, so that nothing is reported twice. */
  continueFrom(earlier: RunMonitor): void {
    this.#reported = earlier.#reported;
    this.#leader = earlier.#leader;
    this.#announced = earlier.#announced;
    this.#violations = earlier.#violations;
    this.#commitIndex = earlier.#commitIndex;
  }

  /** Dispatches `step` if the position has changed. */
  reportPosition(): void {
    const { step, headStep, timeMs } = this.#run.frame().header;
    const position = positionKey(this.#run);
    if (position === this.#reported) return;
    this.#reported = position;
    this.#listener.notify('step', { step, headStep, timeMs });
  }

  /** Reports a change of leader. */
  followLeader(): void {
    if (!can(this.#run, 'raft')) return;
    this.#announceLeader();
    const leader = leaderOf(this.#run.frame());
    const id = leader?.id ?? null;
    if (id !== this.#leader) {
      this.#leader = id;
      this.#listener.notify('leaderchange', { leader: id, term: leader?.term ?? 0 });
    }
  }

  /** Announces a change of leader. That also happens without an election: when a leader resumes, or when the user goes back in time. */
  #announceLeader(): void {
    const frame = this.#run.frame();
    const { id = 0, term = 0 } = currentLeader(frame) ?? {};
    const { events: since, ...known } = this.#announced;
    this.#announced = { id, term, events: frame.header.events };
    if (id === known.id && term === known.term) return;
    const isElected = id > 0 && this.#run.lastEvents({ since, server: id, kinds: ['becomeLeader'] }).length > 0;
    this.#listener.announce('leader', id ? this.#t().saysLeader(id, term, isElected) : this.#t().saysNoLeader);
  }

  /** Whether the run has moved since `look()`. */
  get hasMoved(): boolean {
    return positionKey(this.#run) !== this.#seen;
  }

  /** Tells the page and the live region what has changed. */
  look(): void {
    this.#seen = positionKey(this.#run);
    this.followLeader();
    const frame = this.#run.frame();
    const commitIndex = Math.max(...frame.servers.map((server) => server.commitIndex));
    if (commitIndex > this.#commitIndex) this.#listener.announce('commit', this.#t().saysCommitted(commitIndex));
    this.#commitIndex = commitIndex;
    const count = frame.header.violations;
    const violation = count > this.#violations ? this.#run.violations().at(-1) : undefined;
    if (violation) {
      const { invariant, name, step, text } = violation;
      this.#listener.announce('violation', this.#t().saysViolation(this.#t().invariantName(invariant, name)));
      this.#listener.notify('violation', { invariant, name, step, text });
    }
    this.#violations = count;
  }

  /** The user has pressed Play: raises the step limit. */
  allowMore(): void {
    const { step } = this.#run.frame().header;
    while (this.#stepLimit <= step && this.#stepLimit < MAX_STEPS) this.#stepLimit += STEPS_BETWEEN_PAUSES;
    this.#ended = this.#areExpectationsDecided();
  }

  /**
   * Returns `null` if the run should continue, or else the notice to show, which may be empty. The end of the scenario
   * stops playback, but not a search for a breakpoint.
   */
  reasonToStop(how: 'play' | 'search' = 'play'): string | null {
    const { step, violations } = this.#run.frame().header;
    if (step >= this.#stepLimit) return this.#t().longRun(step, this.#stepLimit >= MAX_STEPS);
    if (!this.#stoppedAtViolation && violations > this.#violations && this.#stopAtViolation()) return '';
    const before = this.#ended;
    this.#ended = this.#areExpectationsDecided();
    return this.#ended && !before && how === 'play' ? this.#t().ended : null;
  }

  /**
   * Seeks to a new violation, and returns whether there is one. If the scenario names the invariant that it violates, only that one counts.
   */
  #stopAtViolation(): boolean {
    const breaks = this.#run.experiment.breaks ?? this.#breaks;
    const violations = this.#run.violations().slice(this.#violations);
    const found = violations.find(({ invariant }) => !breaks?.startsWith('I') || invariant === breaks);
    if (!found) return false;
    this.#stoppedAtViolation = true;
    this.#run.seek(found.step);
    return true;
  }

  #areExpectationsDecided(): boolean {
    const expectations = this.#run.expectations();
    return expectations.length > 0 && expectations.every(({ result }) => result !== 'pending');
  }
}

function positionKey(run: Run): string {
  const { branch, step, headStep, timeMs } = run.frame().header;
  return `${branch} ${step} ${headStep} ${timeMs}`;
}
