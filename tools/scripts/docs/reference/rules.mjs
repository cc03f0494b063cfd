// The reference of rules and checked properties, from the engine's rules, the English strings and the checker's catalog.

import { readFileSync } from 'node:fs';
import { runnerImport } from 'vite';
import { listFolder } from '../../build/folders.mjs';
import { at } from '../../build/paths.mjs';
import { inline, table } from './table.mjs';

const read = (/** @type {string} */ path) => readFileSync(at(path), 'utf8');
const load = async (/** @type {string} */ path) =>
  (await runnerImport(at('www/src', path), { logLevel: 'error' })).module;

/** @param {import('../../../../www/src/engine.js').RuleView[]} rules */
export async function rulesReference(rules) {
  const [{ en }, { lab }, { isSafetyRule }] = await Promise.all(
    ['i18n/en/index.ts', 'i18n/en/features/lab.ts', 'analysis/cluster/rules.ts'].map(load),
  );
  const scenarios = listFolder(at('scenarios'))
    .filter((name) => name.endsWith('.json'))
    .map((name) => JSON.parse(read(`scenarios/${name}`)));
  const ruleTable = (/** @type {boolean} */ safety) =>
    table(
      ['Rule', 'What it protects', 'Source', 'Scenarios'],
      rules
        .filter(({ name }) => isSafetyRule(name) === safety)
        .map((rule) => [
          `\`${rule.name}\`<br>${en.ruleName(rule.name)}`,
          inline(rule.protects),
          rule.section,
          scenarios
            .filter((scenario) => scenario.rule === rule.name)
            .map(({ id }) => `[${id}](../../scenarios/${id}.json)`)
            .join(', '),
        ]),
    );
  const propertyTable = (/** @type {string} */ file) =>
    table(
      ['Id', 'Name', 'Statement'],
      properties(file).map(({ id, statement }) => [id, lab.property[id], inline(statement)]),
    );
  return [
    '## Safety rules',
    'Without one of these, a run can lose or corrupt data, and is marked as "modified Raft".',
    ruleTable(true),
    '## Other rules',
    'These affect availability, speed and client sessions.',
    ruleTable(false),
    '## Invariants',
    'I1 to I5 are the properties of Figure 3 of the paper.',
    ...invariants().map(
      ({ id, name, statement, why }) => `### ${id} ${name}\n\n${inline(statement)}\n\n${inline(why)}`,
    ),
    '## Liveness properties',
    'A chaos trial checks these after it has healed all faults.',
    propertyTable('liveness.rs'),
    '## Health properties',
    'These describe a healthy cluster. Most apply only while there are few faults.',
    propertyTable('health.rs'),
  ].join('\n\n');
}

/** The rows of the macro `invariants!`: `Variant = "id", "name", "statement", "why";`. */
function invariants() {
  const source = read('raft-sim/src/check/invariants/catalog.rs');
  const rows = [...source.matchAll(/= ("I\d+"(?:,\s+"(?:[^"\\]|\\.)*"){3});/g)].map(([, row]) =>
    JSON.parse(`[${row}]`),
  );
  if (rows.length === 0 || rows.length !== source.match(/= "I\d+"/g)?.length) {
    throw new Error('cannot read the invariants of catalog.rs');
  }
  return rows.map(([id, name, statement, why]) => ({ id, name, statement, why }));
}

/** The id and the doc comment of each variant of the enum in a file. @param {string} file */
function properties(file) {
  const source = read(`raft-sim/src/check/${file}`);
  const found = [...source.matchAll(/Self::(\w+) => "([A-Z]\d+)"/g)].map(([, variant, id]) => ({
    id,
    statement: new RegExp(`((?: +///.*\n)+) +${variant},`).exec(source)?.[1].replaceAll('///', '').trim(),
  }));
  if (found.length === 0 || found.some(({ statement }) => !statement))
    throw new Error(`cannot read the properties of ${file}`);
  return found;
}
