// `raft-playground/node`: one Raft node for the caller's own clock, transport and storage. See docs/reference/node.md.

export { RaftError } from './engine/error.js';
export { type ErrorCode, type ErrorDetails, isRaftError } from './engine/node/error-codes.js';
export { RaftNode } from './engine/node/raft-node.js';
export type * from './engine/node/types.js';
