// Sentences about configurations.

import type { Refusals } from '../catalog/types.js';
import { configurationBefore, isJoint, isMember } from '../model/configurations.js';
import { entries, type Phrase, say } from './phrases.js';
import type { Step } from './step.js';

export function describeMembership(step: Step): Phrase | undefined {
  const { me, subject, from } = step;
  if (step.find('becomeFollower')?.reason.type === 'notAVoter')
    return say(
      `${me} steps down: it has committed a configuration in which it has no vote.`,
      `${me} 退位：在已提交的新配置中，它不再是投票成员。`,
    );
  const refusal = step.find('refused')?.reason;
  if (refusal?.type === 'notCaughtUp') return refusedVoter(step, refusal);
  const [changed, appended] = [step.find('configurationChanged'), step.find('entriesAppended')];
  if (!changed || !appended || step.find('entriesTruncated')) return undefined;
  if (step.isLeader) return newConfiguration(step, changed.index);
  const added = entries(appended);
  const kind = changed.joint ? say('joint', '联合') : say('new', '新');
  return say(
    `${subject.en} appends ${added.en} from ${from}, and uses the ${kind.en} configuration at once.`,
    `${subject.zh}追加 ${from} 发来的${added.zh}，${kind.zh}配置立即生效。`,
  );
}

function refusedVoter(step: Step, refusal: Refusals['notCaughtUp']): Phrase {
  const [name, why] = [step.name(refusal.node), whyNotCaughtUp(step, refusal)];
  return say(
    `${step.me} refuses to make ${name} a voter: ${why.en}.`,
    `${step.me} 拒绝把 ${name} 设为投票成员：${why.zh}。`,
  );
}

function whyNotCaughtUp(step: Step, { node, matchIndex, lastIndex }: Refusals['notCaughtUp']): Phrase {
  const reach = step.readReach();
  if (!reach.configurationOf(step.server).learners.includes(node))
    return say('a new server must first catch up as a learner', '新节点要先作为 Learner 追上日志');
  if (!reach.canFollow(step.server, node)) return say('the learner does not answer', '这个 Learner 没有响应');
  if (matchIndex >= lastIndex) return say('the learner has been too slow to answer', '这个 Learner 最近响应太慢');
  return say(
    `the learner has acknowledged only ${matchIndex} of ${lastIndex} entries`,
    `这个 Learner 只确认了 ${lastIndex} 个条目中的 ${matchIndex} 个`,
  );
}

function newConfiguration(step: Step, index: number): Phrase {
  const { me, after, id } = step;
  const next = after.inspect(id).configuration;
  const earlier = configurationBefore(after, id, index);
  if (isJoint(next))
    return say(
      `${me} appends a joint configuration as entry ${index}: old and new voters must both agree.`,
      `${me} 追加联合配置（条目 ${index}）：此后需要新旧两组成员分别同意。`,
    );
  if (isJoint(earlier))
    return say(
      `The joint configuration is committed, so ${me} appends the new one as entry ${index}.`,
      `联合配置已提交，${me} 接着追加新配置（条目 ${index}）。`,
    );
  const gained = (role: 'voters' | 'learners') =>
    next[role].filter((one) => !earlier[role].includes(one)).map((one) => step.name(one));
  const removed = [...earlier.voters, ...earlier.learners].filter((one) => !isMember(next, one));
  const [change, ...others] = [
    ...gained('voters').map((name) => say(`makes ${name} a voter`, `${name} 成为投票成员`)),
    ...gained('learners').map((name) => say(`makes ${name} a learner`, `${name} 成为 Learner`)),
    ...removed.map((one) => say(`removes ${step.name(one)}`, `移除 ${step.name(one)}`)),
  ];
  const effect = change && others.length === 0 ? change : say('takes effect at once', '立即生效');
  return say(
    `${me} appends entry ${index}, a configuration that ${effect.en}.`,
    `${me} 追加新配置（条目 ${index}）：${effect.zh}。`,
  );
}
