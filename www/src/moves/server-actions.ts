// The table of what a user can do to one server. The ring's menu, Inspect and the challenges all offer an action if its row applies.

import { isMember, isVoter } from '../analysis/cluster/configurations.js';
import { type Action, type FrameServer, leaderOf } from '../analysis/index.js';
import { canCompact, isUp } from '../analysis/reach/connectivity.js';
import { ROLE, STATUS } from '../engine/frame.js';
import type { Run } from '../engine/run.js';
import type { Strings } from '../i18n/index.js';
import { languageIn } from '../util/language.js';

/** The server that an action is about, at the current step of a run. */
export interface Subject {
  run: Run;
  server: FrameServer;
  /** The leader that would get a membership change or a transfer. */
  leader: FrameServer | undefined;
}

/** The number that an action takes. */
export interface Parameter {
  initial: number;
  min: number;
  max: number;
  unit: '' | 'ms' | '%';
}

export interface ServerAction {
  label: { en: string; zh: string };
  parameter?: Parameter;
  /** `value` is that of the parameter. */
  action(subject: Subject, value: number, t: Pick<Strings, 'proposal'>): Action;
  /** Whether the action can change anything now. The server may still refuse it, and the page then says why. */
  applies(subject: Subject): boolean;
}

export const milliseconds = (initial: number, max: number, min = 0): Parameter => ({ initial, min, max, unit: 'ms' });
export const percent = (initial: number, max: number, min = 0): Parameter => ({ initial, min, max, unit: '%' });
export const toPermille = (percentage: number): number => Math.round(percentage * 10);
const entries = (initial: number): Parameter => ({ initial, min: 0, max: 1_000, unit: '' });

const always = (): boolean => true;
const isStarted = ({ server }: Subject): boolean => server.status !== STATUS.crashed;
const leads = ({ server }: Subject): boolean => isUp(server) && server.role === ROLE.leader;
const hasDataOnDisk = ({ server }: Subject): boolean => server.term > 0 || server.lastIndex > 0;

/** What the server is in the leader's configuration. It is `undefined` if there is no leader to ask. */
function standingOf({ run, server, leader }: Subject): 'voter' | 'learner' | 'outside' | undefined {
  if (!leader) return undefined;
  const { configuration } = run.inspect(leader.id);
  if (isVoter(configuration, server.id)) return 'voter';
  return isMember(configuration, server.id) ? 'learner' : 'outside';
}

const othersThan = ({ run, server }: Subject): number[] =>
  run.frame().servers.flatMap(({ id }) => (id === server.id ? [] : id));

/** More actions lists the rows in this order. A row that is named like a type of action decides for that type in a challenge. */
export const SERVER_ACTIONS = {
  snapshot: {
    label: { en: 'Take snapshot', zh: '生成快照' },
    action: ({ server }) => ({ type: 'snapshot', server: server.id }),
    applies: ({ server }) => canCompact(server),
  },
  snapshotKeeping: {
    label: { en: 'Take snapshot, keeping N entries', zh: '生成快照，保留 N 个条目' },
    parameter: entries(2),
    action: ({ server }, keep) => ({ type: 'snapshot', server: server.id, keep }),
    applies: ({ server }) => canCompact(server),
  },
  timeout: {
    label: { en: 'Time out', zh: '触发选举超时' },
    action: ({ server }) => ({ type: 'timeout', server: server.id }),
    applies: ({ server }) => isUp(server) && server.role !== ROLE.leader,
  },
  heartbeat: {
    label: { en: 'Send heartbeat', zh: '立即发心跳' },
    action: ({ server }) => ({ type: 'heartbeat', server: server.id }),
    applies: leads,
  },
  propose: {
    label: { en: 'Append an entry', zh: '追加一个条目' },
    action: ({ server }, _, t) => ({ type: 'propose', server: server.id, command: t.proposal(server.lastIndex + 1) }),
    applies: leads,
  },
  transfer: {
    label: { en: 'Transfer leadership here', zh: '移交领导权到此节点' },
    action: ({ server }) => ({ type: 'transferLeadership', target: server.id }),
    applies: (subject) => standingOf(subject) === 'voter' && subject.leader?.id !== subject.server.id,
  },
  addLearner: {
    label: { en: 'Add as learner', zh: '添加为 Learner' },
    action: ({ server }) => ({ type: 'changeMembership', addLearner: server.id }),
    applies: (subject) => standingOf(subject) === 'outside',
  },
  addVoter: {
    label: { en: 'Promote to voter', zh: '提升为投票成员' },
    action: ({ server }) => ({ type: 'changeMembership', addVoter: server.id }),
    applies: (subject) => standingOf(subject) === 'learner' || standingOf(subject) === 'outside',
  },
  demote: {
    label: { en: 'Demote to learner', zh: '降级为 Learner' },
    action: ({ server }) => ({ type: 'changeMembership', demote: server.id }),
    applies: (subject) => standingOf(subject) === 'voter',
  },
  remove: {
    label: { en: 'Remove', zh: '移出集群' },
    action: ({ server }) => ({ type: 'changeMembership', remove: server.id }),
    applies: (subject) => standingOf(subject) === 'voter' || standingOf(subject) === 'learner',
  },
  crash: {
    label: { en: 'Crash', zh: '宕机' },
    action: ({ server }) => ({ type: 'crash', server: server.id }),
    applies: isStarted,
  },
  cleanCrash: {
    label: { en: 'Crash after pending writes finish', zh: '写完磁盘后宕机' },
    action: ({ server }) => ({ type: 'crash', server: server.id, loseUnsynced: false }),
    applies: isStarted,
  },
  tear: {
    label: { en: 'Crash during a write, keeping N entries', zh: '写盘途中宕机，保留 N 个条目' },
    parameter: entries(1),
    action: ({ server }, kept) => ({ type: 'tear', server: server.id, entries: kept }),
    applies: isStarted,
  },
  restart: {
    label: { en: 'Restart', zh: '重启' },
    action: ({ server }) => ({ type: 'restart', server: server.id }),
    applies: ({ server }) => server.status === STATUS.crashed,
  },
  pause: {
    label: { en: 'Pause server', zh: '暂停节点' },
    action: ({ server }) => ({ type: 'pause', server: server.id }),
    applies: ({ server }) => isUp(server),
  },
  resume: {
    label: { en: 'Resume', zh: '恢复运行' },
    action: ({ server }) => ({ type: 'resume', server: server.id }),
    applies: ({ server }) => server.status === STATUS.paused,
  },
  isolate: {
    label: { en: 'Isolate', zh: '隔离' },
    action: (subject) => ({ type: 'partition', groups: [[subject.server.id], othersThan(subject)] }),
    applies: (subject) => {
      const [frame, { id }] = [subject.run.frame(), subject.server];
      return othersThan(subject).some((other) => !(frame.cut(id, other) && frame.cut(other, id)));
    },
  },
  setClockRate: {
    label: { en: 'Set the clock speed', zh: '设置时钟速率' },
    // The engine has no clock that stands still; that is a pause.
    parameter: percent(50, 400, 0.1),
    action: ({ server }, speed) => ({ type: 'setClockRate', server: server.id, permille: toPermille(speed) }),
    applies: always,
  },
  jumpClock: {
    label: { en: 'Move the clock forward or back', zh: '拨快或回拨时钟' },
    parameter: milliseconds(1_000, 60_000, -60_000),
    action: ({ server }, ms) => ({ type: 'jumpClock', server: server.id, ms }),
    applies: isStarted,
  },
  setDiskLatency: {
    label: { en: 'Set the disk latency', zh: '设置磁盘延迟' },
    parameter: milliseconds(20, 10_000),
    action: ({ server }, ms) => ({ type: 'setDiskLatency', server: server.id, ms }),
    applies: always,
  },
  unreliableFsync: {
    label: { en: 'Make fsync unreliable', zh: '让 fsync 不可靠' },
    action: ({ server }) => ({ type: 'setDiskLies', server: server.id, on: true }),
    applies: ({ server }) => !server.diskLies,
  },
  reliableFsync: {
    label: { en: 'Make fsync reliable', zh: '让 fsync 恢复可靠' },
    action: ({ server }) => ({ type: 'setDiskLies', server: server.id, on: false }),
    applies: ({ server }) => Boolean(server.diskLies),
  },
  setApplyLatency: {
    label: { en: 'Set the time to apply an entry', zh: '设置应用每个条目的耗时' },
    parameter: milliseconds(20, 10_000),
    action: ({ server }, ms) => ({ type: 'setApplyLatency', server: server.id, ms }),
    applies: always,
  },
  setRestoreLatency: {
    label: { en: 'Set the time to restore a snapshot', zh: '设置从快照恢复的耗时' },
    parameter: milliseconds(1_000, 10_000),
    action: ({ server }, ms) => ({ type: 'setRestoreLatency', server: server.id, ms }),
    applies: always,
  },
  wipe: {
    label: { en: 'Wipe disk', zh: '清空磁盘' },
    action: ({ server }) => ({ type: 'wipe', server: server.id }),
    applies: hasDataOnDisk,
  },
  force: {
    label: { en: 'Force recovery', zh: '强制恢复' },
    action: ({ server }) => ({ type: 'force', servers: [server.id] }),
    applies: hasDataOnDisk,
  },
} satisfies Record<string, ServerAction>;

export type ServerActionName = keyof typeof SERVER_ACTIONS;

export const labelOf = (name: ServerActionName, { tag }: { tag: string }): string =>
  SERVER_ACTIONS[name].label[languageIn(tag)];

/** `undefined` if the run has no such server. */
export function subjectOf(run: Run, id: number): Subject | undefined {
  const frame = run.frame();
  const server = frame.servers[id - 1];
  return server && { run, server, leader: leaderOf(frame) };
}

const MEMBERSHIP_CHANGES = ['addLearner', 'addVoter', 'demote', 'remove'] as const;

/** Whether the row of an action applies. It is `undefined` if the action has no row, as when it names no server. */
export function actionApplies(action: Action | { type: 'isolate'; server: number }, run: Run): boolean | undefined {
  const named = 'server' in action && action.server ? subjectOf(run, action.server) : undefined;
  if (!named) return undefined;
  const { type } = action;
  /** A request names the leader as its `server`, and is about another server. */
  const requestApplies = (name: ServerActionName, id: number): boolean => {
    const subject = subjectOf(run, id);
    return leads(named) && subject !== undefined && SERVER_ACTIONS[name].applies({ ...subject, leader: named.server });
  };
  if (type === 'transferLeadership') return requestApplies('transfer', action.target);
  if (type === 'changeMembership') {
    const change = MEMBERSHIP_CHANGES.find((name) => name in action);
    return change ? requestApplies(change, Reflect.get(action, change)) : leads(named);
  }
  if (type === 'setDiskLies') return SERVER_ACTIONS[action.on ? 'unreliableFsync' : 'reliableFsync'].applies(named);
  return type in SERVER_ACTIONS ? SERVER_ACTIONS[type as ServerActionName].applies(named) : undefined;
}
