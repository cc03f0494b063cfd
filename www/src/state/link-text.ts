import { decodeLink, encodeLink } from '../engine/link.js';
import type { Packed } from '../engine/transcript.js';
import type { Scenario, ScriptStep } from '../model/index.js';
import { scenarioJson, scenarioNames } from './scenarios.js';

/**
 * What is said in a built-in scenario, in two languages, is most of a link to a run of it, and whoever opens the link has it.
 * So the link names the scenario (`#v1:…&words=figure-8`) and carries the run without its words. It is a run of its own all
 * the same: when a later version says other things, or does not have the scenario any more, it is still this run.
 */
const MARK = 'words';
const UNSAID = { en: '…' };

interface Recording {
  scenario: Scenario;
}

/** The link to a run as it was recorded. */
export async function linkToRun(recording: Packed): Promise<string> {
  // Of a long run the words are the least part.
  if (typeof recording !== 'string') return encodeLink(recording);
  const { scenario, ...run } = JSON.parse(recording) as Recording;
  const original = await builtIn(scenario.id);
  if (!original || !saysTheSame(scenario, original)) return encodeLink(recording);
  const link = await encodeLink(JSON.stringify({ ...run, scenario: withoutWords(scenario) }));
  return `${link}&${MARK}=${scenario.id}`;
}

/** The recording in a link, with the words that it goes without. */
export async function recordingIn(link: string): Promise<string> {
  const recording = await decodeLink(link);
  const [, ...rest] = link.split('&');
  const original = await builtIn(new URLSearchParams(rest.join('&')).get(MARK));
  if (!original) return recording;
  try {
    const { scenario, ...run } = JSON.parse(recording) as Recording;
    return JSON.stringify({ ...run, scenario: withWords(scenario, original) });
  } catch {
    // A damaged link. Whoever opens the run says what is wrong with it.
    return recording;
  }
}

async function builtIn(id: string | null): Promise<Scenario | null> {
  if (id === null || !scenarioNames().includes(id)) return null;
  return JSON.parse(await scenarioJson(id)) as Scenario;
}

/** Whether everything that a link goes without can be had from the original, each at its place. */
function saysTheSame(scenario: Scenario, original: Scenario): boolean {
  const said = ({ title, question, variants, script = [] }: Scenario) => [
    title,
    question,
    variants?.map(({ id }) => id),
    script.map(({ caption, do: action }) => [caption, action?.type]),
  ];
  return isSame(said(scenario), said(original));
}

function withoutWords({ question: _, variants: __, ...scenario }: Scenario): Scenario {
  const script = scenario.script?.map(({ caption, ...line }): ScriptStep => {
    // A line that only says something is no line when it says nothing.
    return line.do || line.expect || line.expectOff || !caption ? line : { ...line, caption: UNSAID };
  });
  return { ...scenario, title: { en: scenario.id }, ...(script && { script }) };
}

function withWords(scenario: Scenario, { title, question, variants, script: lines = [] }: Scenario): Scenario {
  const steps = scenario.script ?? [];
  if (steps.length !== lines.length) return scenario;
  const script = steps.map((step, at): ScriptStep => {
    const { caption: _, ...unsaid } = step;
    const line = lines[at];
    return line?.caption && line.do?.type === step.do?.type ? { ...unsaid, caption: line.caption } : step;
  });
  return {
    ...scenario,
    title,
    ...(question && { question }),
    ...(variants && { variants }),
    ...(scenario.script && { script }),
  };
}

/** Whether two JSON values are the same, whatever the order of their keys. */
function isSame(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [one, other] = [Object.entries(a), new Map(Object.entries(b))];
  return one.length === other.size && one.every(([key, value]) => other.has(key) && isSame(value, other.get(key)));
}
