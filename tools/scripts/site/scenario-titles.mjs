// `import titles from 'scenario-titles:en'`: the titles of the built-in scenarios in one language, by name.

import { readFileSync } from 'node:fs';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';

const MODULE = /^\0?scenario-titles:(\w+)$/;

function titlesIn(language) {
  const names = listFolder(at('scenarios')).filter((name) => name.endsWith('.json'));
  const title = (name) => JSON.parse(readFileSync(at('scenarios', name), 'utf8')).title;
  return Object.fromEntries(names.sort().map((name) => [name.replace('.json', ''), title(name)[language]]));
}

/** A page fetches the words of the languages that it is read in. */
export const scenarioTitles = {
  name: 'scenario-titles',
  resolveId: (id) => (MODULE.test(id) ? id.replace(/^\0?/, '\0') : null),
  load: (id) => {
    const language = MODULE.exec(id)?.[1];
    return language ? `export default ${JSON.stringify(titlesIn(language))}` : null;
  },
};
