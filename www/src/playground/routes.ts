import type { Cluster } from '../engine.js';
import type { Strings } from '../i18n/index.js';
import type { Player } from '../player.js';
import { nextMark } from '../model/timeline-marks.js';
import type { Wish } from '../ui/view.js';
import type { BranchBook } from '../state/branches.js';
import type { Breakpoints } from '../state/breakpoints.js';
import { feedOf } from '../state/marker-feed.js';
import type { Trail } from '../state/undo-stack.js';

/** The playground, as far as it takes to go somewhere else in a run. */
export interface Traveller {
  cluster: Cluster;
  player: Player;
  sight: { branches: BranchBook; breakpoints: Breakpoints; trail: Trail };
  t: Strings;
  /** Lays a branch beside the one that is shown, or none. */
  compare(other: number | null): void;
  say(text: string): void;
  play(): void;
  /** The reader lets the run go on. */
  begin(): void;
  refresh(): void;
  /** Does something after a pause, if the run is still shown then. */
  later(work: () => void): void;
}

/** Goes to other moments and branches, to marks and to breakpoints, and keeps the lists of them. Knows no other wishes. */
export function takeRoute({ name, detail }: Wish, to: Traveller): void {
  const { cluster, player, sight, t } = to;
  switch (name) {
    case 'seekStep':
      player.seek(detail);
      return;
    case 'seekTime':
      player.pause();
      cluster.seekTime(Math.min(detail, cluster.frame().header.endTimeMs));
      break;
    case 'togglePlay':
      if (player.playing) player.pause();
      else to.play();
      return;
    case 'step':
      to.say('');
      if (detail < 0) player.stepBack(-detail);
      else player.step(detail);
      return;
    case 'end': {
      const { headStep } = cluster.frame().header;
      to.say('');
      if (sight.breakpoints.aim(null)) player.rush(headStep);
      else player.seek(headStep);
      return;
    }
    case 'speed':
      player.speed = detail;
      return;
    case 'mark':
      jump(to, detail);
      return;
    case 'runToNext':
      to.begin();
      if (sight.breakpoints.aim(detail)) search(to);
      else to.say(t.noBreakpoint);
      return;
    case 'fork':
      cluster.fork();
      to.say(forkedNotice(cluster, sight.branches, t));
      break;
    case 'undo':
    case 'redo': {
      player.pause();
      const isDone = name === 'undo' ? sight.trail.undo(cluster) : sight.trail.redo(cluster);
      const [done, nothing] = name === 'undo' ? [t.undone, t.nothingToUndo] : [t.redone, t.nothingToRedo];
      to.say(isDone ? done : nothing);
      break;
    }
    case 'branch':
      player.pause();
      cluster.switchBranch(detail);
      break;
    case 'goTo':
      player.pause();
      cluster.switchBranch(detail.branch, detail.step);
      break;
    case 'renameBranch':
      sight.branches.rename(cluster, detail.branch, detail.name);
      break;
    case 'deleteBranch':
      player.pause();
      sight.branches.remove(cluster, detail);
      break;
    case 'restoreBranch':
      sight.branches.restore(cluster);
      break;
    case 'compareBranch':
      to.compare(detail);
      break;
    case 'breakpoint':
      sight.breakpoints.fulfil(detail);
      break;
    default:
      return;
  }
  to.refresh();
}

/** Goes to the next mark of the scrubber, or to the one before, and says which it is. */
function jump(to: Traveller, direction: 1 | -1): void {
  const { cluster, player, t, say } = to;
  const feed = feedOf(cluster);
  const markers = feed.read(cluster);
  if (feed.isBehind) return void jumpLater(to, direction);
  const mark = nextMark(markers, cluster.frame().header.step, direction);
  if (!mark) {
    say(t.noMark(direction));
    return;
  }
  player.seek(mark.step);
  // Which invariant it is that breaks is not known before that moment.
  const there = markers.filter(({ step }) => step === mark.step);
  const told = cluster.markers({ since: there[0]?.id ?? 0, commits: false, limit: there.length });
  say(t.markName(nextMark(told, mark.step - 1, 1) ?? mark));
}

/** The marks of a long run come in portions. Who goes somewhere else meanwhile stays there. */
function jumpLater(to: Traveller, direction: 1 | -1): void {
  const { branch, step } = to.cluster.frame().header;
  to.later(() => {
    const now = to.cluster.frame().header;
    if (now.branch === branch && (now.step === step || to.player.playing)) jump(to, direction);
  });
}

/** Runs to the next breakpoint. If there is none on the way, the reader is back where they were. */
function search({ cluster, player, sight, t, say }: Traveller): void {
  const from = cluster.frame().header.step;
  say(t.searching);
  player.rush(undefined, (isDone) => {
    const { step } = cluster.frame().header;
    if (step !== from && sight.breakpoints.list(cluster).some(({ here }) => here)) return;
    // What was interrupted stays there, and a broken invariant is worth a look.
    if (!isDone || cluster.violations().some((violation) => violation.step === step)) return say('');
    player.seek(from);
    say(t.notFound(step));
  });
}

export function forkedNotice(cluster: Cluster, branches: BranchBook, t: Strings): string {
  const branch = branches.current(cluster);
  return branch ? t.forked(t.branchTitle(branch.name)) : '';
}
