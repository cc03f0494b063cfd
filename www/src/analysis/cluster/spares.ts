import { type Action, type Frame, isSpare } from '../index.js';

/** A partition names the spares too, so that a server can be added while it lasts. Its description leaves them out. */
export function withoutSpares(action: Action, isHidden: (server: number) => boolean): Action {
  if (action.type !== 'partition') return action;
  const groups = action.groups.map((group) => group.filter((id) => !isHidden(id))).filter((group) => group.length > 0);
  return groups.length > 0 ? { ...action, groups } : action;
}

/** Whether a server of a run has not joined the cluster yet. */
export function isSpareIn({ servers }: Frame, server: number): boolean {
  const found = servers[server - 1];
  return found !== undefined && isSpare(found);
}
