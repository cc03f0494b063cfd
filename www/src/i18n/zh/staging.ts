import type { Happening } from '../../engine/views.js';
import { readMoveNote, type StagingMove } from '../../model/staging-move.js';
import type { staging as english } from '../en/staging.js';

function name(move: StagingMove): string {
  if (move.kind === 'splitVote') return '瓜分选票';
  return move.kind === 'elect' ? `让 S${move.server} 成为 Leader` : `不向 S${move.server} 以外的节点复制`;
}

export const staging: typeof english = {
  name,
  note(event: Happening): string | undefined {
    const note = event.kind === 'acted' ? readMoveNote(event.data) : undefined;
    return note && `操作“${name(note.move)}”${note.result ? '结束' : '开始'}`;
  },
  menu: {
    elect: '设为 Leader',
    replicate: '只复制到此节点',
    replicateNowhere: '不复制给任何节点',
    nextPage: '暂停、快照、查看',
    firstPage: '返回',
  },
  electHint: '把领导权移交给此节点，或让它率先发起选举',
  replicateHint: '丢弃 Leader 发给其他节点的新条目',
  crashAndSplit: '让 Leader 宕机并瓜分选票',
  crashAndSplitHint: '让几个 Candidate 都得不到多数票。Leader 宕机后，仍需有多数派互相连通。',
  crashedFirst: (leader) => `此前，Leader ${leader} 已宕机。`,
  splitHint: '让几个 Candidate 都得不到多数票。需要多数派互相连通，且没有 Leader。',
};
