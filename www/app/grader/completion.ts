// Completion for `ctx`, the node's own members and the messages.

import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  snippetCompletion,
} from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { Language } from '../../src/i18n/index.js';
import { CONTEXT, FIELDS, MESSAGES, type Member, parametersOf } from './api.js';

const TYPES = Object.keys(MESSAGES);
const TIMERS = ['election', 'heartbeat'];
/** The values of a string, by the code before its opening quote. */
const STRING_VALUES: [before: RegExp, values: string[]][] = [
  [/\btype\s*(:|[!=]==?)\s*$/, TYPES],
  [/\brole\s*[!=]?==?\s*$/, ['follower', 'candidate', 'leader']],
  [/(Timer\(|\bname\s*[!=]==?)\s*$/, TIMERS],
  [/\bcase\s+$/, [...TYPES, ...TIMERS]],
];
/** The usual names of a variable that holds a message. */
const MESSAGE_NAME = /^(m|msg|message|req|request|args|res|response|reply)$/;

const members = (table: Record<string, Member>, language: Language): Completion[] =>
  Object.entries(table).map(([label, member]) => ({ label, detail: parametersOf(member), info: member[language] }));

function messageFields(): Completion[] {
  const ofOneType = Object.entries(MESSAGES).flatMap(([type, { fields }]) =>
    fields.map((label) => ({ label, detail: type })),
  );
  return [{ label: 'type', boost: 1 }, { label: 'term', boost: 1 }, ...ofOneType];
}

const messageLiterals = (): Completion[] =>
  Object.entries(MESSAGES).map(([type, { fields }]) => {
    const rest = fields.map((field) => `, ${field}: #{${field}}`).join('');
    return snippetCompletion(`{ type: '${type}', term: this.currentTerm${rest} }`, { label: type, detail: '{ … }' });
  });

/** The required fields, and the fields and methods that the source has. */
function ownMembers({ state, pos }: CompletionContext, language: Language): Completion[] {
  const source = state.doc.toString();
  const names = new Set([...source.matchAll(/\bthis\.(\w+)\s*=(?!=)/g)].map(([, name = '']) => name));
  syntaxTree(state).iterate({
    enter({ name, from, to, node }) {
      const isMember = name === 'PropertyDefinition' && node.parent?.parent?.name === 'ClassBody';
      if (isMember && to !== pos) names.add(source.slice(from, to));
    },
  });
  const others = [...names].filter((name) => !Object.hasOwn(FIELDS, name) && name !== 'constructor');
  return [...members(FIELDS, language), ...others.map((label) => ({ label }))];
}

function optionsAfter(before: string, context: CompletionContext, language: Language): Completion[] {
  if (/['"]$/.test(before)) {
    const values = STRING_VALUES.find(([pattern]) => pattern.test(before.slice(0, -1)))?.[1] ?? [];
    return values.map((label) => ({ label }));
  }
  const owner = /(\w+)\??\.$/.exec(before)?.[1] ?? '';
  if (owner === 'ctx') return members(CONTEXT, language);
  if (owner === 'this') return ownMembers(context, language);
  if (MESSAGE_NAME.test(owner)) return messageFields();
  return /\bsend\([^,]+,\s*$/.test(before) ? messageLiterals() : [];
}

export function completeRaft(context: CompletionContext, language: Language): CompletionResult | null {
  const { state, pos } = context;
  if (syntaxTree(state).resolveInner(pos, -1).name.endsWith('Comment')) return null;
  const from = context.matchBefore(/\w*/)?.from ?? pos;
  const before = state.sliceDoc(Math.max(state.doc.lineAt(pos).from, from - 200), from);
  // After a space, a list that nobody asked for would take the next Enter.
  if (from === pos && !context.explicit && !/[.'"]$/.test(before)) return null;
  const options = optionsAfter(before, context, language);
  return options.length > 0 ? { from, options, validFor: /^\w*$/ } : null;
}
