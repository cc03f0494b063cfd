import { Brush, type Scene } from './brush.js';

// In a worker: to paint hundreds of messages takes longer than all else that a page does for a frame.

let brush: Brush | undefined;
/** What is to be painted next. Scenes that come faster than they can be shown are left out. */
let next: Scene | undefined;

self.onmessage = ({ data }: MessageEvent<OffscreenCanvas | Scene>) => {
  if (data instanceof OffscreenCanvas) {
    brush = new Brush(data);
    return;
  }
  brush?.take(data);
  if (!next) self.requestAnimationFrame(paint);
  next = data;
};

function paint(): void {
  if (next) brush?.paint(next);
  next = undefined;
}

self.postMessage('ready');
