import { expect, test } from 'vitest';
import { type Fields, traceLines } from '../../../www/src/debugger/debug-engine/trace-lines.js';
import { Cluster } from '../../../www/src/engine.js';
import { refusalLink } from './landing-runs.js';
import { REFUSAL, readBreakpoint } from './landing-rust.mjs';

test('at the linked step, the engine has the line, the values and the call stack that the first page shows', async () => {
  using cluster = await Cluster.fromLink(await refusalLink(REFUSAL.scenario));
  const { step } = cluster.frame().header;
  const refusal = cluster.events({ limit: 10_000 }).find((event) => event.step === step && event.kind === 'voteDenied');
  const { lines, sources } = await traceLines(cluster, refusal?.id ?? -1);
  const { file, line, stack, excerpt } = readBreakpoint();
  const index = lines.findIndex((one) => one.file === file && one.line === line);
  const { self, ...locals } = lines[index]?.values ?? {};
  const { id, current_term, voted_for } = self as Fields;

  expect(id).toBe(REFUSAL.server);
  expect({ ...locals, 'self.current_term': current_term, 'self.voted_for': voted_for }).toMatchObject(REFUSAL.values);
  const frames = [2, 1, 0].map((depth) => lines.slice(0, index + 1).findLast((one) => one.depth === depth));
  expect(frames).toMatchObject(stack.map((frame) => ({ ...frame, name: `Node::${frame.name}` })));
  for (const { number, text } of excerpt) expect(sources[file]?.split('\n')[number - 1]?.trim()).toBe(text.trim());
});
