// All that Step through downloads at its first use, besides the debug engine.

export { decisionOfRule, visitAmong } from '../../debug-engine/deciding-visit.js';
export { traceLines } from '../../debug-engine/trace-lines.js';
export { stepWords } from './strings.js';
export { StepThroughView } from './view.js';
