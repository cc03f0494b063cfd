// Where panels were: what comes back, for which run, and what becomes of what is damaged.
// @module-tag basic

import { expect, test } from 'vitest';
import { Cluster } from '../engine.js';
import { type Notes, PanelState, type Resumable } from './panel-state.js';

const [shown, other] = await Promise.all([Cluster.create({ servers: 3 }), Cluster.create({ servers: 3 })]);

/** A panel that only remembers. */
class Part implements Resumable {
  its: Notes | null = null;

  notes(): Notes {
    return this.its ?? {};
  }

  resume(notes: Notes): void {
    if (notes.always === 'damaged') throw new Error('damaged');
    this.its = notes;
  }
}

test('a panel that was not reopened keeps its stored state, except for the part about another run', () => {
  const saved = new PanelState();
  saved.fill({ metrics: { always: 'pins', ofRun: 'overlay' } }, shown);
  const open = new Part();
  open.its = { ofRun: 'zoom' };
  saved.attach('diagram', open);
  expect(saved.collect(shown)).toEqual({
    metrics: { always: 'pins', ofRun: 'overlay' },
    diagram: { ofRun: 'zoom' },
  });
  expect(saved.collect(other).metrics).toEqual({ always: 'pins' });
  expect(saved.attach('metrics', new Part()).its).toEqual({ always: 'pins', ofRun: 'overlay' });
});

test('damaged panel state is dropped, and the panel opens', () => {
  const saved = new PanelState();
  const ring: { always?: unknown } = {};
  ring.always = ring;
  saved.fill({ metrics: { always: 'damaged' }, diagram: ring, history: 7 as Notes, branches: null as never }, shown);
  for (const name of ['metrics', 'diagram', 'branches', 'chaos']) expect(saved.attach(name, new Part()).its).toBeNull();
  expect(() => saved.collect(shown)).not.toThrow();
});
