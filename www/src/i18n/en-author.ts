import type { Condition } from '../model/index.js';
import type { RunFailure, Wrong } from '../model/scenario-problem.js';
import { decimal } from './numbers.js';

const n = (value: number): string => decimal(value);
const ms = (value: number): string => `${decimal(value, 1)} ms`;
const plural = (count: number, one: string): string => `${n(count)} ${one}${count === 1 ? '' : 's'}`;
const kinds: Record<string, string> = {
  integer: 'a whole number',
  number: 'a number',
  string: 'a text',
  object: 'an object { … }',
  array: 'a list [ … ]',
  boolean: 'true or false',
};
const kind = (name: string): string => kinds[name] ?? name;

/** The words of the panel in which a run becomes a scenario; they come with it. */
export const author = {
  intro: 'Make a scenario of a run, for your article or your lecture.',
  how: [
    [
      'Record.',
      'Play, crash, cut, write: whatever you do becomes a step. Go back and do it differently, and the step follows.',
    ],
    ['Say what to notice.', 'Stop at a moment and add a caption, in English and 中文.'],
    ['Give it away.', 'As a JSON file, a link, or HTML for your page. Whoever opens it runs it for real.'],
  ] as [string, string][],
  record: 'Record',
  recordHint: 'From the start of this run: what you have done so far belongs to it',
  recordAnew: 'Record anew',
  recordAnewHint: 'Make a new scenario of the run that is shown; Undo brings this one back',
  stop: 'Stop',
  stopHint: 'Make a scenario of what was recorded',
  use: 'Use this run as it is',
  useHint: 'Make a scenario of everything done so far',
  openJson: 'Open JSON …',
  recording: 'Recording',
  recorded: (steps: number): string => `${plural(steps, 'step')} so far`,
  caption: (timeMs: number): string => `Caption at ${ms(timeMs)}`,
  captionHint: 'Say what the reader should notice at the moment that is shown',
  undo: 'Undo',
  about: 'What it is about',
  title: 'Title',
  titleZh: '标题',
  question: 'The question that it answers',
  questionZh: '它回答的问题',
  firstTitle: { en: 'My experiment', zh: '我的实验' },
  steps: 'Steps',
  noSteps: 'Nothing was done by hand so far. Act on the cluster, or add a caption at a moment of the run.',
  ofScript: (lines: number): string => `The script of this experiment has ${plural(lines, 'line')}; they stay.`,
  tooLong: (most: number): string =>
    `More was done by hand in this run than a script holds (${plural(most, 'step')}). It can be shared as a recording.`,
  earlier: (count: number): string => `${plural(count, 'earlier step')}`,
  ends: 'It ends here.',
  waits: (what: string): string => `wait until ${what}`,
  claims: (what: string): string => `must be true: ${what}`,
  claimsOff: (what: string): string => `without the rule, must be true: ${what}`,
  meanwhile: (what: string): string => `must be true all the while: ${what}`,
  after: (timeMs: number): string => `after ${ms(timeMs)}`,
  at: (timeMs: number): string => ms(timeMs),
  /** `null`: shown as it is written. */
  condition: (condition: Condition): string | null => inWords(condition),
  addCaption: 'Caption',
  addCaptionTo: (step: number): string => `Add a caption to step ${step}`,
  captionOf: (step: number): string => `Caption of step ${step}, in English`,
  captionOfZh: (step: number): string => `Caption of step ${step}, in Chinese`,
  captionField: 'What should the reader notice?',
  captionFieldZh: '读者应当注意什么？',
  moveUp: (step: number): string => `Do step ${step} earlier, in place of the one before`,
  moveDown: (step: number): string => `Do step ${step} later, in place of the next one`,
  remove: (step: number): string => `Remove step ${step}`,
  claim: 'Claim',
  claimTitle: (timeMs: number): string => `What is true at ${ms(timeMs)}, and must be whenever it is run`,
  claimNone: 'Nothing that could be claimed is true here.',
  addClaim: 'Add the claim',
  preview: 'Preview',
  previewHint: 'Run the scenario from its start; your own run is kept',
  rehearsing: 'Running it …',
  runs: (timeMs: number, claims: { held: number; all: number }): string =>
    `It runs for ${ms(timeMs)}${claims.all === 0 ? '' : `; claims that hold: ${claims.held} of ${n(claims.all)}`}.`,
  endless: 'Its script is very long: whether all of it comes true was not tried.',
  goesWrong: 'It does not go as it says:',
  trouble: ({ text }: RunFailure): string => text,
  otherwise:
    'Run again, it ends otherwise than what you saw: things happened within the same microsecond. Look at the preview.',
  refused: 'It cannot be run yet:',
  give: 'Give it away',
  save: 'Save JSON',
  copyLink: 'Copy link',
  linkLength: (length: number): string => `The link has ${n(length)} characters.`,
  linkLong: (length: number, limit: number): string =>
    `The link has ${n(length)} characters; beyond ${n(limit)} some programs cut links off. The file is safer.`,
  linkTooLong: (length: number, max: number): string =>
    `A link would have ${n(length)} characters and can have ${n(max)}: give the file away.`,
  embed: 'HTML for your page',
  embedIn: 'The scenario',
  embedInLink: 'in the HTML',
  embedInFile: 'in a file beside the page',
  embedFileHint: (name: string): string => `Save the JSON as ${name} in the folder of your page.`,
  embedAs: 'Controls',
  embedFull: 'all',
  embedMini: 'for a column of text',
  embedField: 'HTML to embed this scenario',
  copyEmbed: 'Copy HTML',
  edit: 'Edit the JSON',
  editHide: 'Close the editor',
  editor: 'The scenario as JSON',
  editHint: 'F8 goes to the next mistake.',
  loadingEditor: 'Loading the editor …',
  fine: 'No mistakes.',
  mistakes: (count: number): string =>
    `${plural(count, 'mistake')}. The steps above are those of the last text without any.`,
  mistakesLabel: 'Mistakes',
  place: (line: number, path: string): string =>
    [line === 0 ? '' : `line ${line}`, path].filter((part) => part !== '').join(' · '),
  wrong: (wrong: Wrong): string | null => wrongInWords(wrong),
  saysRecording: 'Recording. Whatever you do becomes a step.',
  saysStopped: (steps: number): string => `A scenario of ${plural(steps, 'step')}.`,
  saysMistakes: (count: number): string => (count === 0 ? 'No mistakes.' : `${plural(count, 'mistake')} in the JSON.`),
  captionAdded: (timeMs: number): string => `Caption at ${ms(timeMs)}.`,
  claimAdded: 'Claim added.',
  removed: (step: number): string => `Step ${step} is removed. Undo brings it back.`,
  moved: (from: number, to: number): string => `Step ${from} is now step ${to}. Undo brings it back.`,
  undone: 'Undone.',
  nothingToUndo: 'There is nothing to undo.',
  /** Of the editor itself. */
  phrases: {
    Diagnostics: 'Mistakes',
    'No diagnostics': 'No mistakes',
    close: 'close',
    'Selection deleted': 'Selection deleted',
    'Control character': 'Control character',
  } as Record<string, string>,
};

export type AuthorWords = typeof author;

function inWords(condition: Condition): string | null {
  switch (condition.type) {
    case 'leader': {
      const { server, term } = condition;
      return `${server === undefined ? 'somebody' : `S${server}`} leads${term === undefined ? '' : ` in term ${term}`}`;
    }
    case 'committed': {
      const { server, index, term } = condition;
      return `entry ${index}${term === undefined ? '' : ` of term ${term}`} is committed${server === undefined ? '' : ` at S${server}`}`;
    }
    case 'state': {
      const { server, key, value } = condition;
      return value === undefined ? `S${server} has no ${key}` : `S${server} has ${key} = ${value}`;
    }
    case 'status':
      return `S${condition.server} is ${condition.status}`;
    case 'role':
      return `S${condition.server} is ${condition.role}`;
    case 'term':
      return `S${condition.server} is in term ${condition.term}`;
    case 'converged':
      return 'all servers agree';
    case 'violation':
      return condition.invariant === undefined ? 'a safety property is broken' : `${condition.invariant} is broken`;
    case 'roles': {
      const { role, atLeast, atMost } = condition;
      if (atLeast === undefined || atMost !== undefined) return null;
      return `at least ${atLeast} servers are ${role}`;
    }
    case 'not': {
      if (condition.condition.type === 'violation' && condition.condition.invariant === undefined) {
        return 'no safety property is broken';
      }
      if (condition.condition.type === 'leader' && condition.condition.server === undefined) return 'nobody leads';
      const inner = inWords(condition.condition);
      return inner && `not: ${inner}`;
    }
    case 'all':
    case 'any': {
      const parts = condition.conditions.map(inWords);
      const joint = condition.type === 'all' ? ' and ' : ' or ';
      return parts.includes(null) ? null : parts.join(joint);
    }
    default:
      return null;
  }
}

function wrongInWords(wrong: Wrong): string | null {
  switch (wrong.kind) {
    case 'json':
      return 'this is not JSON: something is missing or too much here';
    case 'tooLarge':
      return `the text has ${n(Math.ceil(wrong.bytes / 1e6))} MB, and a scenario at most ${n(Math.floor(wrong.max / 1e6))}`;
    case 'unknown':
      return `there is no field ${JSON.stringify(wrong.field)} here`;
    case 'missing':
      return `the field ${JSON.stringify(wrong.field)} is missing`;
    case 'type':
      return `must be ${wrong.wanted
        .filter((one) => one !== 'null')
        .map(kind)
        .join(' or ')}, not ${kind(wrong.found)}`;
    case 'oneOf':
      return wrong.values.length === 1 ? `must be ${wrong.values[0]}` : `must be one of ${wrong.values.join(', ')}`;
    case 'least':
      return `must be at least ${wrong.limit}`;
    case 'most':
      return `must be at most ${wrong.limit}`;
    case 'items':
      return `must have ${plural(wrong.limit, 'item')}`;
    case 'shape':
      return 'has none of the shapes that it may have';
    case 'engine':
      return null;
  }
}
