import type { Fact } from '../model/index.js';
import type { Finding } from '../panels/why/stalls.js';
import { en } from './en.js';
import { branches } from './en-branches.js';
import { breakpoints } from './en-breakpoints.js';
import { diagram } from './en-diagram.js';
import { englishFact } from './en-facts.js';
import { findingInEnglish } from './en-findings.js';
import { givenLogs } from './en-given-logs.js';
import { history } from './en-history.js';
import { chaos, explorer, lab } from './en-lab.js';
import { metrics } from './en-metrics.js';
import { share } from './en-share.js';

/** The words of what is opened by hand: panels, sheets and files. They come with the first of it. */
export const panelWords = {
  givenLogs,
  // ------------------------------------------------------------ messages and events
  messagesLabel: 'Messages in flight',
  noMessages: 'No message is in flight.',
  eventsLabel: 'Events, newest first',
  noEvents: 'Nothing has happened yet.',
  showDetails: 'show every detail',
  whyTitle: 'Why did this happen?',
  debugThis: 'Debug this',
  debugLoading: 'Loading the debug engine…',
  debugDone: (step: number) =>
    `Step ${step} was repeated in the debug engine. Open the browser's developer tools first to pause in it.`,
  whyHint: 'First cause first. Select a line to go to that moment.',

  // ------------------------------------------------------------ why
  whyHow: 'Select a server, a link, a message or an event and press “Why?” to follow it back to where it began.',
  earlierCauses: (count: number): string => `${count} earlier ${count === 1 ? 'cause' : 'causes'}`,
  youAreHere: 'you are here',
  sinceStart: (id: number): string => `S${id} has been a follower since the start: nothing has happened to it yet.`,
  overLink: {
    title: (a: number, b: number): string => `The last messages between S${a} and S${b}`,
    untouched: (a: number, b: number): string =>
      `Nothing has been done to the link between S${a} and S${b}: it is as it was at the start.`,
    silent: 'No message has gone over it lately.',
  },
  nothingStuck: 'Nothing is stuck.',
  stopsAll: 'This stops everything: ',
  sinceStep: (step: number): string => `since step ${step}`,
  finding: (found: Finding): string => findingInEnglish(found),

  deeds: {
    what: 'What happens',
    number: 'How much',
    go: 'Let it happen',
    nothing: 'Select a server or a link.',
  },

  // ------------------------------------------------------------ violations
  violationLabel: 'A safety property is broken',
  violated: (name: string): string => `${name} is violated`,
  /** One of the two that contradict each other. */
  fact: (fact: Fact): string => englishFact(fact),
  goThere: (timeMs: number): string => `Go to ${en.ms(timeMs)}`,
  alsoViolated: 'Broken too:',

  // ------------------------------------------------------------ rules
  rulesIntro: 'Every safeguard of Raft can be switched off. An independent checker then shows what breaks.',

  // ------------------------------------------------------------ keyboard
  keysTitle: 'Keyboard',
  keysHint: 'Shortcuts work while the focus is inside the playground, or, on a page of its own, nowhere else.',
  keys: [
    ['Space K', 'play, pause'],
    ['← →', 'step back, step'],
    ['Shift ← →', 'ten steps; forwards, up to a breakpoint'],
    ['Home End', 'to the start; to the end, or up to a breakpoint'],
    [', .', 'to the mark before, to the next: elections, faults, violations'],
    ['N', 'run to the next breakpoint'],
    ['1–9', 'select a server'],
    ['↑ ↓', 'in the ring: next server, message or link'],
    ['C', 'crash or restart the selected server'],
    ['T', 'let its election timer run out'],
    ['P', 'partition: pick a side, Enter cuts'],
    ['M', 'mark the focused or selected server for one side of a partition'],
    ['L', 'the link of the selected server: cut, one way, slow, lossy'],
    ['Q', 'show or hide the quorums of the last election and commit'],
    ['H', 'heal all links'],
    ['+ − 0', 'among the operations of clients: closer, further, the whole run'],
    ['W', 'send what the form of the client says'],
    ['Y', 'why is it so, and why is nothing happening'],
    ['R A', 'write a scenario: record or stop, caption at this moment'],
    ['Ctrl+Z Ctrl+Shift+Z', 'undo what you did to the run, redo it'],
    ['F', 'fork: open a new branch here'],
    ['← → ↑ ↓', 'in the diagram: along the lane, to the cause, along the message'],
    ['+ − 0 [ ]', 'in the diagram: zoom, whole run, begin and end of the range'],
    ['O Enter', 'in the diagram: open a fold, go to the moment'],
    ['F2 Delete', 'among the branches: rename, delete; Ctrl+Z takes it back'],
    ['← → ↑ ↓ Page Home End', 'among the logs: from entry to entry, by windows, to the first and the last'],
    ['?', 'this sheet'],
  ] as [string, string][],

  diagram,
  history,
  metrics,
  lab,
  chaos,
  explorer,
  branches,
  breakpoints,
  share,
};
