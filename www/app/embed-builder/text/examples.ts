// The example texts. The page opens with the first.

import type { Language } from '../../../src/i18n/index.js';

const PARTIAL_CUT = 'cut S4 S1; cut S4 S3; cut S4 S5; cut S5 S3; cut S5 S2';

/** Each line is written once, as `English ¦ 中文` where the two differ. The first line is the example's name. */
const EXAMPLES = [
  `Partition ¦ 网络分区
servers 5
show rows caption
elect S1
> S1 wins the election. ¦ > S1 当选 Leader。
partition S1 S2 | S3 S4 S5
write x = 1
> S1 reaches only S2, so it cannot commit. ¦ > S1 只能连到 S2，无法提交。
elect S3
write x = 2
heal
> The new leader overwrites x = 1. ¦ > 新 Leader 覆盖了 x = 1。`,
  `Playable ¦ 读者可操作
servers 5
allow crash write partition
elect S1
write x = 1
> S1 leads. How many crashes does it take to stop writes? ¦ > S1 是 Leader。要宕机几个节点，写入才会失败？`,
  `Sequence diagram ¦ 时序图
servers 3
show sequence caption
elect S1
> S1 wins the election and commits a no-op. ¦ > S1 当选 Leader，并提交一条 no-op。
write x = 1
> S1 replies once a majority stores x = 1. ¦ > 多数派保存 x = 1 后，S1 才响应客户端。`,
  `Failover ¦ 故障转移
servers 3
show rows caption
elect S1
write x = 1
crash S1
> S1 commits x = 1, and then crashes. ¦ > S1 提交 x = 1 后宕机。
elect S2
write x = 2
> S2 becomes leader, keeps x = 1 and commits x = 2. ¦ > S2 当选 Leader，保留 x = 1，并提交 x = 2。`,
  `Split vote ¦ 选票瓜分
servers A B C D
show ring caption
rest 1
split-vote A C
highlight votes
> A and C get two votes each, and need three. ¦ > A 和 C 各得两票，而当选需要三票。
elect C
> C times out first and wins term 2. ¦ > C 先超时，在任期 2 当选。`,
  `Log repair ¦ 日志修复
show rows caption
rest 1
logs 1 1 3 3 | 1 1 3 | 1 1 2 2 2
> S2 lacks an entry, and S3 has three that conflict. ¦ > S2 缺少一个条目，S3 有三个冲突的条目。
elect S1
wait 500ms
> S1 becomes leader and makes both logs match its own. ¦ > S1 当选后，两者的日志都与它一致。`,
  `Stale read ¦ 过期读
servers 3
show rows caption
elect S1
write x = old
isolate S1
elect S2
write x = new
> S2 commits x = new while S1 is cut off. ¦ > S1 被隔离期间，S2 提交了 x = new。
read x from S1 local as B
> S1 answers without asking a majority, so the read is stale. ¦ > S1 未经多数派确认就响应，造成过期读。`,
  `Lease ¦ 租约
servers 3
show history caption
timeouts 500ms 900ms
leases
elect S1
write x = 1
isolate S1
read x from S1 lease as B
> S1 is cut off, but it holds a lease, so it answers at once. ¦ > S1 被隔离，但它仍持有租约，所以立即响应。
wait for leader
write x = 2
> The lease ends before the next leader is elected. ¦ > 租约到期之后，才会选出新的 Leader。
read x from S1 lease as B
> Without a lease, S1 must ask a majority. The read fails, and is not stale. ¦ > 没有租约，S1 必须询问多数派。这次读失败了，但没有返回旧值。`,
  `Retry ¦ 重试
servers 3
show history caption
elect S1
write x = 1 nowait
wait until S2 has the entry
crash S1
elect S2
> S1 crashes before it replies, so A cannot know whether x = 1 took effect. ¦ > S1 响应之前就宕机了，A 无法知道 x = 1 是否已生效。
cas x 1 -> 2 as B
> It did: B finds 1, and replaces it with 2. ¦ > 它已经生效：B 读到 1，并把它改成 2。
retry
read x as B
> A sends the same request again. S2 recognises it, so x stays 2. ¦ > A 重发同一请求。S2 识别出重复，所以 x 仍然是 2。`,
  `Membership ¦ 成员变更
servers A B C
show ring caption
rest 1
elect A
change C D E nowait
wait for replication
> The joint configuration needs a majority of A B C and of C D E. ¦ > 联合配置同时需要 A B C 和 C D E 的多数派。
wait 300ms
elect D
> A has stepped down, and D leads C, D and E. ¦ > A 已退位，D 成为 C、D、E 的 Leader。`,
  `Add and remove servers ¦ 增删节点
servers 3
allow crash write
button "Add S4": add S4 ¦ button "添加 S4": add S4
button "Remove leader": remove leader ¦ button "移除 Leader": remove leader
elect S1
> Change the cluster, and see how many servers a write needs. ¦ > 改变集群的成员，看看一次写入需要几个节点。`,
  `Joint configuration ¦ 联合配置
servers 3
allow crash write
button "Crash S2 and S3": crash S2 S3 ¦ button "S2、S3 宕机": crash S2 S3
elect S1
change S3 S4 S5 nowait
> Until the change is done, a write needs both majorities. ¦ > 变更完成之前，写入需要新旧两个多数派。`,
  `Behind a snapshot ¦ 落后于快照
servers 3
show rows caption
allow crash
button "Write and compact": write x = 1; snapshot S1 S2 ¦ button "写入并压缩": write x = 1; snapshot S1 S2
elect S1
crash S3
> Press the button, and then restart S3. ¦ > 先按下按钮，再重启 S3。`,
  `Partly connected network ¦ 部分连通的网络
servers 5
timeouts 150ms 300ms
rule pre-vote off
show ring caption
button "Cut links": ${PARTIAL_CUT}; wait 3s ¦ button "切断链路": ${PARTIAL_CUT}; wait 3s
button "Heal": heal; wait for leader ¦ button "恢复网络": heal; wait for leader
elect S1
> Cut five links, and see whether the cluster keeps its leader. ¦ > 切断五条链路，看看集群还能不能保持稳定的 Leader。`,
];

export function examplesIn(language: Language): { name: string; text: string }[] {
  return EXAMPLES.map((example) => {
    const [name = '', ...lines] = example.split('\n').map((line) => line.split(' ¦ ').at(language === 'zh' ? -1 : 0));
    // Names the language, because an iframe cannot take it from the page around it.
    if (language === 'zh') lines.unshift('lang zh');
    return { name, text: lines.join('\n') };
  });
}

const TEXTS = new Set([...examplesIn('en'), ...examplesIn('zh')].map(({ text }) => text));

export const isInExample = (part: string): boolean => [...TEXTS].some((text) => text.includes(part));

export const isExample = (text: string): boolean => TEXTS.has(text);
