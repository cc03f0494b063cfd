import { ROLE } from '../../engine/frame.js';
import { appearance, type Frame, type FrameServer } from '../index.js';

/** Whether a running server acts as leader although a later term has had one. An entry of that term proves it even after a crash. */
export const isOldLeader = (server: FrameServer, { servers }: Frame): boolean =>
  appearance(server) === 'leader' &&
  servers.some(({ role, term, lastTerm }) => (role === ROLE.leader ? term : lastTerm) > server.term);
