import { type OutputUnit, type Schema, Validator } from '@cfworker/json-schema';
import stripJsonComments from 'strip-json-comments';
import schema from '../../../../../schemas/scenario.schema.json';
import { failureOf } from '../../../engine/error.js';
import { withoutPlace } from '../../../engine/failure.js';
import type { Problem, Wrong } from '../../../scenario/scenario-problem.js';
import { discriminating } from './discriminated-schema.js';
import { MAX_SCENARIO } from './draft.js';
import { type Path, Places, pathIn, pathText } from './locate.js';

/** Longer texts skip schema validation, which is slow. The engine still reports their first error. */
const MAX_CHECKED = 300_000;
/** The most errors that are reported at once. */
export const MAX_PROBLEMS = 30;

type Check = (document: unknown, prefix: Path) => Found[];

/** Validators are slow to build, so they are cached. The script is validated by line, to stop at `MAX_PROBLEMS`. */
let ofScenario: Check | undefined;
let ofLine: Check | undefined;

function checkOf(rules: Schema): Check {
  const validator = new Validator(rules, '2020-12', false);
  return (document, prefix) => collect(validator, rules, document, prefix);
}

/** The syntax and schema errors in the text of a scenario. */
export function errorsIn(source: string): Problem[] {
  const text = withoutComments(source);
  const bytes = new TextEncoder().encode(source).length;
  if (bytes > MAX_SCENARIO) {
    return [{ path: '', line: 1, from: 0, to: 0, wrong: { kind: 'tooLarge', bytes, max: MAX_SCENARIO } }];
  }
  let document: unknown;
  try {
    document = JSON.parse(text);
  } catch {
    const places = new Places(text);
    const place = places.error ?? { from: 0, to: 0 };
    return [{ ...place, path: '', line: places.lineOf(place), wrong: { kind: 'json' } }];
  }
  if (text.length > MAX_CHECKED) return [];
  const found = wrongs(document);
  if (found.length === 0) return [];
  const places = new Places(text);
  return found.map(([path, wrong]) => at(places, path, wrong)).sort((a, b) => a.from - b.from);
}

/** The engine accepts comments and trailing commas. They are replaced by spaces here, which keeps every position. */
const withoutComments = (text: string): string => stripJsonComments(text, { trailingCommas: true });

function wrongs(document: unknown): Found[] {
  ofScenario ??= checkOf(discriminating(schema) as Schema);
  ofLine ??= checkOf({ $defs: (discriminating(schema) as Schema).$defs, $ref: '#/$defs/ScriptStep' });
  const script = (document as { script?: unknown } | null)?.script;
  const isLong = Array.isArray(script);
  const found = ofScenario(isLong ? { ...(document as object), script: [] } : document, []);
  for (const [i, line] of (isLong ? script : []).entries()) {
    if (found.length >= MAX_PROBLEMS) break;
    found.push(...ofLine(line, ['script', String(i)]));
  }
  return found.slice(0, MAX_PROBLEMS);
}

type Found = [path: Path, wrong: Wrong];

function collect(validator: Validator, schema: Schema, document: unknown, prefix: Path): Found[] {
  const { valid, errors } = validator.validate(document);
  if (valid) return [];
  const found = errors.flatMap((error): Found[] => {
    const wrong = wrongOf(error, document, schema);
    return wrong ? [[[...prefix, ...pathOf(error.instanceLocation)], wrong]] : [];
  });
  // Several schema keywords can report the same error.
  const unique = new Map(found.map((one) => [keyOf(one), one]));
  return [...unique.values()].filter(([path, { kind }]) => kind !== 'shape' || !isTold(path, found));
}

function keyOf([path, wrong]: Found): string {
  return `${pathText(path)} ${wrong.kind} ${'field' in wrong ? wrong.field : ''}`;
}

/** Whether a more specific error exists at or below a path. */
function isTold(path: Path, found: readonly Found[]): boolean {
  return found.some(([other, { kind }]) => kind !== 'shape' && pathText(other).startsWith(pathText(path)));
}

/** Locates an error of the engine in the text. */
export function engineError(error: unknown, text: string): Problem {
  const failure = failureOf(error);
  const path = pathIn(Object(failure.details).path ?? '');
  return at(new Places(withoutComments(text)), path, { kind: 'engine', failure: withoutPlace(failure) });
}

function at(places: Places, path: Path, wrong: Wrong): Problem {
  const place = places.of(path);
  return { ...place, path: pathText(path), line: places.lineOf(place), wrong };
}

/** `null`: the error only wraps a nested one. */
function wrongOf(
  { keyword, keywordLocation, instanceLocation, error }: OutputUnit,
  document: unknown,
  schema: Schema,
): Wrong | null {
  // A value that matches no alternative is reported once, not per alternative.
  if (/\/(anyOf|oneOf)\/\d+/.test(keywordLocation) && keyword !== 'false') return null;
  const path = pathOf(instanceLocation);
  const value = valueAt(document, path);
  const rule = ruleAt(keywordLocation, schema);
  switch (keyword) {
    case 'false':
      return { kind: 'unknown', field: path.at(-1) ?? '' };
    case 'required':
      return { kind: 'missing', field: /"(.*)"\.$/s.exec(error)?.[1] ?? '' };
    case 'type':
      return { kind: 'type', wanted: [rule ?? ''].flat().map(String), found: kindOf(value) };
    // Only servers have a pattern: a string that is not like "S1" stands where a number belongs.
    case 'pattern':
      return { kind: 'type', wanted: ['integer'], found: 'string' };
    case 'const':
    case 'enum':
      return { kind: 'oneOf', values: [rule].flat().map((one) => JSON.stringify(one)) };
    case 'minimum':
      return { kind: 'least', limit: Number(rule) };
    case 'maximum':
      return { kind: 'most', limit: Number(rule) };
    case 'minItems':
    case 'maxItems':
      return { kind: 'items', limit: Number(rule) };
    case 'anyOf':
    case 'oneOf':
      return { kind: 'shape' };
    default:
      return null;
  }
}

function pathOf(pointer: string): Path {
  const keys = pointer.split('/').slice(1);
  return keys.map((key) => decodeURI(key).replaceAll('~1', '/').replaceAll('~0', '~'));
}

function valueAt(document: unknown, path: Path): unknown {
  return path.reduce<unknown>((at, key) => (at as Record<string, unknown> | undefined)?.[key], document);
}

/** The value of a keyword in the schema. */
function ruleAt(location: string, schema: Schema): unknown {
  let rule: unknown = schema;
  for (const key of pathOf(location)) {
    rule = (rule as Record<string, unknown> | undefined)?.[key];
    if (key === '$ref') rule = valueAt(schema, pathOf(String(rule)));
  }
  return rule;
}

function kindOf(value: unknown): string {
  return value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
}
