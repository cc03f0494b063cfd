// A debugger ignores a condition that throws, so a name that a value lacks is reported in the console.

/** JavaScript and the developer tools look for these in any object. */
const PROBED = /^(then|toJSON|splice|-?\d+)$/;

const reported = new Set<string>();

/** It is on during a debugged step, in which only a debugger's expressions ask for unknown names. */
export const unknownNames = { areReported: false };

/** A prototype that adds nothing to `base`, and warns once of each name that is read and not found. */
export const warningPrototype = (base: object): object =>
  new Proxy(Object.create(base), {
    get(target, name, value: object) {
      if (name in target) return Reflect.get(target, name, value);
      if (unknownNames.areReported && typeof name === 'string' && !PROBED.test(name)) report(value, name);
      return undefined;
    },
  });

function report(value: object, name: string): void {
  const type = Array.isArray(value) ? 'A list' : value.constructor.name;
  if (reported.has(`${type}.${name}`)) return;
  reported.add(`${type}.${name}`);
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(value)).filter(
    (it) => !/^(constructor|length)$/.test(it),
  );
  const known = [...(Symbol.iterator in value ? [] : Object.keys(value)), ...methods.map((it) => `${it}()`)];
  console.warn(
    '%s',
    `${type} has no \`${name}\` in the debugger, so a condition that uses it may never stop. It has: ${known.join(', ')}.`,
  );
}
