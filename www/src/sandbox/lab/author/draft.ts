import type { Condition, Scenario, ScriptStep, Words } from '../../../analysis/index.js';

/** The engine's size limit for a scenario, in bytes. */
export const MAX_SCENARIO = 4 << 20;

/** The simulated time at which each script line ran, in ms. `null`: it did not run, or the time is not known yet. */
export type Times = readonly (number | null)[];

/** A caption or an assertion. */
export type Annotation = { caption: Words } | { expect: Condition } | { expectOff: Condition };

/** Gives a title and an id to a scenario that was recorded from a free cluster. */
export function named(scenario: Scenario, title: Words): Scenario {
  return scenario.id === 'free' ? { ...scenario, id: idOf(title.en), title } : scenario;
}

export function titled(scenario: Scenario, title: Words): Scenario {
  // An id that was not derived from the title is kept.
  const id = scenario.id === idOf(scenario.title.en) ? idOf(title.en) : scenario.id;
  return { ...scenario, id, title };
}

export function asking({ version, id, title, question: _, ...rest }: Scenario, question: Words): Scenario {
  return { version, id, title, ...(isBlank(question) ? {} : { question }), ...rest };
}

/** Sets a caption. `null` removes it, and also the line if nothing else is left. */
export function captioned(scenario: Scenario, at: number, caption: Words | null, times: Times): Scenario {
  const { caption: _, ...line } = scenario.script[at] ?? {};
  if (caption) return changed(scenario, at, { ...line, caption });
  const says = Object.keys(line).some((key) => key !== 'atMs' && key !== 'afterMs');
  return says ? changed(scenario, at, line) : without(scenario, at, times);
}

/** Removes a line. The next line inherits its delay, so it runs at the same time as before. */
export function without(scenario: Scenario, at: number, times: Times): Scenario {
  const script = [...scenario.script];
  script.splice(at, 1);
  const next = script[at];
  const from = at === 0 ? 0 : times[at - 1];
  const to = times[at];
  if (next?.afterMs !== undefined && typeof from === 'number' && typeof to === 'number') {
    script[at] = { ...next, afterMs: exact(next.afterMs + to - from) };
  }
  return { ...scenario, script };
}

/** Swaps a line with its neighbour. The times stay in place. */
export function moved(scenario: Scenario, at: number, by: -1 | 1): Scenario {
  const { script } = scenario;
  const line = script[at];
  const other = script[at + by];
  if (!line || !other || !canMove(scenario, at, by)) return scenario;
  return { ...scenario, script: script.with(at, inPlaceOf(line, other)).with(at + by, inPlaceOf(other, line)) };
}

/** A line that only waits cannot be moved. */
export function canMove({ script }: Scenario, at: number, by: -1 | 1): boolean {
  return [script[at], script[at + by]].every((line) => line !== undefined && !isMoment(line));
}

/** The content of `other` with the timing of `line`. */
function inPlaceOf({ atMs, afterMs, when, withinMs }: ScriptStep, other: ScriptStep): ScriptStep {
  const { atMs: _at, afterMs: _after, when: _when, withinMs: _within, ...what } = other;
  const time = Object.entries({ atMs, afterMs, when, withinMs }).filter(([, value]) => value !== undefined);
  return { ...Object.fromEntries(time), ...what };
}

/** Inserts a line at a simulated time without changing the times of later lines. */
export function inserted(
  scenario: Scenario,
  atMs: number,
  what: Annotation,
  times: Times,
): { scenario: Scenario; at: number } {
  const script = isMoment(scenario.script.at(-1)) ? withoutEnd(scenario.script, atMs) : scenario.script;
  const later = script.findIndex(({ atMs: line }, i) => (times[i] ?? line ?? 0) > atMs);
  const at = later === -1 ? script.length : later;
  const next = script[at];
  const since = at === 0 ? 0 : times[at - 1];
  const lines: ScriptStep[] = [{ atMs: exact(atMs), ...what }];
  if (next) {
    const { afterMs, ...rest } = next;
    const isKnown = afterMs !== undefined && typeof since === 'number';
    lines.push(isKnown ? { ...rest, atMs: Math.max(rest.atMs ?? 0, exact(since + afterMs)) } : next);
  }
  return { scenario: { ...scenario, script: [...script.slice(0, at), ...lines, ...script.slice(at + 1)] }, at };
}

/** Whether a line has only a time. */
function isMoment(line: ScriptStep | undefined): boolean {
  return line !== undefined && Object.keys(line).every((key) => key === 'atMs');
}

/** A line with only a time is redundant unless the next line waits relative to it, or it ends the script. */
function isIdle({ atMs = 0 }: ScriptStep, next: ScriptStep | undefined): boolean {
  return next !== undefined && next.afterMs === undefined && next.atMs !== undefined && next.atMs >= atMs;
}

/** Drops the final time-only line if a new line at `atMs` makes it redundant. */
function withoutEnd(script: ScriptStep[], atMs: number): ScriptStep[] {
  return (script.at(-1)?.atMs ?? 0) <= atMs ? script.slice(0, -1) : script;
}

/** The scenario for export: empty texts are dropped, and a missing English text is filled from the Chinese one. */
export function finished(scenario: Scenario): Scenario {
  const { version, id, title, question, script = [], ...rest } = scenario;
  const lines = script.flatMap(({ caption, ...line }, i) => {
    if (caption && !isBlank(caption)) return [{ ...line, caption: filled(caption) }];
    return isMoment(line) && isIdle(line, script[i + 1]) ? [] : [line];
  });
  return {
    version,
    id,
    title: isBlank(title) ? { en: id } : filled(title),
    ...(question && !isBlank(question) ? { question: filled(question) } : {}),
    ...rest,
    script: lines,
  };
}

export function isBlank({ en, zh = '' }: Words): boolean {
  return en.trim() === '' && zh.trim() === '';
}

/** A name for links and files. */
export function idOf(title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.join('-').slice(0, MAX_ID) || 'scenario';
}

const MAX_ID = 60;

function filled({ en, zh }: Words): Words {
  const text = en.trim() === '' ? (zh ?? '') : en;
  return zh === undefined || zh.trim() === '' ? { en: text } : { en: text, zh };
}

function changed(scenario: Scenario, at: number, line: ScriptStep): Scenario {
  return { ...scenario, script: scenario.script.with(at, line) };
}

function exact(ms: number): number {
  return Math.round(ms * 1_000) / 1_000;
}
