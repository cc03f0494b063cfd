// Moves in words.

import { can, type Run } from '../../www/src/engine/run.js';
import { englishAction } from '../../www/src/engine/wording/events.js';
import { exactMs } from '../../www/src/engine/wording/notation.js';
import type { Language } from '../../www/src/i18n/index.js';
import { chineseAction } from '../../www/src/i18n/zh/actions.js';
import { capitalize } from '../../www/src/util/capitalize.js';
import type { Move, Wait } from './types.js';

/** A move as an instruction, for a button or the list of moves. In a baseline design's `run`, two moves have other names. */
export function describeMove(move: Move, language: Language, run: Run | null = null): string {
  const isChinese = language === 'zh';
  if (can(run, 'baseline') && move.type === 'timeout')
    return isChinese ? `把 S${move.server} 升为主节点` : `Promote S${move.server}`;
  if (can(run, 'baseline') && move.type === 'heartbeat')
    return isChinese ? `让 S${move.server} 立即复制` : `Replicate from S${move.server}`;
  return isChinese ? chinese(move) : english(move);
}

const duration = (ms: number): string => (ms % 1_000 === 0 ? `${ms / 1_000} s` : exactMs(ms));

function waitIn({ until, ms }: Wait, [plain, change, wait]: [string, string, string]): string {
  return ms ? `${wait} ${duration(ms)}` : until ? change : plain;
}

function chinese(move: Move): string {
  if (move.type === 'wait') return waitIn(move, ['继续运行', '运行到下一个变化', '等待']);
  if (move.type === 'answer') return `选择答案 ${move.option}`;
  return move.type === 'isolate' ? `隔离 S${move.server}` : chineseAction(move);
}

function english(move: Move): string {
  if (move.type === 'wait') return waitIn(move, ['Let it play', 'Next change', 'Wait']);
  if (move.type === 'answer') return `Choose answer ${move.option}`;
  if (move.type === 'timeout') return `Time out S${move.server}`;
  if (move.type === 'heartbeat') return `Send a heartbeat from S${move.server}`;
  const text = move.type === 'isolate' ? `isolate S${move.server}` : englishAction(move);
  return capitalize(text);
}
