// The words that a playable figure needs before the first move.

import { languageIn } from '../util/language.js';

const en = {
  moves: 'Your moves',
  names: {
    crash: 'Crash',
    restart: 'Restart',
    resume: 'Resume',
    write: 'Write',
    read: 'Read',
    partition: 'Partition',
    heal: 'Heal',
    snapshot: 'Snapshot',
    reset: 'Reset',
  },
  unavailable: {
    tooFewVoters: 'A partition needs at least three servers that vote.',
    noLeader: 'There is no leader to cut off.',
    nothingToCompact: 'No running server has anything new to put into a snapshot.',
  },
  tapServer: 'Tap a server to crash it.',
  tapToRestart: 'Tap a server to restart it.',
  pressButton: 'Try a button below.',
  loading: 'Loading the simulator…',
  notLoaded: 'The simulator did not load. You can still watch.',
};

const zh: typeof en = {
  moves: '你的操作',
  names: {
    crash: '宕机',
    restart: '重启',
    resume: '恢复运行',
    write: '写入',
    read: '读取',
    partition: '网络分区',
    heal: '恢复网络',
    snapshot: '快照',
    reset: '重置',
  },
  unavailable: {
    tooFewVoters: '至少要有三个有投票权的节点才能分区。',
    noLeader: '现在没有可隔离的 Leader。',
    nothingToCompact: '运行中的节点都没有可写入快照的新日志。',
  },
  tapServer: '点击一个节点，让它宕机。',
  tapToRestart: '点击一个节点，让它重启。',
  pressButton: '试试下面的按钮。',
  loading: '正在加载模拟器…',
  notLoaded: '模拟器加载失败，这张交互图仍可播放。',
};

export const moveLabels = ({ tag }: { tag: string }): typeof en => ({ en, zh })[languageIn(tag)];
