import { sourceOf } from '../../../analysis/algorithm/source.js';
import type { Applied } from '../../../analysis/algorithm/types.js';
import type { LineTrace, TracedLine } from '../../debug-engine/trace-lines.js';
import { type Change, changesBetween, type Part } from './changes.js';
import { withoutMovedValues } from './moved.js';
import { callStack, MOVES, nextVisit, previousInCall } from './navigation.js';
import { functionAround, namesOn } from './source-text.js';

export type Move = keyof typeof MOVES | 'previousRule' | 'rule' | 'nextRule';

/** A rule that applied, and the index of its line in the trace. */
interface Stop {
  rule: Applied;
  at: number;
}

/** The files that have only containers and accessors, apart from `Log::is_up_to_date`. */
const CONTAINERS = /\/(entry|log|payload|ready|revision|rules|shared_vec|types|view)\.rs$/;
/** A method that takes no argument and has one line. */
const ACCESSOR = /^.*\(&?self\).*\n.*\n *\}$/;

/** The marked line and the selected rule of a trace that has at least one line. */
export class Cursor {
  readonly lines: TracedLine[];
  /** In the order in which their lines ran. Several rules can share a line. */
  readonly stops: Stop[];
  readonly #sources: LineTrace['sources'];
  /** The calls that hold a rule, directly or in a call of their own. */
  readonly #ruleCalls: Set<number>;
  at: number;
  /** It stays selected until the line of another rule is marked. */
  rule: Applied;

  /** `visit` is the line of the trace at which `selected` decided, if its line ran several times. */
  constructor(trace: LineTrace, applied: Applied[], selected: Applied, visit?: TracedLine) {
    this.lines = withoutMovedValues(trace);
    this.stops = stopsOf(this.lines, applied, visit && { rule: selected, at: trace.lines.indexOf(visit) });
    this.#sources = trace.sources;
    const active = this.stops.flatMap(({ at }) => callStack(this.lines, at));
    this.#ruleCalls = new Set(active.map((at) => (this.lines[at] as TracedLine).call));
    this.rule = selected;
    this.at = this.stop?.at ?? 0;
  }

  get line(): TracedLine {
    return this.lines[this.at] as TracedLine;
  }

  /** That of the selected rule. `undefined` if the trace lacks its line. */
  get stop(): Stop | undefined {
    return this.stops.find(({ rule }) => rule === this.rule);
  }

  /** The function of the marked line. */
  get source(): ReturnType<typeof functionAround> {
    return functionAround(this.#sources[this.line.file] ?? '', this.line.line);
  }

  get names(): Part[] {
    const { lines, firstLine } = this.source;
    return namesOn(lines[this.line.line - firstLine] ?? '', this.line.values);
  }

  /** What the previous line changed, with the calls that it made. */
  get changed(): { changes: Change[]; by: number } {
    const previous = this.lines[previousInCall(this.lines, this.at)];
    if (!previous) return { changes: [], by: 0 };
    return { changes: changesBetween(previous.values, this.line.values), by: previous.line };
  }

  can(move: Move): boolean {
    return this.#destination(move) !== undefined;
  }

  /** Returns whether the move was possible. */
  move(move: Move): boolean {
    const to = this.#destination(move);
    if (to) ({ at: this.at, rule: this.rule } = to);
    return to !== undefined;
  }

  #destination(move: Move): Stop | undefined {
    const { lines, stops, stop, at, line, rule } = this;
    if (move === 'previousRule')
      return stop?.at === at ? stops[stops.indexOf(stop) - 1] : stops.findLast((other) => other.at < at);
    if (move === 'nextRule')
      return stop?.at === at ? stops[stops.indexOf(stop) + 1] : stops.find((other) => other.at > at);
    const target = stop && lines[stop.at];
    if (move === 'rule' && (target?.file !== line.file || target.line !== line.line)) return stop;
    const to = move === 'rule' ? nextVisit(lines, at, line) : this.#lineAfter(move);
    if (to < 0) return undefined;
    return [stop, ...stops].find((other) => other?.at === to) ?? { rule, at: to };
  }

  #lineAfter(move: keyof typeof MOVES): number {
    if (move === 'into') return MOVES.into(this.lines, this.at, (i) => this.#isSkipped(i));
    return MOVES[move](this.lines, this.at, this.#ruleCalls);
  }

  /** Whether Into steps over the call that begins at this index. */
  #isSkipped(at: number): boolean {
    const { file, line, name, call } = this.lines[at] as TracedLine;
    if (name === 'Log::is_up_to_date' || this.#ruleCalls.has(call)) return false;
    if (name === 'Node::event' || CONTAINERS.test(file)) return true;
    return ACCESSOR.test(functionAround(this.#sources[file] ?? '', line).lines.join('\n'));
  }
}

/** Unless its stop is `known`, a rule that applied for the second time gets the second visit of its line. */
function stopsOf(lines: TracedLine[], applied: Applied[], known?: Stop): Stop[] {
  const stops = applied.flatMap((rule, position) => {
    if (rule === known?.rule) return known;
    if (!rule.place) return [];
    const { file, line } = sourceOf(rule.place);
    const visits = lines.flatMap((one, at) => (one.file === file && one.line === line ? at : []));
    const earlier = applied.slice(0, position).filter((one) => one.rule === rule.rule && one.place === rule.place);
    const at = visits[earlier.length] ?? visits.at(-1);
    return at === undefined ? [] : { rule, at };
  });
  return stops.sort((a, b) => a.at - b.at);
}
