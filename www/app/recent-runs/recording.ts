// Reads the actions of a stored run without replaying it.

import type { Scenario } from '../../src/analysis/index.js';
import type { Packed, RecordedAction } from '../../src/engine/formats/transcript.js';
import type { Done } from '../../src/store/runs/undo-stack.js';
import type { StoredRun } from '../../src/store/session/session.js';
import { storedActions } from '../../src/store/session/stored-undo.js';

interface Recording {
  scenario: Scenario;
  branches: { parent?: number; forkStep?: number; actions?: RecordedAction[] }[];
}

export async function readRecording(packed: Packed): Promise<Recording> {
  return JSON.parse(typeof packed === 'string' ? packed : await packed.text());
}

/** The entries of a stored run's undo stack whose actions are in `copy` too, which may have fewer branches and steps. */
export async function sharedUndo(stored: StoredRun, copy: Packed): Promise<Done[]> {
  const [own, copied] = await Promise.all([readRecording(stored.recording ?? ''), readRecording(copy)]);
  const branchOf = new Map(
    copied.branches.flatMap(({ actions = [] }, branch) => actions.map((action) => [JSON.stringify(action), branch])),
  );
  const forks = own.branches.map(({ parent = null, forkStep = 0 }) => ({ parent, forkStep }));
  const shared = storedActions(stored, forks).flatMap(({ copy: _copy, openedFrom: _openedFrom, ...done }) => {
    const action = own.branches[done.branch]?.actions?.find(({ step }) => step >= done.step);
    const branch = branchOf.get(JSON.stringify(action));
    return branch === undefined ? [] : { ...done, branch };
  });
  return shared.sort((a, b) => a.step - b.step);
}
