// Reads the lines that change the membership.

import { closestName } from '../../../engine/spelling.js';
import { newServer } from '../names.js';
import type { Command } from '../script.js';
import type { Line, Server } from './line.js';
import { expandRanges, rangesIn } from './ranges.js';

/** `add S4`, `add S4 at once`, `add S4 as learner` or `add learner S4`. */
export function readAdd(line: Line): Command {
  if (rangesIn(line.unread, line.names).length > 0) throw line.error('oneMemberOnly', {}, line.written);
  // Alone, the word is a server's name.
  let isLearner =
    line.remaining.length > 1 && !['as', 'at'].includes(line.remaining[1] ?? '') && line.accept('learner');
  const server = newServer(line);
  if (line.accept('as')) {
    line.example = 'add S4 as learner';
    line.accept('a');
    isLearner = line.accept('learner');
    if (!isLearner && !line.accept('voter')) throw line.unexpected(['learner', 'voter']);
  }
  if (!isLearner && line.accept('at')) {
    line.example = 'add S4 at once';
    if (!line.accept('once')) throw line.unexpected(['once']);
    return { type: 'addVoter', server };
  }
  refuseSecondServer(line);
  return { type: isLearner ? 'addLearner' : 'add', server };
}

export function readOneMember(type: 'remove' | 'promote' | 'demote', line: Line): Command {
  const server = line.server();
  if (type !== 'remove' && line.accept('to')) {
    const role = type === 'promote' ? 'voter' : 'learner';
    line.accept('a');
    if (!line.accept(role)) throw line.unexpected([role]);
  }
  refuseSecondServer(line);
  return { type, server };
}

/** `change S3 S4 S5`: the voters of C_new. */
export function readChange(line: Line): Command {
  if (line.remaining[1] === 'to') line.accept('voters', 'membership', 'configuration');
  line.accept('to');
  // `change S3 to S4` may name the old and the new voters, so it is no range.
  if (line.remaining.includes('to')) throw line.error('unexpectedWord', { word: 'to', example: line.example }, 'to');
  expandRanges(line);
  const servers: Server[] = [];
  do {
    line.accept('and');
    // It would become the name of a new server.
    if (!line.isAtServer && line.next.length > 4 && closestName(line.next, ['nowait']))
      throw line.unexpected(['nowait']);
    servers.push(newServer(line));
  } while (line.next);
  return { type: 'change', servers };
}

function refuseSecondServer(line: Line): void {
  if (line.isAtServer || line.next === 'and') throw line.error('oneMemberOnly', {}, line.written);
}
