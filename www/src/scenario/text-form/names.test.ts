// Names in quotes. `; ` separates lines.
// @module-tag basic

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { displayOf, readDisplay } from '../presentation/display.js';
import { captionHighlights, parseHighlight } from '../presentation/highlight.js';
import { parse } from './parser/parse.js';

const lines = (text: string) => text.replaceAll('; ', '\n');
const SERVERS = 'servers "Leader" "Node 2" “Follower b”';

test.each([
  ['elect "Leader"', 'elect S1'],
  ['crash leader', 'crash leader'],
  ['crash "node 2" S3', 'crash S2 S3'],
  ['cut "Node 2" -> "Follower b"', 'cut S2 -> S3'],
  ['cut "Node 2"->"Follower b"', 'cut S2 -> S3'],
  ['cut S1→“Node 2”', 'cut S1 -> S2'],
  ['heal "Node 2"-"Follower b"', 'heal S2 S3'],
  ['cut S1–"Node 2"', 'cut S1 S2'],
  ['hold vote "Node 2"->"Follower b"', 'hold vote S2 -> S3'],
  ['crash "Node\u00a02" "Follower\u3000b"', 'crash S2 S3'],
  ['partition {"Leader"} | {"Node 2", "Follower b"}', 'partition S1 | S2 S3'],
  ['cut S1-S2', 'cut S1 S2'],
  ['partition "Leader" | "Node 2" "Follower b"', 'partition S1 | S2 S3'],
  ['timeout "Node 2" "Leader" nowait', 'timeout S2 S1 nowait'],
  ['log "Node 2": 1 1 2', 'log S2: 1 1 2'],
  ['write x = 1 to "Node 2"', 'write x = 1 to S2'],
  ['wait until "Node 2" is leader', 'wait until S2 is leader'],
  ['wait until "Leader" steps down', 'wait until S1 steps down'],
  ['drop AppendEntries from "Leader" to "Node 2"', 'drop AppendEntries from S1 to S2'],
  ['change "Node 2" S3 "Node 4"', 'change S2 S3 S4'],
])('%s means %s', (named, plain) => {
  const { statements, warnings } = parse(`${SERVERS}\n${named}`);
  expect(statements).toEqual(parse(`servers 3\n${plain}`).statements);
  expect(warnings).toBeUndefined();
});

test('links keep such names, and highlights find their servers', async () => {
  const text = `${SERVERS}; elect S2; highlight leader; > a; highlight Leader "Follower b" S2; > b`;
  using cluster = await openCluster({ script: lines(text) });
  const display = readDisplay(displayOf(cluster));
  expect(display.names).toEqual(['Leader', 'Node 2', 'Follower b']);
  expect(captionHighlights(display)).toEqual([[2], [1, 3, 2]].map((ids) => ids.map((id) => ({ kind: 'server', id }))));
});

test('a server that is named configuration keeps its highlight', async () => {
  using cluster = await openCluster({ script: lines('servers A configuration; highlight configuration; > a') });
  expect(captionHighlights(displayOf(cluster))).toEqual([[{ kind: 'server', id: 2 }]]);
});

test.each(['"Node 1"', '"Node 1" "Node 2"'])('servers %s may have no-break spaces', (names) => {
  expect(parse(`servers ${names}`.replaceAll(' ', '\u00a0'))).toEqual(parse(`servers ${names}`));
});

test.each([
  ['"New York" "London" c', '"London" 「new york」#1 "London"-"New York"', 'S2 S1#1 S1-S2'],
  ['"New York" London c', 'vote:"New York">london requestvote:C->"London"', 'vote:S1>S2 RequestVote:S3>S2'],
  ['3', 'Configuration Votes s1-s2 "S3" Chart:Latency', 'configuration votes S1-S2 S3 chart:latency'],
  ['Votes B C', 'votes Votes overlap:b client:c', 'votes S1 overlap:b client:c'],
  ['a old-leader leader-2', 'old-leader leader-2#1 leader-old-leader', 'S2 S3#1 S1-S2'],
  ['"Old leader" S1 S2', '"Old leader" leader#1 S1', 'S1 S1#1 S2'],
  ['"Leader" S1 S2', '"Leader" leader#1', 'S1 S1#1'],
])('among the servers %s, highlight %s means %s', async (servers, written, plain) => {
  const first = parse(`servers ${servers}`).settings.names?.[0] ?? 'S1';
  using cluster = await openCluster({
    script: lines(`servers ${servers}; elect "${first}"; highlight ${written}; > a`),
  });
  expect(captionHighlights(displayOf(cluster))).toEqual([parseHighlight(plain)]);
});
