// The reference of the scenario format, from its JSON Schema.

import { readFileSync } from 'node:fs';
import { at } from '../../build/paths.mjs';
import { inline, prose, table } from './table.mjs';

/** @typedef {Record<string, any>} Schema */

/** The definitions that authors need first. The others follow in the schema's order. */
const FIRST = ['ScriptStep', 'Action', 'Condition', 'ClusterConfig'];

export function scenarioReference() {
  const { $defs, ...scenario } = JSON.parse(readFileSync(at('schemas/scenario.schema.json'), 'utf8'));
  const rest = Object.keys($defs).filter((name) => !FIRST.includes(name));
  return [
    definition('##', 'Scenario', scenario),
    ...FIRST.map((name) => definition('##', name, $defs[name])),
    '## Other types',
    ...rest.map((name) => definition('###', name, $defs[name])),
  ].join('\n\n');
}

/** @param {string} level @param {string} name @param {Schema} schema */
const definition = (level, name, schema) =>
  [`${level} ${name}`, prose(schema.description), body(level, name, schema)].join('\n\n');

/** @param {string} level @param {string} name @param {Schema} schema */
function body(level, name, schema) {
  if (schema.properties) return fields(schema);
  if (!schema.oneOf)
    return `${typeOf(schema)}${schema.maximum ? `, at most ${schema.maximum.toLocaleString('en')}` : ''}.`;
  if (schema.oneOf.every((one) => 'const' in one)) {
    return table(
      ['Value', 'Meaning'],
      schema.oneOf.map((one) => [`\`${one.const}\``, inline(one.description)]),
    );
  }
  return schema.oneOf
    .map(({ properties: { type, ...properties }, required, description }) =>
      [`${level}# ${name} \`${type.const}\``, prose(description), fields({ properties, required })].join('\n\n'),
    )
    .join('\n\n');
}

/** A table, or one line if no field has a description. @param {Schema} schema */
function fields({ properties, required = [] }) {
  const rows = Object.entries(properties).map(([name, field]) => [
    `\`${name}\``,
    `${typeOf(field)}${required.includes(name) ? ', required' : ''}`,
    inline(field.description),
  ]);
  if (rows.length === 0) return '';
  if (rows.some(([, , meaning]) => meaning)) return table(['Field', 'Type', 'Meaning'], rows);
  return `Fields: ${rows.map(([name, type]) => `${name} (${type})`).join('; ')}.`;
}

/** @param {Schema} schema @returns {string} */
function typeOf(schema) {
  if (schema.$ref) {
    const name = schema.$ref.split('/').at(-1);
    return `[${name}](#${name.toLowerCase()})`;
  }
  if (schema.anyOf) {
    return schema.anyOf
      .filter(({ type }) => type !== 'null')
      .map(typeOf)
      .join(' or ');
  }
  if (schema.enum) return `one of ${schema.enum.map((value) => `\`${value}\``).join(', ')}`;
  if (schema.prefixItems) return `\\[${schema.prefixItems.map(typeOf).join(', ')}\\]`;
  if (schema.items) return `array of ${typeOf(schema.items)}`;
  if (schema.pattern?.startsWith('^[Ss]')) return 'server';
  if (schema.propertyNames?.$ref)
    return `map from ${typeOf(schema.propertyNames)} to ${typeOf(schema.additionalProperties)}`;
  return [schema.type ?? 'any JSON']
    .flat()
    .filter((type) => type !== 'null')
    .join(' or ');
}
