// The `learners` line: the servers that are learners in the first configuration. They are numbered after the voters.

import type { RaftError } from '../../engine/error.js';
import { MAX_SERVERS } from '../../engine.js';
import { isCountIn, newName, separateNames } from './names.js';
import { inLine, Line, quotedIfNeeded } from './parser/line.js';
import { textError } from './reasons.js';
import type { Learners, Settings } from './script.js';

/** `S4`, or `4` in a list. */
const ID = /^s?(\d{1,3})$/i;
/** Taken for a name, one of these would silently give the cluster a learner. */
const NOT_A_NAME = /^(none|no|off|yes|true|false)$/;

/** `learners 2`, `learners S4 S5`, `learners S4-S5` or `learners u v`. */
export function readLearners(line: Line): Settings {
  separateNames(line);
  const words = line.remaining.filter((word) => word !== 'and');
  const isListOfIds = words.length > 1 && words.every((word) => ID.test(word));
  if (!isListOfIds && (isCountIn(line) || NOT_A_NAME.test(words.join(' '))))
    return { learners: { count: line.integer(0, MAX_SERVERS - 1), line: line.number } };
  const names: string[] = [];
  while (line.next) {
    if (names.length > 0) line.accept('and');
    if (ID.test(line.remaining[1] ?? '')) line.accept('server', 'node');
    if (/^\d+$/.test(line.next)) line.continueWith(`S${line.unread.join(' ')}`);
    names.push(newName(line, names));
  }
  return { learners: { count: names.length, names, line: line.number } };
}

/**
 * Joins a `learners` line with what the `servers` line has set. The result has the number of voters, and the names of all members if
 * any has a name of its own.
 */
export function withLearners(voters: Settings, learners: Learners, defaultServers: number): Settings {
  const { count, names: written = [], line } = learners;
  const fail = (error: RaftError, word = 'learners') => inLine(line, error, word);
  const known = new Line(line, '', voters.names);
  const ids = written.flatMap((name) => known.idOf(name) ?? []);
  const areIds = ids.length === written.length;
  // Without a `servers` line, `learners S4 S5` says that there are three voters.
  const firstId = areIds ? Math.min(...ids) : Infinity;
  const servers = voters.servers ?? (firstId <= MAX_SERVERS ? Math.max(0, firstId - 1) : defaultServers);
  const voterNames = voters.names ?? idNames(0, servers);
  const following = idNames(servers, count);

  const remaining = voterNames.filter((_, at) => !ids.includes(at + 1));
  if (remaining.length === 0) throw fail(textError('onlyTextLearners', {}));
  if (servers + count > MAX_SERVERS) throw fail(textError('tooManyTextLearners', { max: MAX_SERVERS, servers }));
  const voter = written.find((name) => voterNames[(known.idOf(name) ?? 0) - 1] !== undefined);
  if (voter) {
    const areLast = Math.min(...ids) === remaining.length + 1;
    const ofVoters = voters.names ? remaining.map(quotedIfNeeded).join(' ') : remaining.length;
    const meant = voters.names || areLast ? `servers ${ofVoters}` : `learners ${following.join(' ')}`;
    throw fail(textError('learnerIsVoter', { word: voter, meant }), voter);
  }
  // In every other line, this number would be the server after the voters.
  if (!learners.names && count === servers + 1) {
    const [first, last] = [following[0], following.at(-1)];
    const args = { word: `${count}`, one: `learners ${first}`, other: `learners ${first}-${last}` };
    throw fail(textError('ambiguousLearners', args), args.word);
  }
  const skipping =
    areIds && written.find((_, at) => !following.includes(`S${ids[at]}`) || ids.indexOf(ids[at] ?? 0) < at);
  if (skipping) throw fail(textError('learnersSkipIds', { meant: `learners ${following.join(' ')}` }), skipping);
  const taken = areIds && following.find((name) => voterNames.some((one) => one.toUpperCase() === name));
  if (taken) throw fail(textError('learnerNameTaken', { word: taken }));
  const isNamed = voters.names !== undefined || !areIds;
  return { servers, learners, ...(isNamed && { names: [...voterNames, ...(areIds ? following : written)] }) };
}

const idNames = (last: number, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `S${last + at + 1}`);
