// The strings of the help sheet.

import { languageIn } from '../../util/language.js';

const en = {
  title: 'Keyboard shortcuts',
  hint: 'Shortcuts work while the playground has the focus. On its own page they also work while nothing has it.',
  debugging:
    'To debug a step, pause and open Algorithm. Step through follows its lines of Rust, and Debug this stops at them in the browser’s developer tools.',
  groups: [
    {
      title: 'Playback',
      keys: [
        ['Space K', 'Play or pause'],
        ['← →', 'One step back or forward; the Sandbox skips steps that show nothing'],
        ['Shift ← →', 'Exactly ten steps; forward stops at a breakpoint'],
        ['J Shift+J', 'Next or previous change; skips heartbeats'],
        ['Home End', 'Go to the start or the end; End stops at a breakpoint'],
        [', .', 'Previous or next election, fault or violation'],
        ['N', 'Run to the next breakpoint'],
        ['Ctrl+Z Ctrl+Shift+Z', 'Undo or redo your last action'],
        ['F', 'Start a new branch here'],
        ['?', 'Show these shortcuts'],
      ],
    },
    {
      title: 'Cluster',
      keys: [
        ['1–9', 'Select a server'],
        ['↑ ↓', 'In the cluster view: next server, message or link'],
        ['C', 'Crash or restart the selected server'],
        ['T', 'Fire its election timeout'],
        ['P', 'Partition: pick one side, then press Enter'],
        ['M', 'Put the focused or selected server on that side'],
        ['L', 'Edit a link: cut, latency, loss'],
        ['H', 'Heal all links'],
        ['W', 'Send the request of Tools → Request; at first a write'],
        ['Q', 'Show or hide the quorums'],
        ['Y', 'Explain the selection, and why nothing is happening'],
      ],
    },
    {
      title: 'Logs and Lab',
      keys: [
        ['← → ↑ ↓ Page Home End', 'Logs: move by entry, by page, to the first or last'],
        ['← → ↑ ↓', 'Diagram: along a lane, to the cause, along a message'],
        ['+ − 0 [ ]', 'Diagram: zoom, fit, start and end of a range'],
        ['O Enter', 'Diagram: unfold an idle stretch, go to the moment'],
        ['+ − 0', 'Client history: zoom, fit'],
        ['F2 Delete', 'Branches: rename, delete (Ctrl+Z restores)'],
      ],
    },
  ] as { title: string; keys: [keys: string, effect: string][] }[],
};

const zh: typeof en = {
  title: '键盘快捷键',
  hint: '焦点在演示区内时快捷键生效；在独立页面上，没有任何元素获得焦点时也生效。',
  debugging:
    '调试某一步：暂停后打开“算法”。“逐行执行”可逐行查看 Rust 代码，“调试此事件”则在浏览器开发者工具中停在对应的代码行。',
  groups: [
    {
      title: '播放',
      keys: [
        ['Space K', '播放或暂停'],
        ['← →', '后退或前进一步；沙盒会跳过没有可见变化的步骤'],
        ['Shift ← →', '正好十步；前进时遇到断点即停'],
        ['J Shift+J', '下一个或上一个变化，跳过心跳'],
        ['Home End', '跳到开头或结尾；End 遇到断点即停'],
        [', .', '上一个或下一个选举、故障、违例'],
        ['N', '运行到下一个断点'],
        ['Ctrl+Z Ctrl+Shift+Z', '撤销或重做上一个操作'],
        ['F', '从此处新建分支'],
        ['?', '显示快捷键'],
      ],
    },
    {
      title: '集群',
      keys: [
        ['1–9', '选择节点'],
        ['↑ ↓', '在集群图中切换节点、消息或链路'],
        ['C', '让所选节点宕机或重启'],
        ['T', '触发它的选举超时'],
        ['P', '网络分区：选出一侧后按 Enter'],
        ['M', '把当前节点加入分区的一侧'],
        ['L', '编辑链路：切断、延迟、丢包'],
        ['H', '恢复所有链路'],
        ['W', '发送“工具 → 请求”中的请求，默认是写入'],
        ['Q', '显示或隐藏多数派'],
        ['Y', '解释所选对象，以及集群为何没有进展'],
      ],
    },
    {
      title: '日志与实验室',
      keys: [
        ['← → ↑ ↓ Page Home End', '日志：逐条、逐页移动，跳到首条或末条'],
        ['← → ↑ ↓', '时空图：沿泳道移动、跳到起因、沿消息移动'],
        ['+ − 0 [ ]', '时空图：缩放、显示全程、设置范围的起止'],
        ['O Enter', '时空图：展开空闲时段、跳到该时刻'],
        ['+ − 0', '客户端历史：缩放、显示全程'],
        ['F2 Delete', '分支：重命名、删除（Ctrl+Z 恢复）'],
      ],
    },
  ],
};

export const stringsOf = ({ tag }: { tag: string }): typeof en => ({ en, zh })[languageIn(tag)];
