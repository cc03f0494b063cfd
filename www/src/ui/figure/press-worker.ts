import { type Order, toFile } from './write.js';

// In a worker: to paint a large figure and to pack its dots takes longer than a page may stand still.

self.onmessage = ({ data }: MessageEvent<Order>) => toFile(data).then((file) => self.postMessage(file), reportError);
