import type { Action } from '../../../../course/grader/types.js';
import { leaderOf } from '../../../src/analysis/index.js';
import { allPanels, allStyles } from '../../../src/element/assembly/application.js';
import { languageIn, type Strings } from '../../../src/i18n/index.js';
import { commandsFor } from '../../../src/sandbox/layout/application-keys.js';
import type { PanelLayout } from '../../../src/shell/panel-layout.js';
import type { RenderScheduler } from '../../../src/shell/scheduler.js';
import { Shell } from '../../../src/shell/shell.js';
import { COMMAND_EVENT, type Command } from '../../../src/store/commands/commands.js';
import type { Store } from '../../../src/store/store.js';
import type { PanelContext, RunPanel } from '../../../src/ui/panel.js';
import { dispatch } from '../../../src/ui/view.js';
import * as ring from '../../../src/views/ring/panel.js';
import { fromEngine, MAX_MS, menuOf, nextWrite } from './by-hand.js';
import { frame, visiblePanels } from './frame.js';
import { callLine, consoleLines } from './panels.js';
import type { StageSession } from './session.js';
import { WORDS } from './strings.js';

/** The playground's shell around the learner's run. The commands that would go to the engine go to the session. */
export class StageShell extends Shell {
  readonly #session: StageSession;

  constructor(root: ShadowRoot, store: Store, scheduler: RenderScheduler, session: StageSession, t: Strings) {
    super(root, store, scheduler, 'own', lookOf(store, session, t));
    this.#session = session;
  }

  override dispatch(command: Command): boolean {
    return this.#handle(command) || super.dispatch(command);
  }

  /** Returns whether the command needs nothing more. */
  #handle({ name, detail }: Command): boolean {
    const store = this.store;
    const session = this.#session;
    const { run } = store;
    const { trial } = session;
    if (!run || !trial) return true;
    const words = WORDS[languageIn(store.t.tag)];
    const frame = run.frame();
    const shown = session.shown.value;
    switch (name) {
      case 'act': {
        const action = fromEngine(detail, frame);
        if (action) act(store, session, [action]);
        return true;
      }
      case 'write': {
        const leader = leaderOf(frame);
        if (trial.stage < 2) return true;
        if (leader) act(store, session, [nextWrite(trial, leader.id)]);
        else store.say(words.noLeader);
        return true;
      }
      case 'undo':
        session.undo();
        return true;
      case 'debug': {
        const call = session.callAt('step' in detail ? detail.step : (run.explain(detail).at(-1)?.step ?? -1));
        if (call) void session.debug(call);
        else store.say(words.noCall);
        return true;
      }
      case 'togglePlay':
      case 'step': {
        const goesOn = name === 'step' ? detail > 0 : !store.state.playing;
        if (!goesOn || frame.header.step < frame.header.headStep) return false;
        if (shown?.isByHand && !shown.failure) {
          if (!session.extend(name === 'togglePlay'))
            store.say(trial.endMs >= MAX_MS ? words.atLimit(MAX_MS / 1_000) : words.isIdle);
          return true;
        }
        if (name === 'togglePlay') store.player?.seek(0);
        return false;
      }
      case 'why':
      case 'explain':
        session.view.value = 'events';
        return false;
      default:
        return false;
    }
  }
}

function act(store: Store, session: StageSession, actions: Action[]): void {
  const words = WORDS[languageIn(store.t.tag)];
  const shown = session.shown.value;
  const header = store.run?.frame().header;
  if (!shown?.isByHand) store.say(words.onlyInRun);
  else if (shown.failure && header?.step === header?.headStep) store.say(words.hasFailed);
  else session.act(actions);
}

function lookOf({ state }: Store, session: StageSession, t: Strings): PanelLayout {
  return {
    styles: allStyles(),
    kind: 'application',
    keys: commandsFor,
    frame: (props) => frame({ ...props, t }, session),
    visible: () => visiblePanels(session, state),
    ...allPanels(t, {
      status: (context) => callLine(context, session),
      caption: (context) => consoleLines(context, session),
      ring: (context) => mountRing(context, session),
    }),
  };
}

function mountRing(context: PanelContext<Strings>, session: StageSession): RunPanel {
  const { root, store, t } = context;
  const canAct = () => session.shown.value?.isByHand ?? false;
  // A click on what has no menu shows its state.
  root.addEventListener(COMMAND_EVENT, (event) => {
    const { name, detail } = (event as CustomEvent<Command>).detail;
    if (name === 'select' && (!canAct() || detail.kind === 'message')) session.view.value = 'inspect';
  });
  return ring.mount(context, undefined, {
    canAct,
    menuOf(run, selection) {
      const { trial } = session;
      if (!trial) return null;
      const why = () => dispatch(root, 'why', selection);
      return menuOf(selection, {
        t,
        frame: run.frame(),
        trial,
        why,
        act: (...actions) => act(store, session, actions),
      });
    },
  });
}
