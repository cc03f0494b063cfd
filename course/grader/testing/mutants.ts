// Mechanical mutation of a node's source (docs/contributing/mutants.md).

import { type AnyNode, parse } from 'acorn';
import { fullAncestor } from 'acorn-walk';

export interface Mutant {
  /** The method and the change. It has no line number, so it survives edits elsewhere. */
  name: string;
  source: string;
}

const OTHER_OPERATORS: Record<string, string[]> = {
  '===': ['!=='],
  '!==': ['==='],
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
  '+=': ['-='],
  '&&': ['||'],
  '||': ['&&'],
};

/** What `node` can be replaced with. */
function replacementsOf(node: AnyNode, parent: AnyNode | undefined, text: (node: AnyNode) => string): string[] {
  const replacements =
    parent?.type !== 'ForStatement' && parent && 'test' in parent && parent.test === node ? ['true', 'false'] : [];
  if ('operator' in node && 'left' in node) {
    const left = text(node.left);
    const right = text(node.right);
    const between = text(node).slice(node.left.end - node.start, node.right.start - node.start);
    const before = text(node).slice(0, node.left.start - node.start);
    const after = text(node).slice(node.right.end - node.start);
    for (const operator of OTHER_OPERATORS[node.operator] ?? []) {
      replacements.push(before + left + between.replace(node.operator, operator) + right + after);
    }
    if (node.type === 'LogicalExpression') replacements.push(left, right);
  }
  if (node.type === 'ExpressionStatement' || node.type === 'ContinueStatement') replacements.push(';');
  if (node.type === 'ReturnStatement' && !node.argument) replacements.push(';');
  if (node.type === 'UnaryExpression') replacements.push(text(node.argument));
  if (node.type === 'Literal' && typeof node.value === 'boolean') replacements.push(String(!node.value));
  if (node.type === 'Literal' && typeof node.value === 'number') {
    replacements.push(String(node.value + 1), String(node.value - 1));
  }
  if (node.type === 'CallExpression' && /^Math\.m(in|ax)$/.test(text(node.callee))) {
    replacements.push(...node.arguments.map(text));
  }
  return replacements;
}

/** Every source that differs from `source` by one small change inside a method. */
export function mutantsOf(source: string): Mutant[] {
  const text = (node: AnyNode): string => source.slice(node.start, node.end);
  const mutants: Mutant[] = [];
  const seen = new Map<string, number>();
  fullAncestor(parse(source, { ecmaVersion: 'latest', sourceType: 'module' }), (node, _, ancestors) => {
    const method = ancestors.find((ancestor) => ancestor.type === 'MethodDefinition');
    if (!method) return;
    const parent = ancestors.at(-2);
    for (const replacement of replacementsOf(node, parent, text)) {
      // A literal alone does not say where it is.
      const shown = node.type === 'Literal' && parent ? parent : node;
      const changed = source.slice(shown.start, node.start) + replacement + source.slice(node.end, shown.end);
      const name = `${text(method.key)}: ${text(shown)} → ${changed}`.replace(/\s+/g, ' ');
      const count = (seen.get(name) ?? 0) + 1;
      seen.set(name, count);
      const code = node.type.endsWith('Statement') ? replacement : `(${replacement})`;
      mutants.push({
        name: count > 1 ? `${name} (${count})` : name,
        source: source.slice(0, node.start) + code + source.slice(node.end),
      });
    }
  });
  return mutants;
}
