// Sentences about actions on links and on single messages.

import { type Action, isSpare } from '../../analysis/index.js';
import { exactMs, percent } from '../../engine/wording/notation.js';
import { messageNoun, NOTHING, type Phrase, say, timeRange } from './phrases.js';
import type { Step } from './step.js';

export function describeNetworkAction(step: Step, action: Action): Phrase | undefined {
  if ('message' in action) return messageAction(step, action);
  const ends =
    'a' in action &&
    action.a &&
    action.b &&
    `${step.name(action.a)} ${action.oneWay ? '→' : '↔'} ${step.name(action.b)}`;
  const link = ends ? say(`the link ${ends}`, `链路 ${ends} `) : say('every link', '所有链路');
  const subject = ends ? `The link ${ends}` : 'Every link';
  switch (action.type) {
    case 'heal':
      return say('The network heals.', '网络恢复。');
    case 'partition':
      return partition(step);
    case 'cut':
      return say(`${subject} is cut.`, `${link.zh}断开。`);
    case 'mend':
      return say(`${subject} is reconnected.`, `${link.zh}恢复。`);
    case 'holdLink':
      return say(`Messages on ${link.en} are now held.`, `${link.zh}开始暂扣消息。`);
    case 'releaseLink':
      return say(`Messages on ${link.en} are no longer held.`, `${link.zh}不再暂扣消息。`);
    case 'flap': {
      const [up, down] = [exactMs(action.upMs), exactMs(action.downMs)];
      return say(
        `${subject} now flaps: up for ${up}, down for ${down}.`,
        `${link.zh}开始抖动：连通 ${up}，断开 ${down}。`,
      );
    }
    case 'setLatency': {
      const time = timeRange(action.minMs, action.maxMs);
      return say(`Messages now take ${time} on ${link.en}.`, `${link.zh}的延迟变为 ${time}。`);
    }
    case 'setLoss': {
      if (action.permille === 0) return say(`Random packet loss is now off on ${link.en}.`, `${link.zh}不再随机丢包。`);
      const rate = percent(action.permille);
      return say(`${subject} now loses ${rate} of its messages.`, `${link.zh}的丢包率变为 ${rate}。`);
    }
    case 'setDuplication': {
      if (action.permille === 0)
        return say(`Message duplication is now off on ${link.en}.`, `${link.zh}不再产生重复消息。`);
      const rate = percent(action.permille);
      return say(`${subject} now duplicates ${rate} of its messages.`, `${link.zh}的消息重复率变为 ${rate}。`);
    }
    default:
      return undefined;
  }
}

/** Earlier cuts remain, so there may be more sides than the action has groups. */
function partition(step: Step): Phrase {
  const reach = step.readReach();
  const { servers } = step.after.frame();
  const drawn = reach.sidesOfCuts(servers.filter((server) => !isSpare(server)));
  const sides = drawn.length > 1 ? drawn : reach.sidesOfCuts(servers);
  if (sides.length === 1) return say('The partition separates no servers.', '这次分区没有隔开任何节点。');
  const list = (comma: string) => sides.map((side) => side.map(({ id }) => step.name(id)).join(comma)).join(' | ');
  const more = sides.some((side) => reach.isMajority(side))
    ? NOTHING
    : say(' No side has a majority.', '任何一侧都不构成多数派。');
  return say(`The network is partitioned: ${list(', ')}.${more.en}`, `发生网络分区：${list('、')}。${more.zh}`);
}

function messageAction(step: Step, action: Extract<Action, { message: unknown }>): Phrase | undefined {
  if (action.type === 'deliver') return undefined;
  const time = action.type === 'delay' ? exactMs(action.ms) : '';
  const fate = {
    drop: say('dropped', '被丢弃'),
    duplicate: say('duplicated', '被复制了一份'),
    delay: say(`delayed by ${time}`, `被延迟 ${time}`),
    hold: say('held', '被暂扣'),
    release: say('released', '已放行'),
  }[action.type];
  const selector = action.message;
  const message =
    step.find('duplicated') ?? step.after.messages({ payloads: false }).find(({ id }) => id === selector)?.data;
  // A script selects a message by a pattern, which need not name its ends.
  const ends = message ?? (typeof selector === 'object' ? selector : undefined);
  if (!ends?.from || !ends.to) return say(`A message is ${fate.en}.`, `一条消息${fate.zh}。`);
  const [from, to] = [step.name(ends.from), step.name(ends.to)];
  const noun = message ? messageNoun(message) : say('message', '消息');
  return say(
    `${from}’s ${noun.en} to ${to} is ${fate.en}.`,
    `${from} 发给 ${to} 的${noun.zh.replace(/\w$/, '$& ')}${fate.zh}。`,
  );
}
