import { RaftError } from '../engine/error.js';
import type { RaftConsole } from './console.js';

/** An example and a description of every member. */
const HELP: Record<keyof RaftConsole, [example: string, description: string]> = {
  play: ['raft.play()', 'Play from the current step.'],
  pause: ['raft.pause()', 'Stop playing. At a pause in Rust, end the call in progress after this step.'],
  seek: ['raft.seek(0)', 'Go to a recorded step. Going back before raft.manual(true) ends manual delivery.'],
  tick: ['raft.tick(100)', 'Advance all clocks by so many ms, 1 by default.'],
  tickServer: ['raft.tickServer(1, 300)', "Advance one server's clock, and fire its timers."],
  deliver: ['raft.deliver({ from: 1, to: 2 })', 'Deliver a message: a pattern, an id or a row of raft.messages().'],
  deliverAll: ['raft.deliverAll()', 'Deliver messages until none is left. Options: kind, from, to, limit.'],
  drop: ['raft.drop({ to: 3 })', 'Lose a message.'],
  manual: ['raft.manual(true)', 'No message between servers arrives by itself, until raft.manual(false).'],
  timeout: ['raft.timeout(1)', "Fire a server's election timer."],
  elect: ['raft.elect(2)', 'Make a server leader, by a transfer or an election.'],
  write: ["raft.write('x', '1')", 'Write as the client "console".'],
  read: ["raft.read('x')", 'Read as that client. raft.cluster.history() has the results.'],
  crash: ["raft.crash('leader')", "Crash a server. Every call takes 2, 'S2' or 'leader'."],
  restart: ['raft.restart(2)', 'Restart a crashed server from its disk.'],
  partition: ['raft.partition([[1], [2, 3]])', 'Cut the links between groups.'],
  heal: ['raft.heal()', 'Reconnect all links.'],
  snapshot: ['raft.snapshot(1)', 'Take a snapshot and compact the log.'],
  changeMembership: ['raft.changeMembership({ remove: 3 })', 'Also: addLearner, addVoter, demote, voters.'],
  debugRun: ['await raft.debugRun()', 'Stop at breakpoints in Rust, until raft.debugRun(false).'],
  leader: ['raft.leader()', "The leader's number, or null."],
  servers: ['console.table(raft.servers())', 'Role, term, vote and indices of every server.'],
  messages: ['console.table(raft.messages())', 'The messages in flight.'],
  log: ['console.table(raft.log(1))', 'The log of a server.'],
  last: ["raft.last('becomeLeader')", 'The latest event, optionally of one kind.'],
  step: ['raft.step(10)', 'Execute steps, 1 by default, and return their events.'],
  nextChange: [
    'raft.nextChange()',
    "Step past heartbeats to the next change. { stops: 'sandbox' } stops where the button does.",
  ],
  run: ['raft.run(500)', 'Run for so many simulated ms, or to a breakpoint.'],
  why: ["raft.why(raft.last('becomeLeader'))", 'Print the chain of causes of an event.'],
  source: ["raft.source(raft.last('voteGranted'))", 'The file and line of Rust that decided an event.'],
  diff: ['console.table(raft.diff(0, 10))', 'What changed between two steps.'],
  breakOn: [
    "raft.breakOn({ kind: 'becomeLeader' })",
    'Pause in the debugger. Also: server, term, index, message, invariant, skip, when.',
  ],
  breakpoints: ['raft.breakpoints()', 'All breakpoints, including those of the panel.'],
  breakOff: ['raft.breakOff()', 'Remove a breakpoint by its id, or all that breakOn has set.'],
  stepInto: [
    "await raft.stepInto(raft.last('voteGranted'))",
    "Repeat the step of an event in Rust. { at: 'line' } stops where it was decided.",
  ],
  node: ['raft.node()', 'Watch expression at a pause in Rust: the node being stepped.'],
  input: ['raft.input()', 'Watch expression at a pause in Rust: the message, timer or request being handled.'],
  tracks: ['raft.tracks(true)', 'Draw servers and clients in the Performance panel.'],
  cluster: ['raft.cluster.cut(1, 2)', 'The Cluster: faults, clients, seeking, branches.'],
  help: ['raft.help()', 'This list.'],
};

/** Another argument would not help against these. */
const ENGINE_STATES = ['notReady', 'engineBusy', 'disposed', 'panic'];

/** Runs a method of the console, and adds its example to the error for a wrong argument. */
export function withExample<T>(name: keyof RaftConsole, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof RaftError) || ENGINE_STATES.includes(error.code)) throw error;
    const needsSpare = name === 'changeMembership' && error.reason === 'noSuchServer';
    const address = needsSpare ? '. On the site, #servers=3&preset=production has spares' : '';
    throw new RaftError(error.code, `${error.message}${address}\nExample: ${HELP[name][0]}`, error.details, error);
  }
}

/** With its indent, a line has at most 60 characters, which fit into a console that is docked at the side. */
const wrap = (text: string): string => text.replace(/(.{1,56})(?: |$)/g, '    $1\n');

export const helpText = (): string =>
  Object.values(HELP)
    .map(([example, description]) => `${example}\n${wrap(description)}`)
    .join('');
