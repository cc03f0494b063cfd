// The JSON lines that course/go-test/cli/hook writes. Times are simulated microseconds, and servers count from 0.
//
// To make a picture of a run, its seed runs a second time, with every event in its trace. The trace has no causes: a change of
// state is attributed to a message only if the server was handling just one of a fitting kind. Where the engine's sentence for
// an event would assume a correct server, the recorded run gives its own in `data.sentence`. The broken rule and its line are
// in the run's `display.goTest`.

/** The fields of a request or reply, with the lab's own names and in its order. */
export type Payload = [name: string, value: string][] | null;

interface Lines {
  start: { server: number };
  crash: { server: number };
  link: { from: number; to: number; up: boolean };
  send: {
    id: number;
    from: number;
    to: number;
    kind: 'RequestVote' | 'AppendEntries' | 'InstallSnapshot' | 'Other';
    method?: string;
    fields?: Payload;
    term?: number;
    lastLogIndex?: number;
    lastLogTerm?: number;
    prevLogIndex?: number;
    prevLogTerm?: number;
    leaderCommit?: number;
    entries?: number;
    lastIncludedIndex?: number;
    lastIncludedTerm?: number;
  };
  deliver: { id: number };
  reply: { id: number; term?: number; ok?: boolean; fields?: Payload };
  return: { id: number; ok: boolean };
  /** Only what has changed. `log` replaces the entries from an index on. */
  state: {
    server: number;
    term?: number;
    votedFor?: number;
    role?: 'follower' | 'candidate' | 'leader';
    commitIndex?: number;
    snapshotIndex?: number;
    log?: { from: number; entries: { term: number; command?: string }[] | null };
  };
  reading: { log: boolean; fields?: Record<string, string> };
  finding: { kind: string; message: string; server?: number; other?: number; term?: number; index?: number };
}

export type Line<T extends keyof Lines = keyof Lines> = { [K in T]: { type: K; time: number } & Lines[K] }[T];

/** The tester shuts all servers down within this time. */
const CLEANUP_US = 50_000;

/** The last line is incomplete if the process died while writing it. */
export const parseTrace = (text: string): Line[] =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));

/** A lab may hold any number, such as -1 for "none". A recorded run takes unsigned 32-bit integers. */
export const unsigned = (value = 0): number => Math.min(Math.max(value, 0), 0xffff_ffff);

/** Since 2025 the tester ends by shutting every server down, which would hide the state in which the test failed. */
export function withoutCleanup(lines: Line[]): Line[] {
  const running = new Set<number>();
  let lastCrash = 0;
  for (const line of lines) {
    if (line.type === 'start') running.add(line.server);
    if (line.type === 'crash' && running.delete(line.server)) lastCrash = line.time;
  }
  if (running.size > 0) return lines;
  const lastStart = lines.findLastIndex(({ type }) => type === 'start');
  const isFault = (line: Line) => line.type === 'crash' || (line.type === 'link' && !line.up);
  const first = lines.findIndex((line, i) => i > lastStart && isFault(line) && line.time >= lastCrash - CLEANUP_US);
  return lines.slice(0, first);
}
