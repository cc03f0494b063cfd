// Turns the learner's module into the body of a function. Every edit stays on its line, so that line numbers hold.

import { type AnyNode, type ClassBody, type Identifier, type Literal, type Program, parse, type Token } from 'acorn';
import { full } from 'acorn-walk';
import { SourceError, type SourceErrorCode } from './errors.js';

export interface Rewritten {
  /** Statements that end by returning the default export. They call `$loop(line)`, and either `$pause()` or `$call(line)` and `$$arrow(line)`. */
  body: string;
  /** The identifiers that the source reads. */
  names: Set<string>;
  exportLine: number;
  /** The line at which each handler begins. */
  handlerLines: Map<string, number>;
}

const HANDLERS = new Set(['constructor', 'onMessage', 'onTimer', 'onPropose', 'onCompact']);

export function rewrite(file: string, debuggable: boolean): Rewritten {
  const source = file.replace(/^\uFEFF/, '').replace(/^#!/, '//');
  const { tree, defaults } = parseModule(source);
  const edits: { start: number; end: number; text: string }[] = [];
  const replace = (start: number, end: number, text: string) => edits.push({ start, end, text });
  const insert = (at: number, text: string) => replace(at, at, text);
  const names = new Set<string>();
  const handlerLines = new Map<string, number>();

  // The walk visits children first, so inner closing brackets are inserted before outer ones.
  full(tree, (node) => {
    switch (node.type) {
      case 'Identifier':
        names.add(node.name);
        break;
      case 'ImportDeclaration':
      case 'ImportExpression':
      case 'ExportAllDeclaration':
        throw errorAt(node, 'import');
      case 'MetaProperty':
        if (node.meta.name === 'import') throw errorAt(node, 'import');
        break;
      case 'DebuggerStatement':
        if (!debuggable) replace(node.start, node.start + 'debugger'.length, node.end - node.start > 8 ? '0' : ';');
        break;
      case 'ForStatement':
      case 'ForInStatement':
      case 'ForOfStatement':
      case 'WhileStatement':
      case 'DoWhileStatement':
        if (node.body.type === 'BlockStatement') insert(node.body.start + 1, ` $loop(${lineOf(node)});`);
        else {
          insert(node.body.start, `{ $loop(${lineOf(node)}); `);
          insert(node.body.end, ' }');
        }
        break;
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        if (node.async) throw errorAt(node, 'async', 'async');
        // The learner reads the debuggable copy, so it has as few insertions as possible.
        if (debuggable) break;
        if (node.body.type === 'BlockStatement') insert(node.body.start + 1, `$call(${lineOf(node)});`);
        // Only a prefix: a closing bracket could join the next line to a statement that has no semicolon.
        else insert(node.body.start, `$$arrow(${lineOf(node)})?0:`);
        break;
      case 'ClassBody':
        for (const [name, line] of handlersOf(node)) handlerLines.set(name, line);
        break;
      case 'MethodDefinition':
      case 'PropertyDefinition':
        if (debuggable && node.key.type === 'Identifier' && HANDLERS.has(node.key.name)) {
          const body = node.value && 'params' in node.value ? node.value.body : null;
          if (body?.type === 'BlockStatement') insert(body.start + 1, ' if ($pause()) debugger;');
        }
        break;
    }
  });
  // Without async functions, these can only be at the top level.
  full(tree, (node) => {
    if (node.type === 'AwaitExpression' || ('await' in node && node.await)) throw errorAt(node, 'async', 'await');
  });

  let exported: { name: string; line: number } | null = null;
  for (const node of tree.body) {
    if (node.type !== 'ExportDefaultDeclaration' && node.type !== 'ExportNamedDeclaration') continue;
    if (node.type === 'ExportNamedDeclaration' && !node.declaration) {
      if (node.source) throw errorAt(node, 'import');
      const local = node.specifiers.find((specifier) => nameOf(specifier.exported) === 'default')?.local;
      if (local) exported = { name: nameOf(local), line: lineOf(node) };
      replace(node.start, node.end, `;${source.slice(node.start, node.end).replace(/./g, '')}`);
      continue;
    }
    replace(node.start, node.start + 'export'.length, '/* export */');
    if (node.type === 'ExportNamedDeclaration') continue;
    const { declaration } = node;
    const id =
      declaration.type === 'ClassDeclaration' || declaration.type === 'FunctionDeclaration' ? declaration.id : null;
    const keyword = defaults.find((start) => start > node.start) as number;
    replace(keyword, keyword + 'default'.length, id ? '/* default */' : 'const $default =');
    if (!id) insert(node.end, ';');
    exported = { name: id?.name ?? '$default', line: lineOf(node) };
  }
  if (!exported) throw new SourceError('noDefaultExport');

  let body = '';
  let copied = 0;
  for (const { start, end, text } of edits.sort((a, b) => a.start - b.start || a.end - b.end)) {
    body += source.slice(copied, start) + text;
    copied = end;
  }
  return {
    body: `${body}${source.slice(copied)}\nreturn ${exported.name};`,
    names,
    exportLine: exported.line,
    handlerLines,
  };
}

/** `defaults` are the offsets of the keyword `default`, which the tree does not have. */
function parseModule(source: string): { tree: Program; defaults: number[] } {
  const defaults: number[] = [];
  const onToken = (token: Token) => token.type.keyword === 'default' && defaults.push(token.start);
  try {
    return { tree: parse(source, { ecmaVersion: 'latest', sourceType: 'module', locations: true, onToken }), defaults };
  } catch (error) {
    const { message, loc } = error as SyntaxError & { loc?: { line: number; column: number } };
    const detail = message.replace(/ \(\d+:\d+\)$/, '');
    throw new SourceError('syntax', detail, loc?.line ?? null, loc ? loc.column + 1 : null);
  }
}

/** The handlers of a class, with their lines. A class with only a constructor is a helper, not the node. */
function handlersOf({ body }: ClassBody): [string, number][] {
  const handlers = body.flatMap((member): [string, number][] =>
    'key' in member && member.key.type === 'Identifier' && HANDLERS.has(member.key.name)
      ? [[member.key.name, lineOf(member)]]
      : [],
  );
  return handlers.some(([name]) => name !== 'constructor') ? handlers : [];
}

const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value));

const lineOf = (node: AnyNode): number => node.loc?.start.line ?? 1;

function errorAt(node: AnyNode, code: SourceErrorCode, detail = ''): SourceError {
  return new SourceError(code, detail, lineOf(node), (node.loc?.start.column ?? 0) + 1);
}
