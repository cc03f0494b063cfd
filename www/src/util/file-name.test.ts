import { expect, test } from 'vitest';
import { fileName } from './file-name.js';

test.for([
  ['figure-8', 'figure-8'],
  ['raft_v1.2--draft', 'raft_v1.2--draft'],
  ['Who leads?', 'Who-leads'],
  ['¿Quién manda? Part 2 - the end.', 'Quién-manda-Part-2-the-end'],
  ['Who’s the leader', 'Whos-the-leader'],
  ['e\u0301lection', 'élection'],
  ['नेता कौन है?', 'नेता-कौन-है'],
  ['谁是 Leader？', '谁是-Leader'],
  ['❤️ Raft 1️⃣', 'Raft-1'],
  ['🔥', 'run'],
  ['...', 'run'],
  ['', 'run'],
  ['_draft', 'draft'],
  ['../a b/<c>', 'a-b-c'],
  ['CON', 'CON-run'],
  ['consensus', 'consensus'],
  [`${'a'.repeat(79)} b`, 'a'.repeat(79)],
  [`a${'𠮷'.repeat(80)}`, `a${'𠮷'.repeat(49)}`],
] as const)('%j becomes %s.html', ([title, name]) => {
  expect(fileName(title, false, 'html')).toBe(`${name}.html`);
});

test('a file name marks modified Raft', () => {
  expect(fileName('figure-8', true, 'mmd')).toBe('figure-8.modified-raft.mmd');
});
