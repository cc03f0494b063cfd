import { html, nothing, render } from 'lit';
import type { CoreStrings } from '../i18n/index.js';
import { moveLabels } from '../moves/labels.js';
import { type ButtonMove, whyUnavailable } from '../moves/offer.js';
import type { AllowWord } from '../scenario/presentation/allow.js';
import { loadEngine, type ReaderMoves } from '../store/live/reader-moves.js';
import { onePress } from '../ui/controls/double-click.js';
import type { PanelContext, RunPanel } from '../ui/panel.js';
import { adopt } from '../ui/sheet.js';
import css from './moves.css?inline';

type BuiltIn = Exclude<AllowWord, 'crash' | 'buttons'>;

/** The buttons of a playable figure. It also prefetches the engine once the figure is in view. */
export function mountMoves(context: PanelContext<CoreStrings>, moves: ReaderMoves, allowed: AllowWord[]): RunPanel {
  const { store, t, root } = context;
  const labels = moveLabels(t);
  adopt(root, css);
  root.closest('.main')?.classList.add('has-moves');
  const inView = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    inView.disconnect();
    // A failed prefetch is ignored: the first move loads the engine again, and reports a failure then.
    loadEngine(moves.buttons.length > 0).catch(() => {});
  });
  const { connection } = navigator as { connection?: { saveData?: boolean } };
  if (!connection?.saveData) inView.observe(root.parentElement ?? root);

  /** The move of a button now, and why it cannot be made. A click may come before the button has been redrawn. */
  function offer(word: BuiltIn): { kind: ButtonMove; reason: string | undefined } {
    const frame = store.run?.frame();
    const queued = moves.queue.value.findLast(({ kind }) => kind === 'partition' || kind === 'heal');
    const isCut = queued ? queued.kind === 'partition' : frame?.hasBadLink;
    const kind = word === 'partition' && isCut ? 'heal' : word;
    const reason = frame && whyUnavailable(frame, kind);
    return { kind, reason: reason && labels.unavailable[reason] };
  }

  // A button that is only `aria-disabled` keeps the focus, and can say why on a touch screen.
  function button(word: BuiltIn) {
    const { kind, reason } = offer(word);
    const press = () => {
      const now = offer(word);
      store.say(now.reason ?? '');
      if (!now.reason) moves.request({ kind: now.kind });
    };
    // Each click of Write or Read is a move, even in a double click. The other buttons take a double click as one press.
    const onClick = word === 'write' || word === 'read' ? press : onePress(press);
    return html`<button type="button" part="move" data-move=${kind} aria-disabled=${reason ? 'true' : nothing} title=${reason ?? nothing} @click=${onClick}>${labels.names[kind]}</button>`;
  }

  function authorsButton({ label }: { label: string }, index: number) {
    const press = () => {
      store.say('');
      moves.request({ kind: 'button', index });
    };
    return html`<button type="button" part="move" data-move="button" dir="auto" @click=${onePress(press)}>${label}</button>`;
  }

  return {
    update() {
      const buttons = allowed.filter((word) => word !== 'crash' && word !== 'buttons');
      const reasons = buttons.map((word) => offer(word).reason);
      const { text } = store.state.notice;
      if (Object.values(labels.unavailable).includes(text) && !reasons.includes(text)) store.say('');
      render(
        html`<div class="moves" part="moves" role="group" aria-label=${labels.moves}>
          ${moves.buttons.map(authorsButton)} ${buttons.map(button)}
          <button type="button" part="move" data-move="reset" aria-disabled=${moves.canReset ? nothing : 'true'} @click=${() => moves.canReset && moves.reset()}>${labels.names.reset}</button>
        </div>`,
        root,
      );
    },
    dispose: () => inView.disconnect(),
  };
}
