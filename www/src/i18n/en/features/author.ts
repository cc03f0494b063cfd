import type { Condition } from '../../../analysis/index.js';
import type { RunFailure, Wrong } from '../../../scenario/scenario-problem.js';
import { decimal } from '../../numbers.js';

const n = (value: number): string => decimal(value);
const ms = (value: number): string => `${decimal(value, 1)} ms`;
const plural = (count: number, one: string): string => `${n(count)} ${one}${count === 1 ? '' : 's'}`;
const kinds: Record<string, string> = {
  integer: 'a whole number',
  number: 'a number',
  string: 'a string',
  object: 'an object { … }',
  array: 'an array [ … ]',
  boolean: 'true or false',
};
const kind = (name: string): string => kinds[name] ?? name;

/** Strings of the author panel, loaded with it. */
export const author = {
  intro: 'Turn a run into a scenario for an article or a lecture.',
  how: [
    [
      'Record.',
      'Crash servers, partition the network and write values in the Sandbox. Each action becomes a step. If you go back and act differently, the steps follow.',
    ],
    ['Add captions.', 'Pause at any moment and explain it, in English and Chinese.'],
    ['Export.', 'Save a JSON file, copy a link, or embed it in your page. Readers get a live simulation.'],
  ] as [string, string][],
  record: 'Record',
  recordHint: 'Record in the Sandbox. Earlier actions in this run are included.',
  recordAgain: 'Record again',
  recordAgainHint: 'Start a new scenario from the current run. Undo restores this draft.',
  stop: 'Stop',
  stopHint: 'Stop recording and edit the scenario',
  use: 'Use the current run',
  useHint: 'Create a scenario from your actions so far',
  openJson: 'Open JSON…',
  recording: 'Recording',
  recorded: (steps: number): string => plural(steps, 'step'),
  caption: (timeMs: number): string => `Caption at ${ms(timeMs)}`,
  captionHint: 'Add a caption at the current moment',
  undo: 'Undo',
  about: 'Description',
  title: 'Title',
  titleZh: '标题',
  question: 'Question it answers',
  questionZh: '要回答的问题',
  firstTitle: { en: 'My experiment', zh: '我的实验' },
  steps: 'Steps',
  noSteps: 'No steps yet. Act on the cluster in the Sandbox, or add a caption.',
  ofScript: (lines: number): string => `The scenario's existing script (${plural(lines, 'step')}) is kept.`,
  tooLong: (most: number): string =>
    `This run has more actions than a script can hold (${n(most)}). Share it as a recording instead.`,
  earlier: (count: number): string => `${plural(count, 'earlier step')}`,
  ends: 'End of the scenario',
  waits: (what: string): string => `wait until ${what}`,
  claims: (what: string): string => `assert: ${what}`,
  claimsOff: (what: string): string => `assert with the rule off: ${what}`,
  meanwhile: (what: string): string => `assert while waiting: ${what}`,
  after: (timeMs: number): string => `after ${ms(timeMs)}`,
  at: (timeMs: number): string => ms(timeMs),
  /** `null`: the condition is shown as JSON. */
  condition: (condition: Condition): string | null => inWords(condition),
  addCaption: 'Caption',
  addCaptionTo: (step: number): string => `Add a caption to step ${step}`,
  captionOf: (step: number): string => `Caption of step ${step}, in English`,
  captionOfZh: (step: number): string => `Caption of step ${step}, in Chinese`,
  captionField: 'What should the reader notice?',
  captionFieldZh: '读者应当注意什么？',
  moveUp: (step: number): string => `Swap step ${step} with the previous step`,
  moveDown: (step: number): string => `Swap step ${step} with the next step`,
  remove: (step: number): string => `Remove step ${step}`,
  claim: 'Assertion',
  claimTitle: (timeMs: number): string => `Condition that must hold at ${ms(timeMs)} in every replay`,
  claimNone: 'Pause the run to add an assertion.',
  addClaim: 'Add assertion',
  preview: 'Preview',
  previewHint: 'Play the scenario in the Sandbox. Your own run is kept.',
  rehearsing: 'Checking the scenario…',
  runs: (timeMs: number, claims: { held: number; all: number }): string =>
    `Runs for ${ms(timeMs)}.${claims.all === 0 ? '' : ` Assertions passed: ${claims.held} of ${n(claims.all)}.`}`,
  endless: 'The script is too long to check to its end.',
  goesWrong: 'The run does not match the script:',
  problem: ({ failure }: RunFailure): string => failure.message,
  diverges: (ms: number): string =>
    `From ${ms} ms on, the replay differs from your run: a script cannot keep the order of events that are microseconds apart.`,
  shareExact: 'Share the exact recording, without captions',
  refused: 'The scenario cannot run:',
  give: 'Export',
  save: 'Save JSON',
  copyLink: 'Copy link',
  linkLength: (length: number): string => `The link has ${n(length)} characters.`,
  linkLong: (length: number, limit: number): string =>
    `The link has ${n(length)} characters. Some apps truncate links after ${n(limit)}, so the file is safer.`,
  linkTooLong: (length: number, max: number): string =>
    `The link would have ${n(length)} characters, and the limit is ${n(max)}. Save the file instead.`,
  embed: 'Embed in a page',
  embedIn: 'Scenario',
  embedInLink: 'Inline',
  embedInFile: 'Separate file',
  embedFileHint: (name: string): string => `Save the JSON as ${name} next to your page.`,
  embedAs: 'Controls',
  embedFull: 'Full',
  embedMini: 'Compact',
  embedField: 'HTML to embed this scenario',
  copyEmbed: 'Copy HTML',
  edit: 'Edit JSON',
  editHide: 'Close editor',
  editor: 'Scenario JSON',
  editHint: 'F8 goes to the next error.',
  loadingEditor: 'Loading the editor…',
  fine: 'No errors.',
  mistakes: (count: number): string => `${plural(count, 'error')}. The steps show the last valid version.`,
  mistakesLabel: 'Errors',
  place: (line: number, path: string): string =>
    [line === 0 ? '' : `line ${line}`, path].filter((part) => part !== '').join(' · '),
  wrong: (wrong: Wrong): string => wrongInWords(wrong),
  saysRecording: 'Recording. Each action becomes a step.',
  saysStopped: (steps: number): string => `Created a scenario with ${plural(steps, 'step')}.`,
  saysMistakes: (count: number): string => (count === 0 ? 'No errors.' : `${plural(count, 'error')} in the JSON.`),
  captionAdded: (timeMs: number): string => `Caption added at ${ms(timeMs)}.`,
  claimAdded: 'Assertion added.',
  removed: (step: number): string => `Removed step ${step}. Undo restores it.`,
  moved: (from: number, to: number): string => `Moved step ${from} to position ${to}.`,
  undone: 'Undone.',
  nothingToUndo: 'Nothing to undo.',
  /** CodeMirror's own strings. */
  phrases: {
    Diagnostics: 'Errors',
    'No diagnostics': 'No errors',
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
      return `${server === undefined ? 'a server' : `S${server}`} is leader${term === undefined ? '' : ` in term ${term}`}`;
    }
    case 'committed': {
      const { server, index, term } = condition;
      return `entry ${index}${term === undefined ? '' : ` of term ${term}`} is committed${server === undefined ? '' : ` on S${server}`}`;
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
      return condition.invariant === undefined ? 'a safety property is violated' : `${condition.invariant} is violated`;
    case 'roles': {
      const { role, atLeast, atMost } = condition;
      if (atLeast === undefined || atMost !== undefined) return null;
      return `at least ${atLeast} servers are ${role}`;
    }
    case 'not': {
      if (condition.condition.type === 'violation' && condition.condition.invariant === undefined) {
        return 'no safety property is violated';
      }
      if (condition.condition.type === 'leader' && condition.condition.server === undefined)
        return 'there is no leader';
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

function wrongInWords(wrong: Wrong): string {
  switch (wrong.kind) {
    case 'json':
      return 'invalid JSON syntax';
    case 'tooLarge':
      return `the text has ${n(Math.ceil(wrong.bytes / 1e6))} MB, and the limit is ${n(Math.floor(wrong.max / 1e6))} MB`;
    case 'unknown':
      return `unknown field ${JSON.stringify(wrong.field)}`;
    case 'missing':
      return `missing field ${JSON.stringify(wrong.field)}`;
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
      return 'does not match any allowed form';
    case 'engine':
      return wrong.failure.message;
  }
}
