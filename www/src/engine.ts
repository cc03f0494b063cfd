// Headless clusters, for a page, a worker or Node.

export { MAX_SERVERS } from './engine/arguments.js';
export { MESSAGE_KINDS } from './engine/catalog/names.js';
export type { EventData, Fact, ReadBlock, Refusal } from './engine/catalog/types.js';
export { Client, type Consistency } from './engine/client.js';
export {
  Cluster,
  type ClusterView,
  type DeliveryOptions,
  type DeliveryReport,
  type EventQuery,
} from './engine/cluster.js';
export { type PanicDetails, RaftError, type RecordedCall } from './engine/error.js';
export { type ErrorCode, type ErrorDetails, isRaftError } from './engine/error-codes.js';
export { EXPORT_FORMATS, type ExportFormat } from './engine/formats/export.js';
export {
  Frame,
  type FrameHeader,
  type FrameMessage,
  type FrameProgress,
  type FrameServer,
  MEMBER,
  MESSAGE_KIND,
  ROLE,
  STATUS,
  TIMER,
} from './engine/frame.js';
export type { EngineSource } from './engine/loading/instance.js';
export { completeEngine, type WasmSource } from './engine/loading/module.js';
export type { ActOutcome } from './engine/outcome.js';
export type { BranchRef, EventRef, MessageRef, ServerRef } from './engine/references.js';
export type {
  EventKind,
  EventPayload,
  EventView,
  Marker,
  MessageView,
  ServerView,
  ViolationView,
} from './engine/views.js';
export type { Submission } from './engine/waiting/submit.js';
export type { WaitOptions } from './engine/waiting/wait-for.js';
export type {
  Action,
  BranchView,
  ClusterConfig,
  Condition,
  ExpectationView,
  KindName as MessageKind,
  LogEntryView,
  LogWindow,
  Membership,
  MessageSelector,
  MetricsReport,
  OperationView,
  RoleName as Role,
  RpcView,
  RuleName,
  RuleView,
  Run,
  Scenario,
  ScriptStep,
  Vocabularies,
} from './generated/glue.js';
