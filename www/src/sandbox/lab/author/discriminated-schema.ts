import type { Schema } from '@cfworker/json-schema';

/**
 * Rewrites `oneOf` and `anyOf` so that errors name only the intended alternative, chosen by the `type` field or by the JSON
 * type of the value.
 */
export function discriminating(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(discriminating);
  if (typeof schema !== 'object' || schema === null) return schema;
  const { oneOf, anyOf, ...rest } = Object.fromEntries(
    Object.entries(schema).map(([key, part]) => [key, discriminating(part)]),
  ) as Schema;
  const all = oneOf ?? anyOf;
  if (!all) return rest;
  const told = byTag(all) ?? byConstant(all) ?? byKind(all);
  return told ? { ...rest, ...told } : { ...rest, ...(oneOf ? { oneOf } : { anyOf: all }) };
}

function byTag(all: readonly Schema[]): Schema | null {
  const tags = all.map(tagOf);
  if (tags.some((tag) => tag === undefined)) return null;
  const tagged = (type: Schema): Schema => ({ properties: { type }, required: ['type'] });
  const each = all.map((one, i) => unless({ not: tagged({ const: tags[i] }) }, one));
  return { type: 'object', ...tagged({ enum: tags }), allOf: each };
}

function tagOf({ properties }: Schema): unknown {
  const type = properties?.type;
  return typeof type === 'object' ? type.const : undefined;
}

function byConstant(all: readonly Schema[]): Schema | null {
  return all.every((one) => 'const' in one) ? { enum: all.map((one) => one.const as unknown) } : null;
}

/** Two alternatives, of which one has a single primitive type. */
function byKind(all: readonly Schema[]): Schema | null {
  const plain = all.find(({ type }) => typeof type === 'string' && type !== 'object');
  const other = all.find((one) => one !== plain);
  if (!plain || !other || all.length !== 2) return null;
  const kind = { type: plain.type } as Schema;
  return { allOf: [unless(kind, other), unless({ not: kind }, plain)] };
}

function unless(condition: Schema, schema: Schema): Schema {
  return { if: condition, else: schema };
}
