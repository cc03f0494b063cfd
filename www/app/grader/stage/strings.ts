import type { Language } from '../../../src/i18n/index.js';

const en = {
  yourRun: 'Your code',
  failedTest: 'Failed test',
  testRun: 'Test run',
  noteRun: 'Note',
  withFields: (text: string, fields: string, isDerived: boolean) =>
    `${text}${isDerived ? ' (index derived from the request)' : ''} { ${fields} }`,
  derived: (text: string) => `${text} (derived by the host)`,
  scripted: 'The test holds, delivers or makes up the messages.',
  actions: 'Act on the cluster',
  actHint: 'Click a server or a link to act on it.',
  write: 'Write',
  writeHint: 'Proposes a command to the leader (W)',
  servers: (count: number) => `${count} servers`,
  serversLabel: 'Start again with another number of servers',
  views: { logs: 'Logs', events: 'Events', diagram: 'Diagram', inspect: 'State', console: 'Console' },
  noLeader: 'There is no leader to write to. Click a server to write there anyway.',
  hasFailed: 'The run ends with this failure. Rewind to act earlier, or fix your code and run it again.',
  onlyInRun: 'This is the run of a test. Run your code to act on the cluster by hand.',
  atLimit: (seconds: number) => `A run ends after ${seconds} simulated seconds.`,
  isIdle: 'Nothing happens after this step: no timer fires and no message arrives.',
  recording: 'Running your code…',
  stop: 'Stop',
  noCall: 'Your code is not called in this step.',
  debug: 'Debug this call',
  noDebugger: 'The debugger cannot step into a module. What it prints appears under Console.',
  debugging: 'Replaying to the call. The debugger pauses in my-raft.js; resume there (F8) when you are done.',
  debugged: 'The call has returned. Breakpoints that you set in my-raft.js apply to the next call that you debug.',
  needsTools:
    'The debugger did not pause. Open the browser’s developer tools (F12, or Cmd+Option+I on macOS), then choose “Debug this call” again. Breakpoints must be active.',
  noOutput: 'Nothing was printed up to this step. What your code passes to console.log appears here.',
  earlierLines: (count: number) => `${count} earlier lines are not shown. Rewind to see them.`,
  step: (step: number) => `step ${step}`,
};

export type StageStrings = typeof en;

const zh: StageStrings = {
  yourRun: '你的代码',
  failedTest: '未通过的测试',
  testRun: '测试的运行',
  noteRun: '提醒',
  withFields: (text, fields, isDerived) => `${text}${isDerived ? '（索引由请求推得）' : ''} { ${fields} }`,
  derived: (text) => `${text}（由宿主推得）`,
  scripted: '消息由测试暂扣、投递或构造。',
  actions: '操作集群',
  actHint: '点击节点或链路即可操作。',
  write: '写入',
  writeHint: '向 Leader 提交一条命令（W）',
  servers: (count) => `${count} 个节点`,
  serversLabel: '换一个节点数重新运行',
  views: { logs: '日志', events: '事件', diagram: '时空图', inspect: '状态', console: '控制台' },
  noLeader: '当前没有 Leader。可以点击某个节点，直接向它写入。',
  hasFailed: '运行到这个错误为止。可以回退后再操作，或修改代码后重新运行。',
  onlyInRun: '这是测试的运行记录。要手动操作集群，请直接运行你的代码。',
  atLimit: (seconds) => `一次运行最长 ${seconds} 秒（模拟时间）。`,
  isIdle: '这一步之后没有任何事件：没有定时器触发，也没有消息送达。',
  recording: '正在运行你的代码…',
  stop: '停止',
  noCall: '这一步没有调用你的代码。',
  debug: '调试这次调用',
  noDebugger: '调试器无法单步进入模块。模块打印的内容会显示在“控制台”里。',
  debugging: '正在重放到这次调用。调试器会停在 my-raft.js 中，调试完后请按 F8 继续。',
  debugged: '调用已返回。在 my-raft.js 中设置的断点，下次调试时仍然有效。',
  needsTools:
    '调试器没有暂停。请先打开浏览器的开发者工具（F12，macOS 上为 Cmd+Option+I）并保持断点启用，再点击“调试这次调用”。',
  noOutput: '到这一步为止没有输出。代码中 console.log 的内容会显示在这里。',
  earlierLines: (count) => `更早的 ${count} 行未显示，回退即可查看。`,
  step: (step) => `第 ${step} 步`,
};

export const WORDS: Record<Language, StageStrings> = { en, zh };
