import { expect, test } from 'vitest';
import { localAddresses } from './local-addresses.js';

test('our files on localhost get a warning, and code samples and other addresses none', () => {
  const page = `<iframe src="http://localhost:4173/embed.html#scenario=figure-8"></iframe>
<script src=http://127.0.0.1/raft/raft-playground.js></script>
<pre>&lt;script src="http://localhost:4173/embed-resize.js"></pre>
<a href="http://localhost:4173/">Your Sandbox</a>
<iframe src="https://example.org/embed.html#scenario=figure-8"></iframe>`;
  expect(localAddresses(Buffer.from(page))).toEqual([
    { kind: 'warning', line: 1, message: expect.stringContaining('http://localhost:4173/embed.html,') },
    { kind: 'warning', line: 2, message: expect.stringContaining('http://127.0.0.1/raft/raft-playground.js,') },
  ]);
});
