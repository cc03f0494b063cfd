// `raft.debugRun`, and the switch of the Algorithm panel.

import type { Breakpoints, RepeatStep } from '../../store/breakpoints/breakpoints.js';
import { errorText } from '../../store/failure.js';
import type { Store } from '../../store/store.js';
import { isFirefox } from '../probe.js';
import { beginStep, endStep } from '../reader/condition-hint.js';
import { afterPause, beforePause } from './paused-page.js';
import { isPaused, warnIfPaused } from './paused-step.js';
import { repeatStepsAndMoves } from './repeat-moves.js';
import { Shadow } from './shadow.js';

const HINT =
  'Open a file such as replication.rs (Ctrl+P or Cmd+P), and click a line number.\n' +
  "A breakpoint’s condition is JavaScript, not Rust: self.role() == 'Follower'.\n" +
  'These do not stop: seeks, such as the timeline, Undo and Redo; calls from a paused debugger or an event listener; and ' +
  'raft.cluster.step, advance, advanceTo, waitFor, runUntil and runScript. Use Play, raft.step or raft.tick instead.';

const SLOW =
  'With debugRun, each step is repeated in the debug engine, so this call can block the page for a long time. ' +
  'raft.debugRun(false) restores the full speed.';
/** Either takes about a second. */
const LONG = { ms: 1000, steps: 200 };

const IS_ON = {
  en: '“Stop at Rust breakpoints” is on. Set one in a Rust file (Ctrl+P or Cmd+P), then step or deliver a message.',
  zh: '已开启“在 Rust 断点处暂停”。请在 Rust 文件中设置断点（Ctrl+P 或 Cmd+P），然后单步执行或投递消息。',
};
const IS_ON_IN_FIREFOX = {
  en: 'Rust breakpoints: if you find no Rust file, reload with the Debugger tab open. The console evaluates Rust’s variables.',
  zh: '已开启 Rust 断点。若找不到 Rust 文件，请打开“调试器”标签页后刷新。控制台可对 Rust 变量求值。',
};
const TURN_OFF = { en: 'Turn off', zh: '关闭' };
const pausedIn = (step: number) => ({
  en: `Paused in step ${step}. The page shows the state after this step.`,
  zh: `已暂停在第 ${step} 步。页面显示的是这一步执行完之后的状态。`,
});

const RESUMING = {
  en: 'Loading the debug engine for your Rust breakpoints…',
  zh: '正在加载调试引擎，以恢复 Rust 断点…',
};
const NOT_RESUMED = {
  en: 'Rust breakpoints are off, because the debug engine could not be loaded.',
  zh: '调试引擎加载失败，Rust 断点已关闭。',
};

/** The latest request wins over one that is still downloading. */
const isWanted = new WeakMap<Breakpoints, boolean>();

/** Starts or stops repeating each step in the debug engine. A cluster without an element has no `store`. */
export async function setDebugRun(breakpoints: Breakpoints, on: boolean, store?: Store | null): Promise<void> {
  isWanted.set(breakpoints, on);
  if (!on) {
    breakpoints.repeatSteps(null);
    store?.say('');
  } else if (!breakpoints.stopsInRust) {
    const shadow = await Shadow.create();
    if (!isWanted.get(breakpoints)) return;
    repeatStepsAndMoves(breakpoints, repeatIn(shadow, breakpoints, store), (steps) =>
      warnIfLong(breakpoints, { steps }),
    );
    console.info('%s', `${describeScope(store)} ${HINT}${isFirefox() ? `\n${IS_ON_IN_FIREFOX.en}` : ''}`);
    store?.say('');
  }
  showState(breakpoints, store);
  store?.changed();
}

/** Switches the mode on again after a reload. Resolves to `false` if the debug engine cannot be loaded, which the page then says. */
export async function resumeDebugRun(store: Store): Promise<boolean> {
  const { breakpoints } = store.liveStore;
  try {
    // Turn off does not wait for the download.
    await new Promise((resolve, reject) => {
      const run = () => resolve(setDebugRun(breakpoints, false, store));
      store.set({ banner: { text: RESUMING, action: { text: TURN_OFF, run } } });
      setDebugRun(breakpoints, true, store).then(resolve, reject);
    });
    return true;
  } catch (error) {
    showState(breakpoints, store);
    store.say(`${store.t.words(NOT_RESUMED)} ${errorText(error, store.t)}`, true);
    return false;
  }
}

/** Says which run stops, since a page can have several figures. */
function describeScope(store?: Store | null): string {
  const figures = [...(globalThis.document?.querySelectorAll('raft-playground') ?? [])];
  const at = figures.findIndex((figure) => store && figure.debugTarget?.store?.() === store);
  if (at < 0 || figures.length < 2) return 'Every step now stops at breakpoints in Rust.';
  const choose = Reflect.get(globalThis, 'raft') === figures[at] ? 'click it' : 'set `raft = await element.debug()`';
  return (
    `Every step of figure ${at + 1} of ${figures.length} now stops at breakpoints in Rust. ` +
    `To debug another figure, ${choose}, and call raft.debugRun() again.`
  );
}

/** Warns before a call that would block the page for seconds. */
export function warnIfLong(breakpoints: Breakpoints | null, { ms = 0, steps = 0 }): void {
  if (breakpoints?.stopsInRust && !isPaused() && (ms >= LONG.ms || steps >= LONG.steps)) console.warn('%s', SLOW);
}

function repeatIn(shadow: Shadow, breakpoints: Breakpoints, store?: Store | null): RepeatStep {
  /** During a step: where the run is unless the user moves it, and the requests to pause that came before the debugger's. */
  let expected: { step: number; pauseRequests: number } | null = null;
  return (cluster, action) => {
    // The step comes from the console of a paused debugger, or from a listener. The shadow catches up at the next one.
    if (expected || isPaused()) {
      if (expected) expected.step++;
      warnIfPaused();
      return false;
    }
    const position = () => ({ step: cluster.frame().header.step, pauseRequests: breakpoints.pauseRequests });
    expected = position();
    try {
      shadow.repeat(cluster, action, () => {
        // Nothing tells beforehand whether a breakpoint will be hit.
        if (store) beforePause(store, { banner: { text: pausedIn(cluster.frame().header.step) } });
        expected = position();
        beginStep();
      });
      const { step, pauseRequests } = position();
      return step !== expected.step || pauseRequests !== expected.pauseRequests;
    } catch (error) {
      // The run itself is intact.
      breakpoints.repeatSteps(null);
      console.error('The debug engine failed, so the run no longer stops at breakpoints in Rust.', error);
      return false;
    } finally {
      endStep(() => store?.player?.playing ?? false);
      expected = null;
      showState(breakpoints, store);
    }
  };
}

function showState(breakpoints: Breakpoints, store?: Store | null): void {
  const action = { text: TURN_OFF, run: () => void setDebugRun(breakpoints, false, store) };
  if (store)
    afterPause(store, {
      banner: breakpoints.stopsInRust ? { text: isFirefox() ? IS_ON_IN_FIREFOX : IS_ON, action } : null,
    });
}
