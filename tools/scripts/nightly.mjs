// npm run test:nightly: the checks that take too long for a release, one group after the other.
//
// `npm run test:nightly -- GROUP` runs one group. Further arguments go to its test runner: `-- recordings -t figure-8`.

import { NIGHTLY_GROUPS } from './checks/nightly-groups.mjs';
import { Tally } from './checks/tally.mjs';

const [asked, ...args] = process.argv.slice(2);
const chosen = Object.entries(NIGHTLY_GROUPS).filter(([name]) => asked === undefined || name === asked);
if (chosen.length === 0) {
  console.error(`there is no nightly group named ${asked}: choose among ${Object.keys(NIGHTLY_GROUPS).join(', ')}`);
  process.exit(2);
}

const tally = new Tally();
for (const [name, group] of chosen) await tally.check(name, () => group(args));
tally.report();
process.exitCode = tally.failed > 0 ? 1 : 0;
