import { loadModule } from '../store/failure.js';
import type { Workshop } from '../workshop.js';

/** Loads the worker client, unless `signal` aborts first. */
export async function openWorkshop(signal: AbortSignal): Promise<Workshop> {
  const cancelled = new Promise<never>((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
  const { Workshop } = await Promise.race([loadModule(import('../workshop.js')), cancelled]);
  return Workshop.shared();
}
