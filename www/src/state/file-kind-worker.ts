import { examine } from './file-kind.js';

// In a worker: to parse megabytes takes longer than a page may stand still.

self.onmessage = async ({ data }: MessageEvent<Blob>) => self.postMessage(await examine(data));
