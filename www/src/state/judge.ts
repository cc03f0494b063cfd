import type { Packed } from '../engine/transcript.js';
import type { HistoryReport, JudgeProgress } from '../workshop.js';

/**
 * Judges a run in a worker of its own: a judge at work does not hear that it is to stop, and whatever else its worker does would wait
 * for it.
 */
export async function judge(
  recording: Packed,
  hooks: { signal: AbortSignal; onProgress: (progress: JudgeProgress) => void },
): Promise<HistoryReport> {
  const { Workshop } = await import('../workshop.js');
  const workshop = new Workshop();
  try {
    return await workshop.judge(recording, hooks);
  } finally {
    workshop.dispose();
  }
}
