// The words of the text form that can follow the start of a line.

import { MESSAGE_KINDS, RULE_NAMES } from '../../../src/catalog/names.js';
import { ALLOW_WORDS } from '../../../src/model/allow.js';
import { VIEWS } from '../../../src/model/figure.js';
import { DETAILS, DRAWING_NAMES } from '../../../src/model/highlight.js';
import { BUTTON_COMMANDS } from '../../../src/text-form/buttons.js';
import { commandExamples } from '../../../src/text-form/commands.js';
import { quotedIfNeeded } from '../../../src/text-form/line.js';
import { parse } from '../../../src/text-form/parse.js';

export interface Suggestions {
  /** The start of a word that they replace. */
  typed: string;
  options: { label: string; detail?: string }[];
}

const RULES = RULE_NAMES.map((name) => name.replace(/[A-Z]/g, '-$&').toLowerCase());
const MESSAGES = [...MESSAGE_KINDS, 'heartbeat', 'vote', 'reply'];
/** Stands for the servers of the text. */
const SERVER = '*';

/** By what precedes the word. The first match counts. */
const WORDS: [before: RegExp, words: readonly string[]][] = [
  [/^show /, VIEWS],
  [/^allow /, ALLOW_WORDS],
  [/^(rule|compare) $/, RULES],
  [/^rule \S+ $/, ['on', 'off']],
  [/^theme $/, ['light', 'dark', 'auto']],
  [/^lang $/, ['en', 'zh']],
  [/^controls $/, ['none', 'mini']],
  [/^loading $/, ['eager', 'lazy']],
  [/^highlight /, [SERVER, ...DETAILS, ...DRAWING_NAMES, ...MESSAGE_KINDS]],
  [/^(write|append|read|drop|hold|deliver|wait) .*\b(to|from|on|until) $/, [SERVER]],
  [/^wait $/, ['for', 'until']],
  [/^wait for $/, ['leader', 'candidate', 'timeout', 'term', 'replication', 'commit', 'apply', ...MESSAGES]],
  [/^wait until \S+ $/, ['is', 'votes', 'commits', 'applies', 'times out', 'steps down', 'has the entry']],
  [/^wait until \S+ is $/, ['leader', 'follower', 'candidate', 'pre-candidate']],
  [/^(drop|hold|deliver) $/, MESSAGES],
  [/^(drop|hold|deliver) /, ['from', 'to', 'nowait']],
  [/^write .*= ?\S.*(?<! as) $/, ['to', 'as', 'nowait']],
  [/^read \S.*(?<! as) $/, ['from', 'as', 'local', 'nowait']],
  [/^add \S+ $/, ['as learner', 'nowait']],
  [/^(elect|timeout|split-vote|transfer|partition|isolate|cut|heal) /, [SERVER, 'nowait']],
  [/^(crash|restart|pause|resume|snapshot|remove|promote|demote|change) /, [SERVER, 'nowait']],
];

/** `whole` ends at the cursor. A complete word gets no suggestions, so that Enter starts a new line. */
export function suggest(whole: string, text: string): Suggestions {
  // In a button, each command is completed as a line of its own.
  const [, command] = /^\s*button\s*(?:"[^"]*"|“[^”]*”)\s*[:：](?:.*[;；])?(.*)$/i.exec(whole) ?? [];
  const line = command ?? whole;
  const typed = line.split(/\s/).at(-1) ?? '';
  const before = line
    .slice(0, line.length - typed.length)
    .trimStart()
    .replace(/\s+/g, ' ')
    .toLowerCase();
  const words = / (#\D|\/\/)/.test(before) ? [] : (WORDS.find(([pattern]) => pattern.test(before))?.[1] ?? []);
  const all =
    before === ''
      ? commandExamples()
          .filter((one) => command === undefined || BUTTON_COMMANDS.includes(one.replace(/ .*/, '')))
          .map((one) => ({ label: one.replace(/ .*/, ''), detail: one.replace(/^\S+ ?/, '') }))
      : words.flatMap((word) => (word === SERVER ? [...serversIn(text), 'leader'] : word)).map((label) => ({ label }));
  const options = all.filter(({ label }) => label.toLowerCase().startsWith(typed.toLowerCase()));
  return { typed, options: options.some(({ label }) => label.length === typed.length) ? [] : options };
}

function serversIn(text: string): string[] {
  try {
    const { names, servers = 5 } = parse(/^[ \t]*servers\b.*/im.exec(text)?.[0] ?? '').settings;
    return names?.map(quotedIfNeeded) ?? Array.from({ length: servers }, (_, at) => `S${at + 1}`);
  } catch {
    // The page reports the mistake in that line.
    return [];
  }
}
