version: 1
id: shorter-log-wins
title: { en: Win with the shorter log, zh: 日志更短，照样得票 }
level: medium
lessons: [election-restriction, dirty-minority-leader]
brief:
  en: A server votes only for a candidate whose log is at least as up-to-date as its own. Still, get S1 to vote for a candidate with *fewer* entries than it has. No server times out unless you tell it to.
  zh: 节点只会投票给日志至少和自己一样新的 Candidate。请设法让 S1 把票投给一个条目比它*更少*的 Candidate。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
allow:
  - timeout
  - isolate
  - heal
  - { type: propose, command: x=1 }
goal:
  - reach:
      type: any
      conditions:
        - type: all
          conditions:
            - { type: voted, server: 1, candidate: 2 }
            - { type: role, server: 2, role: candidate }
            - type: any
              conditions:
                - { type: all, conditions: [{ type: entry, server: 1, index: 3 }, { type: not, condition: { type: entry, server: 2, index: 3 } }] }
                - { type: all, conditions: [{ type: entry, server: 1, index: 4 }, { type: not, condition: { type: entry, server: 2, index: 4 } }] }
                - { type: all, conditions: [{ type: entry, server: 1, index: 5 }, { type: not, condition: { type: entry, server: 2, index: 5 } }] }
        - type: all
          conditions:
            - { type: voted, server: 1, candidate: 3 }
            - { type: role, server: 3, role: candidate }
            - type: any
              conditions:
                - { type: all, conditions: [{ type: entry, server: 1, index: 3 }, { type: not, condition: { type: entry, server: 3, index: 3 } }] }
                - { type: all, conditions: [{ type: entry, server: 1, index: 4 }, { type: not, condition: { type: entry, server: 3, index: 4 } }] }
                - { type: all, conditions: [{ type: entry, server: 1, index: 5 }, { type: not, condition: { type: entry, server: 3, index: 5 } }] }
    en: S1 votes for a candidate whose log is shorter than its own
    zh: S1 投票给日志比自己短的 Candidate
  - { limit: 3, of: [propose], en: Propose at most 3 commands, zh: 最多提议 3 条命令 }
hints:
  - en: Voters compare the term of the last entry first. The length only breaks a tie.
    zh: 投票时先比较最后一个条目的任期，任期相同才比较长度。
  - en: Let S1 collect two entries that nobody else gets. Meanwhile elect S2, which appends a no-op of term 2.
    zh: 让 S1 攒下两个别人收不到的条目，同时让 S2 当选，它会追加一个任期 2 的 no-op。
  - en: Then heal the network and time out S3 at once, before S2 repairs the log of S1.
    zh: 然后恢复网络，趁 S2 还没修复 S1 的日志，立刻让 S3 超时。
solution:
  - { type: isolate, server: 1 }
  - { type: propose, server: 1, command: x=1 }
  - { type: propose, server: 1, command: x=1 }
  - { type: timeout, server: 2 }
  - wait
  - heal
  - { type: timeout, server: 3 }
  - wait
explanation:
  en: The log whose last entry has the later term is more up-to-date, whatever its length (§5.4.1). A leader that is cut off can append any number of entries without committing one. If length decided, that server could win and overwrite committed entries.
  zh: 最后一个条目的任期更大，日志就更新，与长度无关（§5.4.1）。被隔离的 Leader 可以不停追加条目，却一个也提交不了。如果按长度比较，它就可能当选，进而覆盖已提交的条目。
  event: { kind: voteGranted, server: 1 }
