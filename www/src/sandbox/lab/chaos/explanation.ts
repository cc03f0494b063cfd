// A diagnosis in words: what went wrong, which rule allows it, and the faults that it needs.

import type { Fact, Scenario, ScriptStep, ShrunkFailure, Symptom, Words } from '../../../analysis/index.js';
import { loadStrings, type PanelStrings, withPanelWords } from '../../../i18n/index.js';
import { stepsOf } from '../shared/actions.js';
import { actionLine, type Line } from '../shared/found.js';

/** A short name for a symptom. */
export function symptomTitle({ property }: Symptom, t: PanelStrings): string {
  return t.diagnosis.symptoms[property]?.[0] ?? t.violations.summaries[property]?.replace(/[.。]$/, '') ?? property;
}

/** What was observed, as one sentence. */
export function symptomText({ property, facts }: Symptom, t: PanelStrings): string {
  if (facts.length > 0) return t.diagnosis.facts(facts.map((fact) => t.fact(fact as Fact)));
  return t.diagnosis.symptoms[property]?.[1] ?? '';
}

/** Every fault of a shrunk failure in the order of time: those of its settings, of its actions and of its recovery phase. */
export function neededFaults(failure: ShrunkFailure, t: PanelStrings): Line[] {
  return [...faultLines(failure, t), ...recoveryLines(failure, t)];
}

function faultLines({ scenario, actions }: ShrunkFailure, t: PanelStrings): Line[] {
  const words = t.diagnosis;
  const { network, disk } = scenario.cluster;
  const [fastest = 0, slowest = 0] = network?.latencyMs ?? [];
  const diskMs = disk?.maxLatencyMs ?? disk?.latencyMs ?? 0;
  const settings = [
    network?.lossPermille ? words.loss(network.lossPermille / 10) : '',
    network?.duplicatePermille ? words.duplicates(network.duplicatePermille / 10) : '',
    slowest > fastest ? words.jitter(fastest, slowest) : '',
    diskMs > 0 ? words.slowDisks(diskMs) : '',
  ];
  return [
    ...settings.filter(Boolean).map((text) => ({ timeMs: 0, text })),
    ...stepsOf(scenario)
      .slice(0, actions)
      .map((step) => actionLine(step, t)),
  ];
}

function recoveryLines(failure: ShrunkFailure, t: PanelStrings): Line[] {
  const words = t.diagnosis;
  if (!failure.diagnosis?.recovery) return [];
  const { atMs, blackout, unreachable, reconnectedMs } = failure.diagnosis.recovery;
  const texts = [
    ...(faultLines(failure, t).length > 0 ? [words.repaired] : []),
    ...(blackout ? [words.blackout] : []),
    ...unreachable.map(({ server, how }) => words.unreachable[how](server)),
  ];
  return [
    ...texts.map((text) => ({ timeMs: atMs, text })),
    ...(reconnectedMs === null ? [] : [{ timeMs: reconnectedMs, text: words.reconnected }]),
  ];
}

/** The scenario of a shrunk failure, with a title and captions that tell its diagnosis in both languages. */
export async function captioned(failure: ShrunkFailure): Promise<Scenario> {
  const { scenario, diagnosis } = failure;
  if (!diagnosis) return scenario;
  const load = (language: string) => loadStrings(language).then(withPanelWords);
  // Offline, a reader of English may not have the Chinese strings.
  const [en, zh] = await Promise.all([load('en'), load('zh').catch(() => null)]);
  const both = (say: (t: PanelStrings) => string): Words => ({ en: say(en), ...(zh && { zh: say(zh) }) });
  const { symptom, recovery } = diagnosis;
  const script = scenario.script?.map(({ caption, ...step }): ScriptStep => {
    // The last line checks the symptom.
    if (!step.do) return { ...step, caption: both((t) => symptomText(symptom, t)) };
    const isReconnection = step.do.type === 'heal' && step.atMs === recovery?.reconnectedMs;
    // Of the actions, only the first of the recovery phase has a caption.
    const timeMs = caption || isReconnection ? step.atMs : undefined;
    const told = (t: PanelStrings) =>
      recoveryLines(failure, t).flatMap((line) => (line.timeMs === timeMs ? [line.text] : []));
    return told(en).length > 0 ? { ...step, caption: both((t) => t.diagnosis.facts(told(t))) } : step;
  });
  return { ...scenario, title: both((t) => symptomTitle(symptom, t)), ...(script && { script }) };
}
