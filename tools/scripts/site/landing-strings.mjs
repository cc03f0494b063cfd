// The words of the landing page. They may contain HTML.

const en = {
  headline: 'Learn Raft by breaking it',
  intro: 'Raft keeps the same data on several servers, even when some fail.',
  challenge: 'Try to lose a confirmed write.',
  logs: 'Logs',
  sandbox: 'Open the Sandbox',
  noScript: 'The live cluster needs JavaScript and WebAssembly. You can read the lessons without them.',
  picture: 'Five connected servers. S1 is the leader, and each server has a copy of x = 1.',
  why: 'Why can’t you lose it?',
  fiveMinutes: 'Raft in five minutes',
  real: 'A real Raft in <b>Rust</b>, running here as <b>WebAssembly</b>.',
  course: {
    title: 'Follow the course',
    lessons: (/** @type {number} */ count) => `${count} short lessons`,
    puzzles: (/** @type {number} */ count) => `${count} puzzles between them`,
    chapter: (/** @type {number} */ number) => `Chapter ${number}`,
    /** @type {(count: string, total: number) => string} */
    progress: (count, total) => `${count} of ${total} parts finished`,
    puzzle: 'Puzzle',
    finished: 'finished',
    start: 'Start the course',
    resume: 'Continue: ',
  },
  embed: {
    link: 'Embed it',
    title: 'Embed a cluster in a post',
    note: 'You write what happens. Your readers can play it.',
    manual: 'How to embed',
    action: 'Edit this figure',
    result: 'The figure that it makes',
    caption: 'S2 takes over, and still has the write.',
    picture: 'S1 has crashed. S2 leads term 2, and its log has x = 1.',
  },
  debug: {
    link: 'Debug it',
    title: 'Stop at a line of Rust',
    note: 'With Chrome’s developer tools open, press “Debug this”, then “Step out” (Shift+F11, or Cmd+Shift+; on a Mac). On a phone, or without those tools, press “Step through” in the Algorithm panel.',
    manual: 'How to debug',
    action: 'Open this run',
    paused: (/** @type {number} */ line) => `Paused at line ${line}`,
    variables: 'Variables',
    stack: 'Call stack',
    /** @type {(refusal: typeof import('./landing-rust.mjs').REFUSAL) => string} */
    caption: ({ server, values: { candidate, term, earlier_vote } }) =>
      `S${server} refuses S${candidate} its vote for term ${term}: it already voted for S${earlier_vote} in this term.`,
  },
  host: {
    link: 'Host it',
    title: 'Host your own copy',
    note: 'This site is a folder of static files.',
    manual: 'How to host',
    comment: 'then upload dist/',
  },
  lessons: {
    title: (/** @type {number} */ count) => `All ${count} lessons`,
    note: 'Each answers one question.',
    search: 'Search, or ask a question',
  },
  footer: {
    version: (/** @type {string} */ version) => `Version ${version} · MIT or Apache-2.0`,
    privacy: 'Everything runs in your browser.',
    learn: 'Learn',
    experiment: 'Experiment',
    use: 'Use',
    paper: 'The Raft paper',
    build: 'Build your own Raft',
    embed: 'Embed a figure',
    debugging: 'Debugging',
  },
};

/** @type {typeof en} */
const zh = {
  headline: '动手制造故障，学懂&nbsp;Raft',
  intro: 'Raft 让多个节点保存同一份数据，少数节点宕机也照常运行。',
  challenge: '你能弄丢一次已确认的写入吗？',
  logs: '日志',
  sandbox: '打开沙盒',
  noScript: '运行集群需要 JavaScript 和 WebAssembly，课程文字可以直接阅读。',
  picture: '五个互相连通的节点：S1 是 Leader，每个节点都存有 x = 1。',
  why: '为什么就是丢不了？',
  fiveMinutes: '五分钟看懂 Raft',
  real: '真实的 Raft：用 <b>Rust</b> 编写，以 <b>WebAssembly</b> 运行。',
  course: {
    title: '跟着课程学',
    lessons: (count) => `${count} 节短课`,
    puzzles: (count) => `穿插 ${count} 道谜题`,
    chapter: (number) => `第 ${number} 章`,
    progress: (count, total) => `已完成 ${count} / ${total} 关`,
    puzzle: '谜题',
    finished: '已完成',
    start: '开始第一课',
    resume: '继续：',
  },
  embed: {
    link: '嵌入文章',
    title: '把集群嵌入文章',
    note: '写几行文字描述场景，读者就能动手操作。',
    manual: '如何嵌入（英文）',
    action: '编辑交互图',
    result: '生成的交互图',
    caption: 'S2 接任 Leader，写入没有丢失。',
    picture: 'S1 已宕机。S2 是任期 2 的 Leader，日志里有 x = 1。',
  },
  debug: {
    link: '单步调试',
    title: '单步调试 Rust 源码',
    note: '打开 Chrome 开发者工具，点击“调试此事件”，再点击“跳出”（Shift+F11，Mac 上为 Cmd+Shift+;）。在手机上或没有开发者工具时，可点击“算法”面板中的“逐行执行”。',
    manual: '如何调试（英文）',
    action: '打开这次运行',
    paused: (line) => `已在第 ${line} 行暂停`,
    variables: '变量',
    stack: '调用栈',
    caption: ({ server, values: { candidate, term, earlier_vote } }) =>
      `S${server} 拒绝给 S${candidate} 投票：它在任期 ${term} 已经投给了 S${earlier_vote}。`,
  },
  host: {
    link: '自行部署',
    title: '自己部署一份',
    note: '整个网站就是一个静态文件目录。',
    manual: '如何部署（英文）',
    comment: '然后上传 dist/',
  },
  lessons: {
    title: (count) => `全部 ${count} 节课`,
    note: '每节课回答一个问题。',
    search: '搜索，或直接提问',
  },
  footer: {
    version: (version) => `版本 ${version} · MIT 或 Apache-2.0`,
    privacy: '所有内容都在浏览器本地运行。',
    learn: '学习',
    experiment: '实验',
    use: '使用',
    paper: 'Raft 论文',
    build: '自己实现 Raft',
    embed: '嵌入交互图',
    debugging: '调试（英文）',
  },
};

export const STRINGS = { en, zh };

/** The example of the section on embedding, in the text form. @param {keyof typeof STRINGS} language */
export const postText = (language) => `servers 3
allow crash write
elect S1
write x = 1
crash S1
elect S2
> ${STRINGS[language].embed.caption}
`;
