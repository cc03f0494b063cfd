// Sentences about reads, and about the other requests that add nothing to the log.

import { type Phrase, say } from './phrases.js';
import type { Step } from './step.js';

export const describeRequest = (step: Step): Phrase | undefined =>
  step.quote('refused') ??
  confirmedRead(step) ??
  step.quote('returned', 'readsConfirmed') ??
  startedRead(step) ??
  step.quote('readWaiting', 'redirected', 'resent', 'asked', 'called');

/** For a request that fails as a side effect of something else, such as a truncation. */
export function describeFailure(step: Step): Phrase | undefined {
  const [answer] = step.all('returned');
  return answer && answer.client !== null && answer.outcome !== 'ok' ? step.quote('returned') : undefined;
}

function confirmedRead(step: Step): Phrase | undefined {
  const { me, from, message } = step;
  if (!step.find('readsConfirmed') || !message || !step.isOn('readIndex')) return undefined;
  const answer = step.quote('returned');
  if (!answer) return undefined;
  if (message.kind === 'ReadIndexReply')
    return say(
      `${me} has reached ${from}’s read index. ${answer.en}`,
      `${me} 已应用到 ${from} 给出的 readIndex。${answer.zh}`,
    );
  return say(
    `Enough voters confirm that ${me} still leads. ${answer.en}`,
    `足够多的投票成员确认 ${me} 仍是 Leader。${answer.zh}`,
  );
}

function startedRead(step: Step): Phrase | undefined {
  const { me, message, sent } = step;
  const asked = step.find('asked') ?? step.find('called') ?? step.find('resent');
  const isRead = message?.kind === 'ReadIndex' || (asked?.client != null && asked.ask === 'get');
  if (!isRead || !step.isOn('readIndex')) return undefined;
  if (sent.some(({ kind }) => kind === 'AppendEntries'))
    return say(
      `${me} gets a read, and first sends heartbeats to check that it still leads.`,
      `${me} 收到读请求，先发心跳确认自己仍是 Leader。`,
    );
  const leader = sent.find(({ kind }) => kind === 'ReadIndex')?.to;
  if (!leader) return undefined;
  return say(
    `${me} gets a read, and first asks ${step.name(leader)} what is committed.`,
    `${me} 收到读请求，先向 ${step.name(leader)} 询问 readIndex。`,
  );
}
