// Seeded inputs for record-behaviour.mjs. A fixture holds its inputs, so these may change from one release to the next.

/**
 * @typedef {object} Case
 * @property {string} kind
 * @property {unknown} input
 * @property {string[]} [meant] For given logs, the terms of each log. A release that reads them otherwise promises nothing.
 */

let state = 20_261_228;

/** @param {number} bound */
function below(bound) {
  state = (state * 48_271) % 2_147_483_647;
  return state % bound;
}

/** @type {<T>(choices: T[]) => T} */
const pick = (choices) => /** @type {any} */ (choices[below(choices.length)]);

/** @type {<T>(count: number, make: (index: number) => T) => T[]} */
const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));

/** @returns {Case[]} */
export const behaviourCases = () => [
  ...times(120, () => ({ kind: 'text', input: text(COMMON_LINES) })),
  ...times(40, () => ({ kind: 'text', input: text([...COMMON_LINES.slice(0, 6), ...RARE_LINES]) })),
  ...LOG_NAMES.flatMap((names) => times(8, () => givenLogs(names))),
];

/** Lines of the text form, for two different servers. @typedef {(a: string, b: string) => string} Lines */

/** @type {Lines[]} */
const COMMON_LINES = [
  () => `write x = ${below(100)}`,
  (a) => `elect ${a}`,
  (a) => `crash ${a}\nwrite y = "a b"\nrestart ${a}`,
  () => 'read x as 读者',
  (a) => `isolate ${a}\nwrite x = ${below(100)}\nheal`,
  () => `wait ${pick(['50ms', '700ms', '2s'])}`,
  () => 'crash leader\nwait for leader',
  () => `isolate leader\nwrite z = 1\nwait for leader\nwrite z = 2\nheal`,
  (a, b) => `partition ${a} ${b}\nwrite x = 0 to ${a}\nwait for leader\nheal\nwait 1s`,
  (a, b) => `cut ${a} ${b}\nwrite x = ${below(100)}\nisolate leader\nwait 3s`,
  (a, b) => `timeout ${a} ${b}`,
  (a) => `pause ${a}\nwrite x = 7 nowait\nwait 400ms\nresume ${a}\nread x from ${a} local`,
  (a) => `write s = 1\nsnapshot ${a}`,
  (a) => `transfer ${a}`,
  (a) => `remove ${a}`,
  () => `rule ${pick(['pre-vote on', 'check-quorum on', 'election-restriction off'])}`,
];

/** Further commands, which only some of the texts have. @type {Lines[]} */
const RARE_LINES = [
  () => `append E${below(100)}`,
  () => `write x = 5 nowait\nwait for ${pick(['replication', 'commit'])}`,
  () => 'write x = 6 nowait\ndrop AppendEntries\nwait 500ms',
  (a, b) => `cut ${a} -> ${b}\nwrite x = 8`,
  (a, b) => `crash leader\nsplit-vote ${a} ${b}`,
];

/** @param {Lines[]} lines */
function text(lines) {
  const servers = pick([3, 4, 5, 5]);
  const action = () => {
    const first = below(servers);
    return pick(lines)(`S${first + 1}`, `S${((first + 1 + below(servers - 1)) % servers) + 1}`);
  };
  const settings = pick([[], [`seed ${below(1_000)}`], ['timeouts 150ms 300ms']]);
  const start = pick(['wait for leader', 'wait for leader', 'elect S2']);
  return [`servers ${servers}`, ...settings, start, ...times(2 + below(3), action)].join('\n');
}

/** How lecture notes name three servers. */
const LOG_NAMES = [
  ['', '', ''],
  ['S1: ', 'S2: ', 'S3: '],
  ['s1 = ', 's2 = ', 's3 = '],
  ['S1 ', 'S2 ', 'S3 '],
  ['A: ', 'B: ', 'C: '],
  ['a) ', 'b) ', 'c) '],
  ['leader ', '(a) ', '(b) '],
  ['old leader: ', 'S2: ', 'new server: '],
  ['Leader: ', 'Follower 1: ', 'Follower 2: '],
  ['log 1: ', 'log 2: ', 'log 3: '],
  ['node-1: ', 'node-2: ', 'node-3: '],
  ['paris: ', 'tokyo: ', 'lima: '],
  ['节点1：', '节点2：', '节点3：'],
  ['领导者：', '跟随者甲：', '跟随者乙：'],
];

/**
 * @param {string[]} names
 * @returns {Case}
 */
function givenLogs(names) {
  const separator = pick([' ', ', ', '\t', ' | ', '，']);
  const brackets = pick(['', '', '[]', '()']);
  const logs = names.map(() => times(below(5), () => 1 + below(3)).sort());
  const lines = logs.map((terms, index) => {
    const log = `${brackets.charAt(0)}${terms.join(separator)}${brackets.charAt(1)}`;
    return `${names[index]}${terms.length > 0 ? log : pick(['', '-', '[]', 'empty', '空'])}`;
  });
  const input = lines.join(pick(['\n', '\r\n', '; ', ' // a note\n', '\n\n']));
  return { kind: 'logs', input, meant: logs.map((terms) => terms.join(' ')) };
}
