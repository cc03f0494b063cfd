keywords: [Figure 7, Fig 7, log inconsistency, log repair, missing entries, extra entries, 图 7, 图7, 日志不一致, 日志修复]

runs:
  main:
    label: { en: S1 is elected, zh: S1 当选 }
    steps:
      - &logs
        at: { line: heal }
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6] }, { type: log, server: 2, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6] }, { type: log, server: 3, terms: [1, 1, 1, 4] }, { type: log, server: 4, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] }, { type: log, server: 5, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] }] }
        highlight: "S1#10 S4#11 S5#11-12"
        en: These are the logs of Figure 7. S1 is its top row, and S2 to S7 are (a) to (f). Compared with S1, (a) S2 and (b) S3 lack entries, while (c) S4 and (d) S5 have extra ones.
        zh: 这就是图 7 的日志：S1 是最上面一行，S2 到 S7 依次是 (a) 到 (f)。与 S1 相比，(a) S2 和 (b) S3 缺少条目，(c) S4 和 (d) S5 多出条目。
      - at: { afterMs: 100 }
        claim: { type: all, conditions: [{ type: log, server: 6, terms: [1, 1, 1, 4, 4, 4, 4] }, { type: log, server: 7, terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] }] }
        highlight: "S6#6-7 S7#4-11"
        en: (e) S6 and (f) S7 have both problems. Each was once a leader, S6 in term 4 and S7 in terms 2 and 3, and crashed with entries that nobody else had received.
        zh: (e) S6 和 (f) S7 两种问题都有。它们都当过 Leader（S6 在任期 4，S7 在任期 2 和 3），宕机时留下了没复制出去的条目。
      - at: { line: after-timeout-s7 }
        predict:
          en: A winner needs four of seven votes. Can (f) S7, with 11 entries, be elected?
          zh: 当选需要七票中的四票。有 11 个条目的 (f) S7 能当选吗？
          options:
            - { en: "Yes, only one log is longer", zh: 能，只有一份日志比它长 }
            - { en: "No, nobody else would vote for it", zh: 不能，没有别的节点会投给它, correct: true }
          reason:
            en: Voters compare the last entry's term first, and length only on a tie. S7's log ends in term 3, the lowest of all.
            zh: 投票先比较最后一个条目的任期，相同时才比长度。S7 的日志以任期 3 结尾，是所有节点中最低的。
        rule: voteLog
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: log, server: 7, terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] }] }
        highlight: "S3#4 S6#7 S7#11 vote:S7>S3"
        en: (b), (e) and (f) fail in pre-vote, a trial election. A server votes only for a log at least as up to date as its own. So (f) could get only its own vote, (b) also that of (f), and (e) those of (b) and (f). Winning takes four.
        zh: (b)、(e)、(f) 先后在 Pre-Vote（试探性选举）中失败。节点只投给不比自己旧的日志，所以算上自己，(f) 最多一票，(b) 两票（加上 f），(e) 三票（加上 b、f），而当选需要四票。
      - at: { line: s1-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 8 }, { type: voted, server: 2, candidate: 1 }, { type: voted, server: 3, candidate: 1 }, { type: voted, server: 6, candidate: 1 }, { type: voted, server: 7, candidate: 1 }, { type: not, condition: { type: voted, server: 4, candidate: 1 } }, { type: not, condition: { type: voted, server: 5, candidate: 1 } }] }
        highlight: "votes vote:S1>S4"
        main: logs
        en: S1 wins term 8 with the votes of (a), (b), (e) and (f). (c) and (d) refuse, because their logs are more up to date. A leader need not have the most up-to-date log.
        zh: S1 靠 (a)、(b)、(e)、(f) 的票赢得任期 8。(c) 和 (d) 的日志较新，所以拒绝了它。可见 Leader 的日志不必是全集群最新的。
      - at: { line: propose-8, afterMs: 4 }
        rule: appendCommand
        claim: { type: log, server: 1, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }
        highlight: "S1#11 S4#11 S5#11-12"
        en: S1 appends an entry at index 11. For each follower it will move `nextIndex` back to where the logs agree, and send everything after that. Conflicting entries will be deleted.
        zh: S1 在索引 11 追加了一个条目。它会为每个 Follower 回退 `nextIndex`，找到日志一致的位置，再发送之后的全部条目。冲突的条目将被截断。
      - at: { line: converged }
        rule: truncate
        claim: { type: all, conditions: [{ type: converged }, { type: log, server: 5, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }, { type: log, server: 7, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }, { type: not, condition: { type: violation } }] }
        highlight: "#11"
        en: All seven logs now equal S1's. (a) and (b) were filled in, and (c) to (f) lost their conflicting entries, even those of term 7. None of those had been committed.
        zh: 七份日志现在都与 S1 相同。(a)、(b) 补齐了条目，(c) 到 (f) 的冲突条目被截断，连任期 7 的也不例外。这些条目都不曾提交。
    takeaway:
      en: "S1, (a), (c) and (d) can win, because each is at least as up to date as a majority; (b), (e) and (f) cannot (§5.4.1). The winner repairs every log in the same way: find the last matching entry and replace what follows (§5.3, Figure 7)."
      zh: S1、(a)、(c)、(d) 的日志不比某个多数派旧，都能当选；(b)、(e)、(f) 则不能（§5.4.1）。当选者修复日志的方法只有一种：找到最后一个匹配的条目，替换其后的内容（§5.3，图 7）。

  a-leads:
    steps:
      - *logs
      - at: { line: timeout-s2, when: { type: role, server: 2, role: candidate }, afterMs: 4 }
        rule: startElection
        claim: { type: all, conditions: [{ type: term, server: 2, term: 8 }, { type: log, server: 2, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6] }] }
        highlight: "S2 S2#9"
        en: This time (a) S2 times out first. Its log ends at index 9 in term 6, so it is behind S1, (c) and (d). It needs every one of the other three votes.
        zh: 这次 (a) S2 最先超时。它的日志止于索引 9、任期 6，比 S1、(c)、(d) 都旧，所以剩下的三票一张也不能少。
      - at: { line: s2-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 8 }, { type: voted, server: 3, candidate: 2 }, { type: voted, server: 6, candidate: 2 }, { type: voted, server: 7, candidate: 2 }, { type: not, condition: { type: voted, server: 1, candidate: 2 } }, { type: not, condition: { type: voted, server: 4, candidate: 2 } }, { type: not, condition: { type: voted, server: 5, candidate: 2 } }] }
        highlight: "votes S1#10"
        main: logs
        en: "(b), (e) and (f) end in terms below 6 and vote for it: four of seven. S2 lacks index 10, but only three servers store that entry, so it cannot have been committed."
        zh: (b)、(e)、(f) 的最后任期都小于 6，都投给了它，正好四票。S2 缺少索引 10，但那个条目只有三份副本，不可能已经提交。
    takeaway:
      en: (a) can win with the votes of (b), (e) and (f). A leader may lack entries that others have, but never a committed one (§5.4.1, Figure 7).
      zh: (a) 可以靠 (b)、(e)、(f) 的票当选。Leader 可以缺少别人有的条目，但绝不会缺少已提交的条目（§5.4.1，图 7）。

  c-leads:
    steps:
      - *logs
      - at: { line: timeout-s4, when: { type: role, server: 4, role: candidate }, afterMs: 4 }
        rule: startElection
        claim: { type: all, conditions: [{ type: term, server: 4, term: 8 }, { type: log, server: 4, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] }] }
        highlight: "S4 S4#11"
        en: This time (c) S4 is the candidate for term 8. Its log ends in term 6, like those of S1 and (a). With equal last terms the longer log is more up to date, and S4's is longer.
        zh: 这次由 (c) S4 竞选任期 8。它的日志与 S1、(a) 一样以任期 6 结尾。最后任期相同时，较长的日志较新，而 S4 的更长。
      - at: { line: s4-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 8 }, { type: voted, server: 1, candidate: 4 }, { type: voted, server: 2, candidate: 4 }, { type: voted, server: 3, candidate: 4 }, { type: voted, server: 6, candidate: 4 }, { type: voted, server: 7, candidate: 4 }, { type: not, condition: { type: voted, server: 5, candidate: 4 } }] }
        highlight: "votes S4#11 vote:S4>S5"
        main: logs
        en: Everyone votes for S4 except (d), whose log ends in term 7. S4's entry at index 11, which S1 would have overwritten, now stays in the leader's log.
        zh: 除了以任期 7 结尾的 (d)，所有节点都投给了 S4。换作 S1 当选，S4 索引 11 上的条目会被覆盖，现在它留在了 Leader 的日志里。
    takeaway:
      en: (c) can get every vote but that of (d). Whether an uncommitted entry survives depends on who wins the election (§5.4.1, Figure 7).
      zh: 除了 (d)，(c) 能拿到所有节点的票。未提交的条目能否保留，取决于谁当选（§5.4.1，图 7）。

  d-leads:
    steps:
      - *logs
      - at: { line: timeout-s5, when: { type: role, server: 5, role: candidate }, afterMs: 4 }
        rule: startElection
        claim: { type: all, conditions: [{ type: term, server: 5, term: 8 }, { type: log, server: 5, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] }] }
        highlight: "S5 S5#11-12"
        en: This time (d) S5 times out first. Its log ends in term 7, later than any other, so no server has a reason to refuse.
        zh: 这次 (d) S5 最先超时。它的日志以任期 7 结尾，比谁都新，没有节点有理由拒绝它。
      - at: { line: s5-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 5, term: 8 }, { type: voted, server: 1, candidate: 5 }, { type: voted, server: 2, candidate: 5 }, { type: voted, server: 3, candidate: 5 }, { type: voted, server: 4, candidate: 5 }, { type: voted, server: 6, candidate: 5 }, { type: voted, server: 7, candidate: 5 }] }
        highlight: "votes S5#11-12"
        main: logs
        en: All seven vote for S5. A leader never deletes its own entries, so the two from term 7 stay, although no other server has them yet.
        zh: 七个节点都投给了 S5。Leader 从不删除自己的条目，所以任期 7 的两个条目得以保留，尽管别的节点都还没有。
    takeaway:
      en: "(d) has the most up-to-date log and can get every vote. It has no special right to lead, though: S1, (a) or (c) wins if it asks first (§5.4.1, Figure 7)."
      zh: (d) 的日志最新，能拿到全部选票。但它并没有优先权：S1、(a) 或 (c) 先发起选举，同样能当选（§5.4.1，图 7）。
