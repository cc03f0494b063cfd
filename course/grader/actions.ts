// An action of a trial in words.

import type { Action, Target, Text } from './types.js';

function sentences(action: Action, name: (target: Target | undefined, language: 0 | 1) => string): [string, string] {
  const server = 'server' in action ? action.server : undefined;
  const en = name(server, 0);
  const zh = name(server, 1);
  switch (action.type) {
    case 'timeout':
      return [`${en} times out`, `${zh} 选举超时`];
    case 'propose':
      return [`propose "${action.command}" at ${en}`, `向 ${zh} 发送命令 "${action.command}"`];
    case 'compact':
      return [`${en} takes a snapshot`, `${zh} 生成快照`];
    case 'crash': {
      const count = action.afterEffects;
      if (count === undefined) return [`${en} crashes`, `${zh} 宕机`];
      const effects = count === 0 ? 'before its first effect' : `after ${count} ${count === 1 ? 'effect' : 'effects'}`;
      return [
        `${en} will crash inside a call, ${effects}`,
        `${zh} 将在某次调用中途宕机（已完成 ${count} 个 ctx 操作）`,
      ];
    }
    case 'restart':
      return [`${en} restarts`, `${zh} 重启`];
    case 'partition': {
      const names = (language: 0 | 1) => [...new Set(action.servers)].map((id) => name(id, language));
      return [`partition ${names(0).join(', ')} from the others`, `网络分区：隔离 ${names(1).join('、')}`];
    }
    case 'heal':
      return ['heal all links', '恢复所有链路'];
    case 'duplicate':
      return [
        `duplicate the messages in flight, ${action.afterMs} ms later`,
        `复制在途消息，副本晚 ${action.afterMs} ms 到达`,
      ];
    case 'delay':
      return [`delay the messages in flight by ${action.afterMs} ms`, `把在途消息延迟 ${action.afterMs} ms`];
    case 'drop':
      return ['drop the messages in flight', '丢弃在途消息'];
    default: {
      const [verb, chinese] = { cut: ['drop', '丢弃'], hold: ['hold', '暂扣'], release: ['release', '放行'] }[
        action.type
      ];
      const { from, to } = action;
      return [
        `${verb} all messages${from ? ` from ${name(from, 0)}` : ''}${to ? ` to ${name(to, 0)}` : ''}`,
        `${chinese}${from ? `从 ${name(from, 1)} ` : ''}${to ? `发往 ${name(to, 1)} 的` : from ? '发出的' : ''}所有消息`,
      ];
    }
  }
}

/** An action of a trial in words, such as "S2 times out". */
export function describeAction(action: Action): Text {
  const [en, zh] = sentences(action, (target, language) =>
    target === 'leader' ? (language === 0 ? 'the leader' : 'Leader') : `S${target}`,
  );
  return { en, zh };
}
