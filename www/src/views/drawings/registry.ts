import type { DrawingName } from '../../scenario/presentation/highlight.js';
import type { DrawingKind } from './drawing.js';

/** Each is downloaded when it is first needed. A selection gets the first one that has facts for it. */
export const DRAWINGS: Record<DrawingName, () => Promise<{ drawing: DrawingKind }>> = {
  cow: () => import('./cow.js'),
  disk: () => import('./disk.js'),
  overlap: () => import('./overlap.js'),
  sessions: () => import('./sessions.js'),
  zxid: () => import('./zxid.js'),
  lease: () => import('./lease.js'),
  append: () => import('./append.js'),
  indexes: () => import('./indexes.js'),
  vote: () => import('./vote.js'),
  copies: () => import('./copies.js'),
};
