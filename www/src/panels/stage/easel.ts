import { startWorker } from '../../trusted.js';
import { Brush, type Scene } from './brush.js';

/** A canvas, and somebody who paints on it. */
export interface Easel {
  canvas: HTMLCanvasElement;
  paint(scene: Scene): void;
  dispose(): void;
}

/** With a worker where the page may have one. */
export async function setUpEasel(): Promise<Easel> {
  const canvas = document.createElement('canvas');
  const worker = await readyWorker();
  if (!worker) {
    const brush = new Brush(canvas);
    const paint = (scene: Scene) => {
      brush.take(scene);
      brush.paint(scene);
    };
    return { canvas, paint, dispose: () => {} };
  }
  const remote = canvas.transferControlToOffscreen();
  worker.postMessage(remote, [remote]);
  return {
    canvas,
    paint: (scene) => worker.postMessage(scene, [scene.pictures.buffer, ...scene.images]),
    dispose: () => worker.terminate(),
  };
}

/** `null`: a page on another origin, or with a strict policy, may not have a worker from here. */
function readyWorker(): Promise<Worker | null> {
  return new Promise((resolve) => {
    try {
      const worker = startWorker('brush');
      worker.addEventListener('message', () => resolve(worker), { once: true });
      worker.addEventListener('error', (event) => {
        event.preventDefault();
        resolve(null);
      });
    } catch {
      resolve(null);
    }
  });
}
