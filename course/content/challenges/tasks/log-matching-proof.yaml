version: 1
id: task-log-matching-proof
title:
  en: Try to leave a gap in a log
  zh: 试着在日志里留下空洞
lessons: [log-matching-proof]
brief:
  en: All three logs match up to index 2, and each AppendEntries carries one entry. Propose two more commands, and try to give S2 the second without the first.
  zh: 三份日志在索引 2 之前（含）完全一致，每条 AppendEntries 只带一个条目。请再提议两条命令，试着让 S2 只收到第二条。
start:
  lesson: log-matching-proof
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: propose, server: 1, command: [x=2, x=3] }
  - { type: drop, message: { kind: AppendEntries, from: 1, to: 2 } }
goal:
  - reach:
      type: all
      conditions:
        - { type: entry, server: 1, index: 4 }
        - { type: not, condition: { type: entry, server: 2, index: 3 } }
        - { type: progress, leader: 1, follower: 2, nextIndex: 3 }
    en: Send entries 3 and 4, lose entry 3 on its way to S2, and let S1 find out.
    zh: 发出条目 3 和 4，让发往 S2 的条目 3 丢失，并等到 S1 发现。
  - en: Where is entry 4 on S2 now?
    zh: 现在条目 4 在 S2 的什么位置？
    answer:
      - en: At index 4, after a gap
        zh: 在索引 4，前面留着空洞
        reason:
          en: S2 accepts an entry only if it has the one at `prevLogIndex`.
          zh: S2 必须有 `prevLogIndex` 处的条目，才会接受新条目。
      - en: "Nowhere: S2 has not accepted it"
        zh: 哪里都不在：S2 没有接受它
        correct: true
      - en: At index 3, the next free place
        zh: 在下一个空位，即索引 3
        reason:
          en: An entry has the same index in every log.
          zh: 同一个条目在所有日志中的索引都相同。
  - reach: { type: entry, server: 2, index: 4 }
    en: Let S2 catch up.
    zh: 让 S2 追上来。
deadEnds:
  - when: { type: entry, server: 2, index: 3 }
    during: [1]
    en: S2 has entry 3, so there can be no gap. Undo, propose both commands, and drop the first message before you wait.
    zh: S2 已经有了条目 3，不会再出现空洞。请撤销，提议两条命令，先丢弃第一条消息再等待。
hints:
  - en: Propose x = 2 and drop its message to S2. Then propose x = 3 and let it play.
    zh: 提议 x = 2，丢弃它发往 S2 的消息，再提议 x = 3 并继续运行。
solution:
  - { type: propose, server: 1, command: x=2 }
  - { type: drop, message: { kind: AppendEntries, from: 1, to: 2 } }
  - { type: propose, server: 1, command: x=3 }
  - wait
  - { type: answer, option: 2 }
  - wait
explanation:
  en: Entry 4 comes with `prevLogIndex` = 3, which S2 lacked, so S2 could not accept it. S1 went back and sent entry 3 and then entry 4. A log only ever grows from a matching prefix, which is the induction step of the proof (§5.3).
  zh: 条目 4 带着 `prevLogIndex` = 3，而 S2 没有条目 3，所以不能接受。S1 回退后依次重发了条目 3 和 4。日志只会在一致的前缀之后增长，这正是证明中的归纳步骤（§5.3）。
  event: { kind: appendRejected, server: 2 }
