version: 1
id: task-failed-command
title: { en: Send the same compare-and-set twice, zh: 同一个 CAS 发两次 }
lessons: [failed-command]
brief:
  en: x is 2 on every server. Change it to 3 with a compare-and-set. Then send the same command as a new request, and watch the logs.
  zh: 每个节点上都是 x = 2。用 CAS 把它改成 3，再把同一条命令作为新请求发一次，留意日志的变化。
start: { lesson: failed-command, step: 3, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
highlight: state
allow:
  - { type: clientCas, client: a, key: x, expected: ["1", "2"], value: "3", server: 1 }
goal:
  - reach: { type: state, server: 1, key: x, value: "3" }
    en: Change x to 3.
    zh: 把 x 改成 3。
  - move: { type: clientCas, expected: "2" }
    en: Send the same command again.
    zh: 再发一次同样的命令。
  - reach: { type: operation, client: a, outcome: ok }
    en: Let it play until the client has its answer.
    zh: 继续运行，直到客户端收到响应。
  - en: What became of the repeated command?
    zh: 重复的那条命令结果如何？
    answer:
      - en: S1 refused it without appending it
        zh: S1 直接拒绝，没有追加到日志
        reason:
          en: Look at the last entry of each log. The comparison is made only when an entry is applied.
          zh: 看看各节点日志的最后一个条目。比较要到应用条目时才进行。
      - { en: "It was committed, and changed nothing", zh: 它被提交了，但没有改变状态, correct: true }
      - en: It was committed, and then rolled back
        zh: 它被提交了，随后又被回滚
        reason:
          en: A committed entry is never removed. It is still in every log.
          zh: 已提交的条目不会被撤销，它仍在每个节点的日志里。
hints:
  - en: The command succeeds only if it expects the current value, 2. Let it play after each request.
    zh: 期望值等于当前值 2 时命令才会成功。每发一次请求，都要继续运行。
solution:
  - { type: clientCas, client: a, key: x, expected: "2", value: "3", server: 1 }
  - wait
  - { type: clientCas, client: a, key: x, expected: "2", value: "3", server: 1 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: Both copies of the command were appended and committed. The first found x = 2 and set it to 3. The second found x = 3 and changed nothing. Every server makes the same comparison in the same state, so all reach the same result (§2).
  zh: 两条相同的命令都被追加到日志并提交了。第一条看到 x = 2，把它改成 3；第二条看到 x = 3，什么也没改。每个节点都在相同的状态下做相同的比较，所以结果一致（§2）。
  event: { kind: returned, data: { matched: false } }
