// A table of the log indexes that a highlight asks for.

import { appearance, type FrameServer, isSpare } from '../../../analysis/index.js';
import { serverNames } from '../../../i18n/named.js';
import { type Detail, reveals } from '../../../scenario/presentation/highlight.js';
import { fittedNames } from '../../../ui/graphics/names.js';
import { indexFacts } from '../../../views/drawings/indexes.js';
import { commitsOf } from '../../../views/shared/logs/commits.js';
import { sentences } from '../alternative.js';
import { type Block, column, EMPTY, framed, padded, paragraph, row } from '../blocks.js';
import { LIGHT } from '../colours.js';
import { BOLD, type PosterMoment, QUIET } from '../view.js';
import { historyOf } from './logs.js';

const GAP = 12;

export function drawIndexes(scene: PosterMoment, width: number): Block {
  const { run, t, highlight } = scene;
  const commits = commitsOf(historyOf(scene), scene.story?.given, reveals(highlight, 'commit'));
  const frame = run.frame();
  const servers = frame.servers.filter((server) => !isSpare(server));
  const progressOf = ({ id }: FrameServer) => indexFacts(run, {})?.followers.find(({ server }) => server === id);
  const running = (server: FrameServer) =>
    appearance(server) !== 'crashed' && commits.showsIndex(server.commitIndex) ? server : undefined;
  const all: [Detail, name: string, (server: FrameServer) => number | undefined][] = [
    ['progress', 'nextIndex', (server) => progressOf(server)?.nextIndex],
    ['progress', 'matchIndex', (server) => progressOf(server)?.matchIndex],
    ['commit', 'commitIndex', (server) => running(server)?.commitIndex],
    ['state', 'lastApplied', (server) => running(server)?.lastApplied],
    ['durable', t.logs.mark.durable, (server) => server.durableIndex],
  ];
  const fields = all
    .filter(([detail]) => reveals(highlight, detail))
    .map(([, name, read]) => ({ name, values: servers.map(read) }))
    .filter(({ values }) => values.some((value) => value !== undefined));
  if (fields.length === 0) return EMPTY;

  const names = fittedNames(serverNames(frame.header.servers, t), 11, 60);
  const head = column(
    fields.map(({ name }) => paragraph(name, width, { anchor: 'start' })),
    0,
    0,
  );
  // Many servers continue in a further table.
  const tables = [head];
  for (const [i, { id }] of servers.entries()) {
    const cells = fields.map(({ values }) =>
      paragraph(String(values[i] ?? '–'), width, { ...BOLD, fill: LIGHT.accent }),
    );
    const next = column([paragraph(names[id - 1] ?? '', width, QUIET), ...cells], 0);
    if ((tables.at(-1) as Block).width + next.width + 3 * GAP > width) tables.push(head);
    tables.push(row([tables.pop() as Block, next], GAP, 1));
  }
  const said = fields.map(({ name, values }) => {
    const known = servers.flatMap(({ id }, i) => (values[i] === undefined ? [] : `${t.serverName(id)} ${values[i]}`));
    return `${name}: ${known.join(', ')}`;
  });
  return {
    ...framed(padded(column(tables, 6, 0), GAP, 5), 8, { stroke: LIGHT.line }),
    alternative: sentences(said, t),
  };
}
