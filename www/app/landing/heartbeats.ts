import type { RaftPlayground } from '../../src/raft-playground.js';
import { HEARTBEATS_MS } from './figure-text.js';

/** Simulated time per real time. */
const SPEED = 0.025;

/**
 * Repeats the heartbeats that follow the figure's first caption, until the visitor uses the figure.
 * It moves the figure frame by frame, because a playing figure skips through a stretch that has only heartbeats.
 */
export function showHeartbeats(figure: RaftPlayground): void {
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  let frame = 0;
  const visibility = new IntersectionObserver((entries) => {
    cancelAnimationFrame(frame);
    if (entries.at(-1)?.isIntersecting) frame = requestAnimationFrame(draw);
  });
  const start = () => visibility.observe(figure);
  const stop = () => {
    figure.removeEventListener('ready', start);
    visibility.disconnect();
    cancelAnimationFrame(frame);
  };

  function draw(now: number): void {
    const [first] = figure.moments;
    // A script in the console may have taken over.
    const isInUse = figure.playing || figure.cluster !== null;
    if (!first || isInUse || reducedMotion.matches || !figure.isConnected) {
      stop();
      return;
    }
    frame = requestAnimationFrame(draw);
    // At the caption itself, the figure would leave heartbeats out.
    void figure.goTo(`${(first.timeMs + 0.01 + ((now * SPEED) % HEARTBEATS_MS)).toFixed(3)}ms`);
  }

  figure.addEventListener('ready', start, { once: true });
  for (const type of ['click', 'input', 'focusin', 'move']) figure.addEventListener(type, stop, { capture: true });
  figure.addEventListener('momentchange', (event) => {
    if ((event as CustomEvent<{ number: number }>).detail.number > 1) stop();
  });
}
