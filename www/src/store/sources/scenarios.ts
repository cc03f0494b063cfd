import { nearestName } from '../../engine/spelling.js';
import type { Lesson } from '../../scenario/lessons/lesson.js';
import { pageError } from '../../scenario/reasons.js';
import { loadModule } from '../failure.js';

/** The built-in scenarios. Each is fetched on first use. */
const FILES = import.meta.glob<string>('../../../../scenarios/*.json', { query: '?raw', import: 'default' });

const LESSONS = import.meta.glob<Lesson>('../../../../course/content/lessons/*.yaml', { import: 'default' });

/** The scenarios of designs other than Raft, which `<raft-contrast>` shows. */
const BASELINES = ['async-primary', 'read-write-quorums', 'write-all'];

const loaders = new Map(Object.entries(FILES).map(([path, load]) => [path.replace(/^.*\/|\.json$/g, ''), load]));

/** The names of the built-in Raft scenarios. */
export function scenarioNames(): string[] {
  return [...loaders.keys()].filter((name) => !BASELINES.includes(name)).sort();
}

/** The JSON of a built-in Raft scenario. */
export async function scenarioJson(name: string): Promise<string> {
  if (BASELINES.includes(name)) throw pageError('otherElement', { name, tag: 'raft-contrast' });
  return load(name);
}

/** The JSON of a built-in scenario of another design. */
export async function baselineJson(name: string): Promise<string> {
  if (scenarioNames().includes(name)) throw pageError('otherElement', { name, tag: 'raft-playground' });
  return load(name);
}

/** The lesson of a built-in scenario. */
export async function lessonOf(name: string): Promise<Lesson | null> {
  const loader = LESSONS[`../../../../course/content/lessons/${name}.yaml`];
  return loader ? loadModule(loader()) : null;
}

function load(name: string): Promise<string> {
  const loader = loaders.get(name);
  if (loader) return loadModule(loader());
  throw pageError('noSuchScenario', { name, suggestion: nearestName(name, [...loaders.keys()].sort()) });
}
