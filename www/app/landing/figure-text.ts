// The attributes, the scenario and the captions of the landing page's figure.

import type { Language } from '../../src/i18n/index.js';

/** The figure waits at its first caption until the visitor makes a move. */
export const FIGURE = { allow: 'crash write partition', controls: 'none', start: '1', speed: '0.07', loading: 'eager' };

const CAPTIONS = {
  en: [
    'S1 is the leader, and has confirmed x = 1.',
    'S1 is down. The others stop hearing its heartbeats, and their timers run down.',
    'They elect a new leader, which already has x = 1.',
    'Writes continue, because four of five servers are a majority.',
    'S1 restarts as a follower and catches up. Nothing was lost.',
  ],
  zh: [
    'S1 是 Leader，已确认写入 x = 1。',
    'S1 宕机了。其他节点收不到心跳，选举定时器陆续走向超时。',
    '它们选出了新的 Leader，x = 1 就在它的日志里。',
    '五个节点还剩四个，仍是多数派，写入照常进行。',
    'S1 重启后成为 Follower，补齐了日志。数据没有丢失。',
  ],
};

/** For this long after the first caption, there are only heartbeats. It is a multiple of their interval, so that it can loop. */
export const HEARTBEATS_MS = 100;

/** The scenario of the landing page's figure, in the text form. What follows the first caption is shown if the engine cannot be loaded. */
export function story(language: Language): string {
  const [replicated, crashed, elected, continued, recovered] = CAPTIONS[language];
  return `servers 5
timeouts 250ms 450ms
elect S1
write x = 1
wait 100ms
> ${replicated}
wait ${HEARTBEATS_MS + 25}ms
crash S1
> ${crashed}
wait for leader
> ${elected}
wait 200ms
write x = 2
> ${continued}
wait 200ms
restart S1
wait 100ms
> ${recovered}`;
}
