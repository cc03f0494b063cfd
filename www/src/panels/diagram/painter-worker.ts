import { type Painting, paint, sizeOf } from './paint.js';

// In a worker: without a graphics card, thousands of arrows take longer than a page may stand still.

self.onmessage = ({ data: painting }: MessageEvent<Painting>) => {
  const canvas = new OffscreenCanvas(...sizeOf(painting));
  paint(canvas.getContext('2d') as OffscreenCanvasRenderingContext2D, painting);
  const image = canvas.transferToImageBitmap();
  self.postMessage(image, { transfer: [image] });
};
