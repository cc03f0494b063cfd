import { anomalyOf } from '../../src/analysis/clients/anomaly.js';
import { isSafetyProperty, mainViolation, PAPER_PROPERTIES } from '../../src/analysis/cluster/invariants.js';
import type { ViolationView } from '../../src/analysis/index.js';
import type { Cluster } from '../../src/engine.js';
import { loadStrings, withPanelWords } from '../../src/i18n/index.js';
import { language, t } from './dom.js';

export interface Violation {
  step: number;
  /** What is violated. `text` continues it. */
  verdict: string;
  text: string;
  /** Whether it is a safety property, and not one of the checker's other invariants. */
  isSafety: boolean;
}

/** The violation that a run has had so far, in one sentence. */
export async function violationOf(cluster: Cluster): Promise<Violation | null> {
  const violation: ViolationView | undefined = mainViolation(cluster.violations(), cluster.experiment.breaks);
  if (!violation) return null;
  const { invariant, name, step } = violation;
  const anomaly = anomalyOf(violation, cluster);
  const { violations, invariantName } = await withPanelWords(await loadStrings(language));
  const text = anomaly ? violations.anomaly(anomaly) : (violations.summaries[invariant] ?? name);
  const isSafety = isSafetyProperty(invariant);
  const general = isSafety ? t.violation : t.checkerReports;
  const isProperty = PAPER_PROPERTIES.includes(invariant);
  const verdict = isProperty ? violations.property(invariantName(invariant, name), '').trim() : general;
  return { step, verdict, text, isSafety };
}
