import { loadModule } from '../../www/src/store/failure.js';

/** Each built-in challenge is fetched on first use. */
const FILES = import.meta.glob<unknown>('../content/challenges/**/*.yaml', { import: 'default' });

const idOf = (path: string): string => path.replace(/^.*\/challenges\/|\.yaml$/g, '').replace('tasks/', 'task-');

const loaders = new Map(Object.entries(FILES).map(([path, load]) => [idOf(path), load]));

/** The puzzles, and `task-<lesson>` for the task of each lesson. */
export const challengeIds = (): string[] => [...loaders.keys()].sort();

/** The parsed file of a built-in challenge, or `null` if there is none with this id. */
export async function challengeData(id: string): Promise<unknown> {
  const load = loaders.get(id);
  return load ? loadModule(load()) : null;
}
