import type { Scenario, ScriptStep } from '../../analysis/index.js';
import { decodeLink, encodeLink } from '../../engine/formats/link.js';
import type { Packed } from '../../engine/formats/transcript.js';
import { scenarioJson, scenarioNames } from '../sources/scenarios.js';

/**
 * The text of a built-in scenario would be most of a link, and the recipient already has it. So the link omits the text and
 * names the scenario (`#v1:…&words=figure-8`). The run stays complete, and opens even if a later release changes or removes
 * the scenario.
 */
const SCENARIO_PARAMETER = 'words';
const PLACEHOLDER = { en: '…' };

interface Recording {
  scenario: Scenario;
}

/** The link to a run as it was recorded. */
export async function linkToRun(recording: Packed): Promise<string> {
  // In a long run the text is a negligible part.
  if (typeof recording !== 'string') return encodeLink(recording);
  const { scenario, ...run } = JSON.parse(recording) as Recording;
  const original = await loadBuiltIn(scenario.id);
  if (!original || !hasSameText(scenario, original)) return encodeLink(recording);
  const link = await encodeLink(JSON.stringify({ ...run, scenario: withoutText(scenario) }));
  return `${link}&${SCENARIO_PARAMETER}=${scenario.id}`;
}

/** The recording in a link, with the omitted text restored. */
export async function recordingIn(link: string): Promise<string> {
  const recording = await decodeLink(link);
  const [, ...rest] = link.split('&');
  const original = await loadBuiltIn(new URLSearchParams(rest.join('&')).get(SCENARIO_PARAMETER));
  if (!original) return recording;
  try {
    const { scenario, ...run } = JSON.parse(recording) as Recording;
    return JSON.stringify({ ...run, scenario: withText(scenario, original) });
  } catch {
    // The link is damaged. The engine reports the error when it opens the run.
    return recording;
  }
}

async function loadBuiltIn(id: string | null): Promise<Scenario | null> {
  if (id === null || !scenarioNames().includes(id)) return null;
  return JSON.parse(await scenarioJson(id)) as Scenario;
}

/** Whether all the omitted text can be restored from the built-in scenario. */
function hasSameText(scenario: Scenario, original: Scenario): boolean {
  const textOf = ({ title, question, variants, script = [] }: Scenario) => [
    title,
    question,
    variants?.map(({ id }) => id),
    script.map(({ caption, do: action }) => [caption, action?.type]),
  ];
  return isDeepEqual(textOf(scenario), textOf(original));
}

function withoutText({ question: _, variants: __, ...scenario }: Scenario): Scenario {
  const script = scenario.script?.map(({ caption, ...line }): ScriptStep => {
    // A line with only a caption needs a placeholder to stay valid.
    return line.do || line.expect || line.expectOff || !caption ? line : { ...line, caption: PLACEHOLDER };
  });
  return { ...scenario, title: { en: scenario.id }, ...(script && { script }) };
}

function withText(scenario: Scenario, { title, question, variants, script: lines = [] }: Scenario): Scenario {
  const steps = scenario.script ?? [];
  if (steps.length !== lines.length) return scenario;
  const script = steps.map((step, at): ScriptStep => {
    const { caption: _, ...withoutCaption } = step;
    const line = lines[at];
    return line?.caption && line.do?.type === step.do?.type ? { ...withoutCaption, caption: line.caption } : step;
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
function isDeepEqual(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const one = Object.entries(a);
  const other = new Map(Object.entries(b));
  return one.length === other.size && one.every(([key, value]) => other.has(key) && isDeepEqual(value, other.get(key)));
}
