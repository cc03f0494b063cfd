// The reference of a JavaScript entry point: its exports, as the TypeScript compiler resolves them.

import { getTextOfJSDocComment, SyntaxKind } from 'typescript/ast';
import { API, SymbolFlags, TypeFlags } from 'typescript/sync';
import { at, root } from '../../build/paths.mjs';
import { inline, prose, table } from './table.mjs';

/** @typedef {import('typescript/sync').Checker} Checker */
/** @typedef {import('typescript/sync').Symbol} TsSymbol */

/** The tags that describe a custom element, and the tables that they become. */
const ELEMENT_TAGS = { attr: 'Attribute', event: 'Event', csspart: 'Part', cssprop: 'Custom property' };
/** The browser calls these; users do not. */
const LIFECYCLE = /^(observedAttributes|prototype|\w+Callback)$/;
/** What the guides call an instance, where that is not the name of its class. */
const INSTANCES = {
  Context: 'ctx',
  RaftConsole: 'raft',
  RaftNode: 'node',
  RaftError: 'error',
  RaftPlayground: 'element',
  RaftContrast: 'element',
};
/** `NoTruncation | UseSingleQuotesForStringLiteralType` of TypeScript's `TypeFormatFlags`. */
const TYPE_FORMAT = 1 | (1 << 28);

const byName = (/** @type {TsSymbol} */ a, /** @type {TsSymbol} */ b) => a.name.localeCompare(b.name, 'en');

/**
 * @param {string[]} entries Names of files in www/src, without `.ts`.
 * @returns {Record<string, string>} Markdown for each.
 */
export function apiReferences(entries) {
  const compiler = new API({ cwd: root });
  try {
    const [{ program, checker }] = compiler
      .createSnapshot({ openProjects: [at('tools/scripts/docs/reference/tsconfig.json')] })
      .getProjects();
    const reference = (/** @type {string} */ entry) => {
      const file = program.getSourceFile(at('www/src', `${entry}.ts`));
      if (!file) throw new Error(`there is no entry point www/src/${entry}.ts`);
      return describeModule(checker, checker.getSymbolAtLocation(file));
    };
    return Object.fromEntries(entries.map((entry) => [entry, reference(entry)]));
  } finally {
    compiler.close();
  }
}

/** @param {Checker} checker @param {TsSymbol} module */
function describeModule(checker, module) {
  const [classes, values, types] = [[], [], []];
  for (const exported of checker.getExportsOfModule(module).toSorted(byName)) {
    const { name } = exported;
    const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const node = symbol.declarations[0]?.resolve();
    if (!node) throw new Error(`the export ${name} has no declaration; is the wasm built?`);
    const about = prose(symbol.getDocumentationComment(checker));
    const hasMethods = node.members?.some(({ kind }) => kind === SyntaxKind.MethodSignature);
    const specifier = exported.declarations[0].resolve();
    const isValue = symbol.flags & SymbolFlags.Value && !specifier.isTypeOnly && !specifier.parent?.parent?.isTypeOnly;
    if (hasMethods || (isValue && symbol.flags & SymbolFlags.Class))
      classes.push(describeClass(checker, name, symbol, node));
    else if (isValue) values.push(section(name, signatures(checker, symbol), about));
    else types.push(section(name, describeType(checker, name, symbol, node), about));
  }
  // The class with most to say is the one that the entry point exists for.
  classes.sort((a, b) => b.length - a.length);
  const group = (/** @type {string} */ title, /** @type {string[]} */ parts) =>
    parts.length > 0 ? [`## ${title}`, ...parts] : [];
  return [...classes, ...group('Functions and constants', values), ...group('Types', types)].join('\n\n');
}

/** @param {Checker} checker @param {string} name @param {TsSymbol} symbol @param {any} node */
function describeClass(checker, name, symbol, node) {
  const members = (/** @type {any} */ type, /** @type {string} */ owner) =>
    checker
      .getPropertiesOfType(type)
      .filter((member) => isPublic(member))
      .toSorted(byName)
      .map((member) => {
        const title = member.name.startsWith('__@')
          ? `${owner}${member.declarations[0].resolve().name.getText()}`
          : `${owner}.${member.name}`;
        return section(title, signatures(checker, member), prose(member.getDocumentationComment(checker)));
      });
  const constructors = node.members
    .filter((member) => member.kind === SyntaxKind.Constructor && !isHidden(member))
    .map((member) => section(`new ${name}`, header(member), ''));
  return [
    `## \`${name}\``,
    prose(symbol.getDocumentationComment(checker)),
    ...elementTables(checker, symbol),
    ...constructors,
    ...(symbol.flags & SymbolFlags.Class ? members(checker.getTypeOfSymbol(symbol), name) : []),
    ...members(checker.getDeclaredTypeOfSymbol(symbol), INSTANCES[name] ?? name[0].toLowerCase() + name.slice(1)),
  ].join('\n\n');
}

/** @param {Checker} checker @param {TsSymbol} symbol */
function elementTables(checker, symbol) {
  const tags = symbol.getJsDocTags(checker);
  return Object.entries(ELEMENT_TAGS).flatMap(([tag, title]) => {
    const rows = tags
      .filter(({ name }) => name === tag)
      .map(({ text = '' }) => /^(?:\{.*?\}\s+)?(\S+)\s+-\s+(.*)$/s.exec(text) ?? [text, text, ''])
      .map(([, name, meaning]) => [`\`${name}\``, inline(meaning)]);
    return rows.length > 0 ? [`### ${title.replace(/y$/, 'ie')}s`, table([title, 'Meaning'], rows)] : [];
  });
}

/** Leaves out what is private, `@internal` or inherited from the platform. @param {TsSymbol} member */
function isPublic(member) {
  const [declaration] = member.declarations;
  if (declaration?.path.includes('/node_modules/') || LIFECYCLE.test(member.name)) return false;
  return !(declaration && isHidden(declaration.resolve()));
}

/** Read from the syntax tree: asking the compiler for each of a thousand fields takes seconds. @param {TsSymbol} field */
function commentOf(field) {
  const doc = field.declarations[0]?.resolve().jsDoc?.at(-1);
  return getTextOfJSDocComment(doc?.comment) ?? '';
}

const isHidden = (/** @type {any} */ node) =>
  node.name?.kind === SyntaxKind.PrivateIdentifier ||
  node.jsDoc?.at(-1)?.tags?.some(({ tagName }) => tagName.text === 'internal') ||
  node.modifiers?.some(({ kind }) => kind === SyntaxKind.PrivateKeyword || kind === SyntaxKind.ProtectedKeyword);

/** A function as its source declares it, with default values; anything else with its type. @param {Checker} checker @param {TsSymbol} symbol */
function signatures(checker, symbol) {
  const nodes = symbol.declarations.map((declaration) => declaration.resolve());
  // The last declaration of an overloaded function is its implementation.
  const declared = nodes.filter((node) => node.parameters && (nodes.length === 1 || !node.body));
  if (declared.length > 0) return declared.map(header).join('\n');
  const accessors = nodes.filter((node) => node.parameters);
  if (accessors.length > 0) return accessors.map(header).join('\n');
  // The source of a generic type names its parameters, which the checker replaces by their arguments.
  const written = nodes[0]?.parent?.typeParameters ? undefined : nodes[0]?.type?.getText();
  const type = written ?? checker.typeToString(checker.getTypeOfSymbol(symbol), undefined, TYPE_FORMAT);
  return `${symbol.name}${symbol.flags & SymbolFlags.Optional ? '?' : ''}: ${type}`;
}

/** The source of a function without its body. @param {any} node */
function header(node) {
  const text = node.getText().slice(0, node.body ? node.body.getStart() - node.getStart() : undefined);
  const indent = node.parent?.kind === SyntaxKind.SourceFile ? /(?!)/ : /^ {2}/gm;
  return text
    .replace(/^((export|abstract|override) )+/, '')
    .replace(indent, '')
    .replace(/;?\s*$/, '');
}

/**
 * An object type with all its fields, also those that it inherits or derives; a long union with a line for each member.
 *
 * @param {Checker} checker @param {string} name @param {TsSymbol} symbol @param {any} node
 */
function describeType(checker, name, symbol, node) {
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const isObject = type.flags & (TypeFlags.Object | TypeFlags.Intersection) && !checker.isArrayLikeType(type);
  const fields = isObject ? checker.getPropertiesOfType(type).filter((field) => isPublic(field)) : [];
  const parameters = node.typeParameters ? `<${node.typeParameters.map((one) => one.getText()).join(', ')}>` : '';
  if (fields.length > 0) {
    const lines = fields.flatMap((field) => {
      const about = commentOf(field).replace(/\s*\n\s*/g, ' ');
      return [...(about ? [`/** ${about} */`] : []), `${signatures(checker, field)};`];
    });
    return `interface ${name}${parameters} {\n  ${lines.join('\n  ')}\n}`;
  }
  const isComputed = [SyntaxKind.IndexedAccessType, SyntaxKind.TypeOperator].includes(node.type?.kind);
  const members =
    isComputed && type.flags & TypeFlags.Union
      ? type.getTypes().map((member) => checker.typeToString(member, undefined, TYPE_FORMAT))
      : (node.type?.kind === SyntaxKind.UnionType ? node.type.types : [node.type ?? node]).map((one) => one.getText());
  const line = members.join(' | ');
  return `type ${name}${parameters} =${members.length > 1 && line.length > 80 ? `\n  | ${members.join('\n  | ')}` : ` ${line}`};`;
}

/** @param {string} title @param {string} code @param {string} about */
const section = (title, code, about) => `### \`${title}\`\n\n~~~~ts\n${code}\n~~~~\n\n${about}`;
