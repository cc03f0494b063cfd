// Adds to a failure what its run showed: the state of the servers, the input of a call, a goroutine that was left behind.

import { capitalize } from '../../../www/src/util/capitalize.js';
import { ms } from '../problems/wording.js';
import { textOf } from '../problems.js';
import { ownFields, quote } from '../simulation/validate.js';
import type { World } from '../simulation/world.js';
import type { Blame, Call, Cluster, Problem, Server, Stage, Text } from '../types.js';
import { symptomsOf } from './symptoms.js';

const MAX_SYMPTOMS = 4;

interface Stall {
  /** The number of the first call from which progress was expected. */
  since: number;
  /** The servers that could reach each other; all by default. */
  group?: number[];
  /** Used if the run shows no symptom. */
  blame?: Blame | null;
}

/** Ends a run that made no progress. Its first symptom joins the text, and decides the hint and the blamed call. */
export function failStalled(cluster: Cluster, problem: Problem, { since, group, blame }: Stall): never {
  const servers = Array.from({ length: cluster.servers }, (_, at) => cluster.server(at + 1));
  const connected = servers.filter(({ id }) => group?.includes(id) ?? true);
  const [first, ...others] = symptomsOf(cluster, connected, cluster.calls.slice(since)).slice(0, MAX_SYMPTOMS);
  const observed = [
    ...others.map(({ text }) => textOf(text)),
    ...servers.map((server) => stateOf(server, cluster.stage, connected.includes(server))),
  ];
  if (!first) return cluster.fail({ ...problem, observed }, blame);
  const { hint, rules, overrides, lesson } = first.advice;
  // A test that provokes this very symptom knows more about its cause.
  const keepsHint = problem.hint && problem.rule && rules.includes(problem.rule) && !overrides?.includes(problem.code);
  const advice = keepsHint ? {} : { hint: textOf(hint), rule: rules[0], lesson };
  const text = textOf([problem.text.en, problem.text.zh], first.text);
  return cluster.fail({ ...problem, ...advice, text, observed }, first.call ? { call: first.call.number } : blame);
}

function stateOf({ id, state, lastApplied }: Server, stage: Stage, isConnected: boolean): Text {
  const { role, currentTerm, lastIndex, commitIndex, snapshot } = state;
  const parts = [[`${role} in term ${currentTerm}`, `${capitalize(role)}，任期 ${currentTerm}`]];
  if (stage > 1)
    parts.push([
      `last index ${lastIndex}, commitIndex ${commitIndex}, applied up to ${lastApplied}`,
      `最后索引 ${lastIndex}，commitIndex ${commitIndex}，已应用到 ${lastApplied}`,
    ]);
  if (snapshot.index > 0) parts.push([`snapshot up to ${snapshot.index}`, `快照到 ${snapshot.index}`]);
  if (!isConnected) parts.push(['cut off by the test', '被测试隔离']);
  return {
    en: `S${id}: ${parts.map(([en]) => en).join(', ')}.`,
    zh: `S${id}：${parts.map(([, zh]) => zh).join('，')}。`,
  };
}

export function triggerOf({ packet, timer, atMs }: Call): Text | undefined {
  if (timer !== null)
    return { en: `the timer ${quote(timer)} at ${ms(atMs)}`, zh: `${ms(atMs)} 时触发的定时器 ${quote(timer)}` };
  if (!packet) return undefined;
  const { from, message } = packet;
  const fields = `{ ${[`term: ${message.term}`, ownFields(message)].filter(Boolean).join(', ')} }`;
  return {
    en: `${message.type} from S${from} at ${ms(atMs)}: ${fields}`,
    zh: `${ms(atMs)} 时来自 S${from} 的 ${message.type}：${fields}`,
  };
}

/** An idle goroutine is harmless. It is taken for the cause only if `incomplete`, a call that left work undone, started it. */
export function withGoroutine(problem: Problem, { hosts, calls }: World, incomplete: Call | undefined): Problem {
  const all = hosts.flatMap(({ goroutine }) => goroutine ?? []);
  const found = all.find(({ call }) => call === incomplete?.number) ?? all[0];
  const call = found && calls[found.call];
  if (!call) return problem;
  const { place } = found;
  const fact = textOf([
    `At ${ms(call.atMs)}, ${call.handler} of S${call.server} started a goroutine${place && ` (${place})`} that outlived the call. No goroutine runs between calls.`,
    `${ms(call.atMs)} 时，S${call.server} 的 ${call.handler} 启动了一个 goroutine${place ? `（${place}）` : ''}，调用返回时它还没有结束。两次调用之间，goroutine 不会运行。`,
  ]);
  const isCause = call === incomplete || (problem.observed && call.handler !== 'constructor');
  if (!isCause) return { ...problem, observed: [fact, ...(problem.observed ?? [])] };
  const hint = textOf([
    'Do the work before the handler returns, without the go statement. Send does not block, and SetTimer schedules later work.',
    '去掉 go 语句，在处理函数返回之前完成工作。Send 不会阻塞；需要稍后执行的工作请用 SetTimer。',
  ]);
  return { ...problem, text: textOf([problem.text.en, problem.text.zh], [fact.en, fact.zh]), hint };
}
