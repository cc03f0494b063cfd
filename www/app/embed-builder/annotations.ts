// The title and the captions that the user gives a run from the Sandbox.

import { can } from '../../src/engine/run.js';
import type { Cluster } from '../../src/engine.js';
import { titled } from '../../src/panels/author/draft.js';
import { linkTo } from '../../src/panels/author/dry-run.js';
import { write } from '../../src/panels/author/script-writer.js';
import { recordedError } from '../../src/recorded/reasons.js';
import { openSource, type Source } from '../../src/state/source.js';

export interface Caption {
  timeMs: number;
  /** Several steps can share a time. Default: the last of them. */
  step?: number;
  text: string;
}

export interface Annotations {
  title: string;
  /** In order of time. */
  captions: Caption[];
  /** The run ends at this step. Default: at the end of its branch. */
  until?: number;
  /** The page has yet to write the captions. */
  isPending?: boolean;
}

/** A run as a scenario whose script repeats the user's actions, with the captions between them. */
export interface AnnotatedScenario {
  /** As JSON. */
  script: string;
  /** As `#v1:…`, which is shorter in an address. */
  link: string;
  /** From this time on, its events differ from the run's. */
  divergenceMs: number | null;
}

export const isBlank = ({ title, captions }: Annotations): boolean =>
  [title, ...captions.map(({ text }) => text)].every((text) => text.trim() === '');

/** Reads `title=…&caption=1200ms+Text&caption=1300ms-step42+Text&until=50` from the builder's address. */
export function parseAnnotations(hash: string): Annotations {
  const options = new URLSearchParams(hash.slice(1));
  const captions = options.getAll('caption').flatMap((value) => {
    const [, time, step, text = ''] = /^(\d{1,9}(?:\.\d+)?)ms(?:-step(\d{1,9}))? (.*)$/s.exec(value) ?? [];
    return time ? [{ timeMs: Number(time), ...(step && { step: Number(step) }), text }] : [];
  });
  const until = options.get('until') ?? '';
  return {
    title: options.get('title') ?? '',
    captions: captions.sort((a, b) => a.timeMs - b.timeMs),
    ...(/^\d{1,9}$/.test(until) && { until: Number(until) }),
    isPending: options.get('captions') === 'auto',
  };
}

/** The inverse, to be appended to a hash. */
export function formatAnnotations({ title, captions, until, isPending }: Annotations): string {
  const options = new URLSearchParams(title ? { title } : {});
  for (const { timeMs, step, text } of captions)
    options.append('caption', `${timeMs}ms${step === undefined ? '' : `-step${step}`} ${text}`);
  if (until !== undefined) options.set('until', String(until));
  if (isPending) options.set('captions', 'auto');
  return options.size > 0 ? `&${options}` : '';
}

/** Opens a run for the duration of `use`. With `until`, it is at that step, on a branch that ends there. */
export async function withRun<T>(
  source: Source,
  until: number | undefined,
  use: (run: Cluster) => T | Promise<T>,
): Promise<T> {
  const run = await openSource(source);
  try {
    if (!can(run, 'cluster')) throw recordedError('onlyRaftRecorded', {});
    const { step, headStep } = run.frame().header;
    if (until !== undefined && until !== step) run.seek(Math.min(until, headStep));
    if (until !== undefined && until < headStep) run.fork();
    return await use(run);
  } finally {
    run.dispose();
  }
}

export async function annotatedScenario(
  run: Cluster,
  { title, captions, until }: Annotations,
): Promise<AnnotatedScenario> {
  const { branch, headStep } = run.frame().header;
  const marks = captions
    .filter(({ text }) => text.trim() !== '')
    .map(({ timeMs, step = run.stepAt(timeMs), text }) => ({
      branch,
      step: Math.min(step, headStep),
      timeMs,
      caption: { en: text.trim() },
    }));
  // A scenario that has not begun is shown whole.
  const { scenario, endMs, divergenceMs } = await write({ saved: run.pack(), marks }, { cutsScript: Boolean(until) });
  // A run without actions lasts as long as it did in the Sandbox.
  if (scenario.script.length === 0 && endMs > 0) scenario.script = [{ atMs: endMs }];
  const named = title.trim() === '' ? scenario : titled(scenario, { en: title.trim() });
  return { script: JSON.stringify(named), link: await linkTo(named), divergenceMs };
}
