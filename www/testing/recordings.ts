// Records each text once for all tests of a worker. Many tests draw the same story at several widths or in several views.

import * as recorder from '../src/publish/markdown/recorder.js';

type Recorded = Awaited<ReturnType<typeof recorder.record>>;

const recordings = new Map<string, Promise<Recorded>>();

/** The recorder's `record`, for a test that is about something else. */
export async function record(text: string): Promise<Recorded> {
  const recorded = recordings.get(text) ?? recorder.record(text);
  recordings.set(text, recorded);
  return structuredClone(await recorded);
}
