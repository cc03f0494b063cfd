// The tests of a service give their linearizability checker a timeout, since its search can take exponential time.
// Computation takes no simulated time, so this overlay charges time for each step of the checker's model.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const MODELS = ['linearizability/models.go', 'models/kv.go', 'models1/kv.go'];
const STEP = /^\s*Step: +func\(.*\{/gm;
const CLOCK = `
var simSteps int

func simStep() {
	if simSteps++; simSteps%250 == 0 {
		simtime.Sleep(simtime.Millisecond)
	}
}
`;

/** @type {(lab: import('./lab.mjs').Lab) => import('./overlay.mjs').Overlay} */
export function linearizabilityOverlay({ src, service }) {
  const files = service ? MODELS.map((path) => join(src, path)).filter(existsSync) : [];
  return new Map(
    files.map((file) => {
      const text = readFileSync(file, 'utf8').replace(/^package \w+/m, '$&; import simtime "time"');
      return [file, text.replace(STEP, '$& simStep();') + CLOCK];
    }),
  );
}
