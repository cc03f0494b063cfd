// Sentences about wipes, forced recoveries, crashes, pauses and lost messages.

import type { LossReason } from '../../engine/catalog/types.js';
import { messageNoun, type Phrase, say } from './phrases.js';
import type { Step } from './step.js';

export const describeFault = (step: Step): Phrase | undefined =>
  operatorAction(step) ?? serverFault(step) ?? lostMessage(step);

function operatorAction(step: Step): Phrase | undefined {
  const action = step.find('acted');
  if (action?.type === 'wipe') {
    const name = step.name(action.server);
    return say(
      `${name}’s disk is wiped: it loses its term, its vote and its log.`,
      `${name} 的磁盘被清空，任期、投票记录和日志全部丢失。`,
    );
  }
  if (action?.type !== 'force') return undefined;
  const names = action.servers.map((id) => step.name(id));
  const voters = say(
    `${names.join(', ')} the only ${names.length === 1 ? 'voter' : 'voters'}`,
    `投票成员只剩 ${names.join('、')}`,
  );
  return action.atSnapshot
    ? say(`A forced recovery from the last snapshot makes ${voters.en}.`, `从最近的快照强制恢复，${voters.zh}。`)
    : say(`A forced recovery makes ${voters.en}.`, `强制恢复后，${voters.zh}。`);
}

function serverFault(step: Step): Phrase | undefined {
  const { me } = step;
  if (step.find('crashed'))
    return (
      step.quote('torn', 'forgotten') ??
      say(`${me} crashes, and keeps only what is on its disk.`, `${me} 宕机，只留下已持久化的状态。`)
    );
  if (step.find('restarted')) {
    const { term } = step.server;
    return say(
      `${me} restarts from its disk, as a follower in term ${term}.`,
      `${me} 从磁盘恢复状态，重启为任期 ${term} 的 Follower。`,
    );
  }
  const action = step.find('acted');
  if (action?.type !== 'pause' && action?.type !== 'resume') return undefined;
  const name = step.name(action.server);
  return (
    step.quote('refused') ??
    (action.type === 'pause'
      ? say(`${name} pauses, and handles nothing until it resumes.`, `${name} 暂停，恢复前不处理任何消息。`)
      : say(`${name} resumes.`, `${name} 恢复运行。`))
  );
}

function lostMessage(step: Step): Phrase | undefined {
  const action = step.find('acted');
  if (action && !('message' in action)) return undefined;
  const [lost, ...others] = step.all('lost');
  if (!lost || others.length > 0 || step.events.some(({ kind }) => kind !== 'lost' && kind !== 'acted'))
    return undefined;
  const [from, to, noun] = [step.name(lost.from), step.name(lost.to), messageNoun(lost)];
  const reasons: Record<LossReason, Phrase> = {
    crashed: say(`lost: ${to} is down`, `${to} 已宕机，收不到`),
    cut: say('lost: the link is cut', `链路已断开，${to} 收不到`),
    dropped: say('dropped', `消息被丢弃，${to} 收不到`),
    chance: say('lost to random packet loss', `网络随机丢包，${to} 收不到`),
    full: say('lost: too many messages are in flight', `在途消息过多，${to} 收不到`),
  };
  const why = reasons[lost.reason];
  return say(`${from}’s ${noun.en} to ${to} is ${why.en}.`, `${why.zh} ${from} 的${noun.zh}。`);
}
