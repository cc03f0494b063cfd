import type { Action, MessageSelector } from '../../engine.js';

type Kind = Action['type'];
type ActionOf<K extends Kind> = Extract<Action, { type: K }>;
/** A sentence for every kind of action. */
export type ActionSentences = { [K in Kind]: (action: ActionOf<K>) => string };

/** Describes an action in English. */
export function englishAction(action: Action): string {
  return (SENTENCES[action.type] as (action: Action) => string)(action);
}

/** A compare-and-set, as the predicate of a sentence about a client. */
export const compareAndSet = (key: string, expected: string | null | undefined, value: string | null): string =>
  `sets ${key} to ${value} if it is ${expected ?? 'not set'}`;

/** The name of a rule as the command line spells it: `pre-vote`. */
export const ruleInWords = (rule: string): string => rule.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** A time to the microsecond, without trailing zeros: `20 ms`, `12.5 ms`. */
export const exactMs = (ms: number): string => `${Number(ms.toFixed(3))} ms`;

/** A rate given in thousandths: `50%`. */
export const percent = (permille: number): string => `${permille / 10}%`;

/** `S1 S2 S3` */
export const serverList = (ids: readonly number[]): string => ids.map((id) => `S${id}`).join(' ');

const at = (server: number | undefined, word = ' at'): string => (server === undefined ? '' : `${word} S${server}`);
const servers = (ids: readonly number[]): string => (ids.length === 0 ? 'none' : serverList(ids));

interface OnLink {
  a?: number;
  b?: number;
  oneWay?: boolean;
}
function link({ a, b, oneWay }: OnLink): string {
  if (a === undefined || b === undefined) return 'on all links';
  return oneWay ? `from S${a} to S${b}` : `between S${a} and S${b}`;
}

function which(message: MessageSelector): string {
  if (typeof message === 'number') return `message ${message}`;
  const { kind, from, to, pick } = message;
  return `the ${pick ?? 'oldest'} ${kind ?? 'message'}${from === undefined ? '' : ` from S${from}`}${to === undefined ? '' : ` to S${to}`}`;
}

const READS = {
  readIndex: '',
  lease: ' under a lease',
  local: ' from local state',
  session: ' with session consistency',
};

export const SENTENCES: ActionSentences = {
  deliver: ({ message }) => `deliver ${which(message)}`,
  drop: ({ message }) => `drop ${which(message)}`,
  duplicate: ({ message }) => `duplicate ${which(message)}`,
  delay: ({ message, ms }) => `delay ${which(message)} by ${exactMs(ms)}`,
  hold: ({ message }) => `hold ${which(message)}`,
  release: ({ message }) => `release ${which(message)}`,
  cut: (on) => `cut the link ${link(on)}`,
  mend: (on) => `reconnect the link ${link(on)}`,
  partition: ({ groups }) => `partition: ${groups.map(serverList).join(' | ')} (earlier cuts remain)`,
  heal: () => 'heal all links',
  holdLink: (on) => `hold all messages ${link(on)}`,
  releaseLink: (on) => `release the held messages ${link(on)}`,
  flap: (on) =>
    `make ${on.a === undefined ? 'all links' : `the link ${link(on)}`} flap: up for ${exactMs(on.upMs)}, down for ${exactMs(on.downMs)}`,
  crash: ({ server, loseUnsynced }) =>
    `crash S${server}${loseUnsynced === false ? ' after its pending writes finish' : ''}`,
  tear: ({ server, entries }) => `crash S${server} during a write (entries that reach the disk: ${entries})`,
  restart: ({ server }) => `restart S${server}`,
  pause: ({ server }) => `pause S${server}`,
  resume: ({ server }) => `resume S${server}`,
  timeout: ({ server }) => `fire the election timer of S${server}`,
  heartbeat: ({ server }) => `fire the heartbeat timer of S${server}`,
  propose: ({ server, command }) => `propose ${JSON.stringify(command)} at S${server}`,
  clientWrite: ({ client, key, value, server }) => `client ${client} writes ${key} = ${value}${at(server)}`,
  clientAppend: ({ client, key, value, server }) => `client ${client} appends ${value} to ${key}${at(server)}`,
  clientCas: ({ client, key, expected, value, server }) =>
    `client ${client} ${compareAndSet(key, expected, value)}${at(server, ', at')}`,
  clientDelete: ({ client, key, server }) => `client ${client} deletes ${key}${at(server)}`,
  clientSync: ({ client, server }) => `client ${client} syncs with the leader${at(server, ', via')}`,
  clientRetry: ({ client, server }) => `client ${client} retries its last write${at(server)}`,
  clientRead: ({ client, key, server, mode = 'readIndex' }) =>
    `client ${client} reads ${key}${at(server)}${READS[mode]}`,
  snapshot: ({ server }) => `take a snapshot on S${server}`,
  changeMembership: (change) => `${membership(change)}${at(change.server, ', at')}`,
  transferLeadership: ({ server, target }) => `transfer leadership${at(server, ' from')} to S${target}`,
  setClockRate: ({ server, permille }) => `set the clock speed of S${server} to ${percent(permille)}`,
  jumpClock: ({ server, ms }) =>
    ms < 0
      ? `set the clock of S${server} back by ${-ms} ms, which stops its timers for that long`
      : `set the clock of S${server} forward by ${ms} ms`,
  setLatency: (on) => `set the latency ${link(on)} to ${exactMs(on.minMs)} – ${exactMs(on.maxMs)}`,
  setLoss: (on) => `drop ${percent(on.permille)} of the messages ${link(on)}`,
  setDuplication: (on) => `duplicate ${percent(on.permille)} of the messages ${link(on)}`,
  setDiskLatency: ({ server, ms, maxMs }) =>
    `set the disk latency of S${server} to ${exactMs(ms)}${maxMs === undefined ? '' : ` – ${exactMs(maxMs)}`}`,
  setDiskLies: ({ server, on }) => `make fsync ${on ? 'unreliable' : 'reliable'} on S${server}`,
  setApplyLatency: ({ server, ms }) => `set the apply latency of S${server} to ${exactMs(ms)} per entry`,
  setRule: ({ rule, on }) => `turn ${on ? 'on' : 'off'} the rule ${ruleInWords(rule)}`,
  note: ({ text }) => text,
};

function membership(change: ActionOf<'changeMembership'>): string {
  if ('addLearner' in change) return `add S${change.addLearner} as a learner`;
  if ('addVoter' in change) return `make S${change.addVoter} a voter`;
  if ('demote' in change) return `demote S${change.demote} to learner`;
  if ('remove' in change) return `remove S${change.remove}`;
  const { voters, learners = [] } = change;
  return `change the configuration to voters ${servers(voters)}${learners.length === 0 ? '' : ` and learners ${servers(learners)}`}`;
}
