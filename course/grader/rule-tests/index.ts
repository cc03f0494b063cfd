// A small test for each rule of Figures 2 and 13, in the order in which a learner can write the rules.

import type { ScriptedTest } from '../types.js';
import { ELECTION } from './election.js';
import { PERSISTENCE } from './persistence.js';
import { REPLICATION } from './replication.js';
import { SNAPSHOTS } from './snapshots.js';

export const RULE_TESTS: ScriptedTest[] = [...ELECTION, ...REPLICATION, ...PERSISTENCE, ...SNAPSHOTS];
