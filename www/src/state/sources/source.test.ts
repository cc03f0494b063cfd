import { expect, onTestFinished, test } from 'vitest';
import { openSource } from './source.js';

test.each(['text', 'script'])('in a scenario that is given as %s, a null field gets its default', async (origin) => {
  const scenario = { version: 5, id: 'mine', title: { en: 'Mine' }, cluster: { servers: 3 } };
  for (const [field, value] of Object.entries({ version: 3, id: 'inline', title: { en: 'Raft' } })) {
    const run = await openSource({ [origin]: JSON.stringify({ ...scenario, [field]: null }) });
    onTestFinished(() => run.dispose());
    expect(run.experiment).toMatchObject({ ...scenario, [field]: value });
  }
});
