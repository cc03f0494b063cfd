// @module-tag basic

import { expect, test } from 'vitest';
import { captionParts, unbrokenParts } from './caption-parts.js';

const NUMBERED = Array.from({ length: 12 }, (_, i) => `S${i + 1}`);

test.each([
  ['S1 copies it to S2 and S12.', NUMBERED, '[S1] copies it to [S2] and [S12].'],
  ['S1’s log, S2–S4, and S13.', NUMBERED, '[S1]’s log, [S2]–[S4], and S13.'],
  ['S3 重启，收到S1的快照。', NUMBERED, '[S3] 重启，收到[S1]的快照。'],
  ['AWS3, s3, S3-bucket, S1.5 and S2_old', NUMBERED, 'AWS3, s3, S3-bucket, S1.5 and S2_old'],
  ['S1 stores owner = S2, "S3" and `S4`.', NUMBERED, '[S1] stores owner = S2, "S3" and `S4`.'],
  ['Zoë tells Zoëlle and Bob. S1 is nobody.', ['Zoë', 'Bob'], '[Zoë] tells Zoëlle and [Bob]. S1 is nobody.'],
  ['Node 1 and Node 10', ['Node 1', 'Node 10'], '[Node 1] and [Node 10]'],
  ['db.1 and dbx1', ['db.1', 'db.2'], '[db.1] and dbx1'],
  ['北京把日志发给上海。', ['北京', '上海'], '[北京]把日志发给[上海]。'],
  ['A client writes to B2.', ['A', 'B2'], 'A client writes to B2.'],
  ['The backup and Oslo', ['backup', 'Oslo'], 'The backup and Oslo'],
  ['us-east, node2 and Oslo', ['us-east', 'node2', 'Oslo'], '[us-east], [node2] and [Oslo]'],
  ['db_main and eu.west, not db_main-2', ['db_main', 'eu.west'], '[db_main] and [eu.west], not db_main-2'],
  ['The old leader and Oslo', ['old leader', 'Oslo'], 'The old leader and Oslo'],
  ['Will Bob win?', ['Will', 'Bob'], 'Will Bob win?'],
  ['<b>S1</b>', NUMBERED, '<b>[S1]</b>'],
])('%s', (caption, names, marked) => {
  const parts = captionParts(caption, names);
  expect(parts.map(({ text, server }) => (server ? `[${text}]` : text)).join('')).toBe(marked);
  for (const { text, server } of parts) if (server) expect(names[server - 1]).toBe(text);
});

test.each([
  'S1 stores [x = 2], then [balance = 100].',
  '[3 个]节点写入[x = 2]。',
  'a_very_long_ke[y = a]_very_long_value',
  '[a = b][ = c]',
  'x=2 needs nothing',
])('what stays on one line: %s', (marked) => {
  const parts = unbrokenParts(marked.replace(/[[\]]/g, ''));
  expect(parts.map((part, i) => (i % 2 ? `[${part}]` : part)).join('')).toBe(marked);
});
