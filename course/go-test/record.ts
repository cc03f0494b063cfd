// Writes a Go lab's trace as a recorded run, with every change of state and the messages of the last seconds.

import { MAX_SERVERS } from '../../www/src/engine/arguments.js';
import type { Target } from '../../www/src/scenario/presentation/highlight.js';
import { RunWriter } from '../../www/src/scenario/recorded/writer.js';
import { lastMessages, withMoves } from './packets.js';
import { Replay } from './replay.js';
import { type Line, parseTrace, unsigned, withoutCleanup } from './trace.js';

export interface LabRun {
  test: string;
  seed: number;
  /** The run ends at the trace's finding of this kind. Without one, it ends where the test fails or ends. */
  kind?: string | undefined;
  /** The time of the test's first failure, in microseconds. */
  failedAt?: number | undefined;
  /** The caption of the last step. */
  caption: string;
  /** What go-test's page shows above the run. */
  report?: { rule?: string | undefined; lesson?: string | undefined; place?: string | undefined };
}

/** The tester waits ten seconds for an agreement, so this includes the start of that wait. */
const WINDOW_US = 12_000_000;
const MAX_MESSAGES = 2_000;
const SEQUENCE_MESSAGES = 30;

/** Returns `undefined` if the trace has no cluster that can be drawn. */
export function recordLabRun(
  trace: string,
  { test, seed, kind, failedAt, caption, report }: LabRun,
): string | undefined {
  const lines = parseTrace(trace);
  const size = lines.reduce((most, line) => (line.type === 'start' ? Math.max(most, line.server + 1) : most), 0);
  if (size === 0 || size > MAX_SERVERS) return undefined;
  const finding = lines.find((line): line is Line<'finding'> => line.type === 'finding' && line.kind === kind);
  // The hook holds a finding back until its reading of the log is confirmed, so only the time gives its place.
  const events = lines.filter(({ type }) => type !== 'finding');
  const last = finding ?? withoutCleanup(events).findLast(({ time }) => time <= (failedAt ?? time));
  if (!last) return undefined;
  const all = withMoves(finding ? [...events, finding] : events, size);
  const items = all.slice(0, all.indexOf(last) + 1);
  const sent = items.filter(({ type }) => type === 'sent');
  const messagesFrom = Math.max(last.time - WINDOW_US, sent.at(-MAX_MESSAGES)?.time ?? 0);

  const hasLog = lines.findLast((line) => line.type === 'reading')?.log ?? false;
  const replay = new Replay(size, hasLog, messagesFrom);
  const title = { en: `${test}, seed ${seed}`, zh: `${test}，种子 ${seed}` };
  const writer = new RunWriter({ id: 'go-test', title, cluster: { servers: size, seed } });
  writer.add(replay.takeStep(0));
  let step = 0;
  for (const [i, item] of items.entries()) {
    replay.apply(item);
    if (finding && item === finding) replay.markFinding(finding);
    // The tester disconnects a server link by link.
    const continues = item.type === 'link' && items[i + 1]?.type === 'link';
    if (continues || (!replay.hasChanges && item !== last)) continue;
    writer.add(replay.takeStep(item.time));
    step++;
  }
  const highlight = finding ? targetsOf(finding, size) : [];
  const text = withOmissions(caption, hasLog, messagesFrom);
  const names = Array.from({ length: size }, (_, i) => `S${i}`);
  const named = highlight.flatMap((target) => (target.kind === 'server' ? target.id : []));
  const servers = named.length > 0 ? named : names.map((_, i) => i + 1);
  const drawn = items.filter(({ time }) => time >= messagesFrom);
  const { ids, from } = lastMessages(drawn, servers, SEQUENCE_MESSAGES);
  const display = { names, sequenceMessages: ids, goTest: { ...report, servers: named, sequenceFromMs: from / 1000 } };
  return writer.text({
    moments: [{ number: 1, step, timeMs: last.time / 1000, text, highlight }],
    display,
  });
}

function withOmissions(caption: string, hasLog: boolean, messagesFrom: number) {
  const text = { en: caption, zh: caption };
  if (!hasLog) {
    text.en += ' (Logs and commitIndex were not read.)';
    text.zh += '（未读取日志和 commitIndex。）';
  }
  if (messagesFrom > 0) {
    const seconds = (messagesFrom / 1e6).toFixed(1);
    text.en += ` (Messages before ${seconds} s are omitted.)`;
    text.zh += `（已省略 ${seconds} 秒之前的消息。）`;
  }
  return text;
}

function targetsOf({ server = -1, other = -1, index }: Line<'finding'>, size: number): Target[] {
  const servers = [server, other].filter((one) => one >= 0 && one < size);
  const targets = servers.map((one): Target => ({ kind: 'server', id: one + 1 }));
  const entry = unsigned(index);
  return entry > 0 ? [...targets, { kind: 'entries', server: null, first: entry, last: entry }] : targets;
}
