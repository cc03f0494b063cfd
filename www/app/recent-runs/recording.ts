// Reads the actions of a stored run without replaying it.

import type { Packed, RecordedAction } from '../../src/engine/formats/transcript.js';
import type { Scenario } from '../../src/model/index.js';
import type { Done } from '../../src/state/runs/undo-stack.js';
import type { StoredRun } from '../../src/state/session/session.js';

interface Recording {
  scenario: Scenario;
  branches: { actions: RecordedAction[] }[];
}

export async function readRecording(packed: Packed): Promise<Recording> {
  return JSON.parse(typeof packed === 'string' ? packed : await packed.text());
}

/** The entries of a stored run's undo stack whose actions are in `copy` too. The run may have gone on since it was copied. */
export async function sharedUndo({ recording, trail }: StoredRun, copy: Packed): Promise<Done[]> {
  const both = await Promise.all([recording ?? '', copy].map(readRecording));
  return (trail?.done ?? []).filter(({ branch, before }) => {
    const [own, copied] = both.map(({ branches }) => branches[branch]?.actions.find(({ step }) => step >= before.step));
    return own !== undefined && JSON.stringify(own) === JSON.stringify(copied);
  });
}
