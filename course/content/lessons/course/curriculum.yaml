# The order of the lessons. Every built-in scenario has one topic, and is either on the core path or under one of its lessons.

core:
  - single-point-of-failure
  - normal-operation
  - first-election
  - split-vote
  - quorum-overlap
  - split-brain
  - consistency-check
  - election-restriction
  - figure-8
  - stale-read
  - install-snapshot
  - joint-consensus

# On the path, each core lesson is followed by its puzzles. A puzzle there needs only what the stops before it have taught.
puzzles:
  split-vote: [tie-the-vote]
  split-brain: [two-leaders]
  election-restriction: [elect-s3, lose-a-write, shorter-log-wins]
  figure-8: [rescue-a-write, build-figure-8]
  stale-read: [serve-a-stale-read]
  install-snapshot: [force-a-snapshot]
  joint-consensus: [split-the-cluster]

# The step of a main run that introduces each mark. Before it, the path hides the mark (www/src/figure/untaught.css).
marks:
  index: { lesson: normal-operation, step: 2 }
  messageName: { lesson: normal-operation, step: 2 }
  commit: { lesson: normal-operation, step: 4 }
  commitIndex: { lesson: normal-operation, step: 5 }
  lastApplied: { lesson: normal-operation, step: 6 }
  term: { lesson: first-election, step: 2 }
  matchIndex: { lesson: consistency-check, step: 6 }

# The chapters of the path. Each begins at a core lesson. The first page pictures it with one view of a run in the text form.
course:
  - from: single-point-of-failure
    title: { en: Leaders and votes, zh: Leader 与选票 }
    view: ring
    picture: |
      servers 3
      elect S1 nowait
      wait for vote
      > S2 and S3 send their votes to S1.
  - from: quorum-overlap
    title: { en: Majorities, zh: 多数派 }
    view: ring
    picture: |
      elect S1
      partition S1 S2 | S3 S4 S5
      elect S4
      > S1 and S4 both lead, on two sides of a partition.
  - from: consistency-check
    title: { en: Logs that differ, zh: 日志不一致 }
    view: logs
    picture: |
      logs 1 1 3 4 4 | 1 1 3 4 | 1 1 | 1 1 3 3 3 | 1 2 2 2
      > Five logs that start alike and end differently.
  - from: figure-8
    title: { en: Commits and reads, zh: 提交与读请求 }
    view: logs
    picture: |
      rule no-op off
      elect S1
      append A
      crash S1
      restart S1
      elect S1
      partition S1 S2
      append B
      crash S1
      elect S5
      isolate S5
      append C
      crash S5
      partition S1 S2 S3
      restart S1
      timeout S1
      elect S1
      isolate S1
      append D
      > B is on a majority, and is not committed.
  - from: install-snapshot
    title: { en: A changing cluster, zh: 变化中的集群 }
    view: ring
    picture: |
      servers 3
      elect S1
      add S4 as learner
      add S5 as learner
      > S4 and S5 join as learners.

# The topics of all lessons.
chapters:
  - id: replicas
    en: Logs and replicas
    zh: 日志与副本
    lessons: [one-log-one-order, failed-command, replay-after-crash, runaway-leader, replicas-are-not-throughput]
  - id: persistence
    en: Persistence
    zh: 持久化
    lessons:
      [forget-the-vote, forget-the-term, ack-before-fsync, wiped-disk, persist-when-talking, fsync-ceiling, commit-before-own-fsync]
  - id: majorities
    en: Majorities and partitions
    zh: 多数派与网络分区
    lessons:
      [single-point-of-failure, two-servers, two-f-plus-one, no-majority-no-progress, majority-lost, quorum-overlap, split-brain,
       partition-heals, raft-and-cap]
  - id: election
    en: Leader election
    zh: Leader 选举
    lessons:
      [first-election, three-outcomes, election-timer-reset, split-vote, redraw-every-time, higher-term-wins, old-terms-are-ignored,
       rejoining-disrupts, isolated-leader, timeout-bounds, one-way-link, leaderless-costs-more]
  - id: replication
    en: Log replication
    zh: 日志复制
    lessons:
      [normal-operation, slow-follower, consistency-check, next-and-match, fast-backup, figure-7, only-truncate-on-conflict,
       leader-append-only]
  - id: safety
    en: Safety
    zh: 安全性
    lessons:
      [election-restriction, figure-8, figure-8-e, why-no-op, indirect-commit, stored-is-not-committed, commit-then-crash,
       dirty-minority-leader, network-blip, leader-completeness-proof, log-matching-proof]
  - id: clients
    en: Clients and reads
    zh: 客户端与读请求
    lessons:
      [success-failure-unknown, not-the-leader, executed-twice, stale-read, read-index, lease-and-clock, read-before-no-op,
       follower-reads, zookeeper-sessions, consistency-ladder, linearizable-or-not]
  - id: snapshots
    en: Snapshots
    zh: 快照
    lessons:
      [snapshot-is-the-table, compaction, install-snapshot, copy-on-write, stale-snapshot, snapshot-carries-config,
       snapshot-carries-sessions]
  - id: membership
    en: Membership changes
    zh: 成员变更
    lessons:
      [two-majorities, joint-consensus, one-at-a-time, one-at-a-time-bug, catch-up-first, leader-removes-itself,
       removed-server-disrupts, learners, transfer-leadership]
  - id: contrast
    en: Other designs
    zh: 其他复制方案
    lessons: [raft-vs-paxos, write-all, async-primary, read-write-quorums, byzantine]
  - id: incidents
    en: Real incidents
    zh: 真实故障案例
    lessons: [case-partial-partition, case-ack-before-sync, case-stale-after-election]

deeper:
  single-point-of-failure: [two-servers, replay-after-crash, replicas-are-not-throughput, write-all, async-primary]
  normal-operation:
    [one-log-one-order, slow-follower, not-the-leader, ack-before-fsync, persist-when-talking, fsync-ceiling, runaway-leader,
     commit-before-own-fsync, leaderless-costs-more, failed-command, case-ack-before-sync]
  first-election: [three-outcomes, election-timer-reset, higher-term-wins, old-terms-are-ignored, forget-the-vote, forget-the-term]
  split-vote: [redraw-every-time, timeout-bounds]
  quorum-overlap: [two-f-plus-one, no-majority-no-progress, majority-lost, read-write-quorums, byzantine]
  split-brain: [partition-heals, network-blip, isolated-leader, rejoining-disrupts, one-way-link, case-partial-partition]
  consistency-check: [next-and-match, fast-backup, figure-7, only-truncate-on-conflict, leader-append-only, log-matching-proof]
  election-restriction: [commit-then-crash, dirty-minority-leader, leader-completeness-proof, wiped-disk, raft-vs-paxos]
  figure-8: [why-no-op, figure-8-e, indirect-commit, stored-is-not-committed]
  stale-read:
    [linearizable-or-not, read-index, lease-and-clock, read-before-no-op, follower-reads, success-failure-unknown,
     executed-twice, zookeeper-sessions, consistency-ladder, raft-and-cap, case-stale-after-election]
  install-snapshot:
    [snapshot-is-the-table, compaction, copy-on-write, stale-snapshot, snapshot-carries-config, snapshot-carries-sessions]
  joint-consensus:
    [two-majorities, one-at-a-time, one-at-a-time-bug, learners, catch-up-first, leader-removes-itself,
     removed-server-disrupts, transfer-leadership]
