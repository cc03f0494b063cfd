import { failureOf } from '../../state/failure.js';
import { Past, type PastRequest } from '../history/past.js';
import { type MeasureRequest, measure } from './measure.js';

// In a worker: a run is played again in order to measure it, or to look at its past, which a page must not wait for. One script
// does both: the engine knows the address of every worker, so no two workers can contain it.

const past = new Past();

self.onmessage = async ({
  data: { id, request },
}: MessageEvent<{ id: number; request: MeasureRequest | PastRequest }>) => {
  try {
    self.postMessage({ id, report: await ('step' in request ? past.look(request) : measure(request)) });
  } catch (error) {
    self.postMessage({ id, error: failureOf(error) });
  }
};
