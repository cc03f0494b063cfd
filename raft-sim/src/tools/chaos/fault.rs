//! The faults and their repairs.

use super::FaultTrigger;

/// A fault or a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Fault {
    /// A server crashes.
    Crash,
    /// A server crashes and restarts at once.
    Bounce,
    /// A crashed server starts.
    Restart,
    /// A server is paused.
    Pause,
    /// A paused server resumes.
    Resume,
    /// The servers split into two groups, and some may be isolated.
    Partition,
    /// One server loses all its links.
    Isolate,
    /// All links work again.
    Heal,
    /// One link is cut.
    Cut,
    /// One direction of a link is cut.
    CutOneWay,
    /// One link is reconnected.
    Reconnect,
    /// A clock changes its rate.
    ClockRate,
    /// A disk becomes slower or faster.
    DiskLatency,
    /// A link becomes lossy or reliable.
    Loss,
    /// A link becomes slower, faster or more irregular.
    Latency,
    /// An election timer fires.
    Timeout,
    /// A heartbeat timer fires.
    Heartbeat,
    /// A client writes at the leader that it finds.
    Write,
    /// A client writes at any server that considers itself leader.
    WriteSomewhere,
    /// A message is lost.
    Drop,
    /// A message is held.
    Hold,
    /// A held message is released. If none is held, the newest message overtakes all others.
    Release,
    /// A message is delayed.
    Delay,
    /// A duplicate of a message arrives late.
    LateDuplicate,
    /// A server takes a snapshot.
    Snapshot,
    /// A non-member is added as a learner.
    Learn,
    /// A learner becomes a voter.
    Promote,
    /// A voter becomes a learner.
    Demote,
    /// A member leaves.
    Remove,
    /// Several members are added and removed at once, through joint consensus.
    Replace,
    /// A leader changes the membership and loses all its links at once.
    CutOffChange,
    /// Leadership is handed to a voter.
    Transfer,
    /// A client reads at the leader that it finds.
    Read,
    /// A client reads at any server.
    ReadSomewhere,
    /// Power is lost in the middle of a write.
    Tear,
    /// A disk starts to report writes as durable when they are not.
    Lie,
    /// A lying disk makes its reported writes durable.
    Truth,
    /// A clock jumps.
    ClockJump,
    /// A link holds its messages.
    HoldLink,
    /// A link releases its held messages.
    ReleaseLink,
    /// A link flaps.
    Flap,
    /// A state machine becomes slower or faster.
    SlowApply,
    /// A link starts or stops duplicating messages.
    Doubling,
    /// A leader receives many commands at once.
    Burst,
    /// Every server loses power, and all start again at once.
    Blackout,
    /// A targeted fault, which waits for a particular protocol state.
    Targeted(FaultTrigger),
    /// A server takes a snapshot and keeps a few of the entries that it covers.
    SnapshotKeeping,
    /// A server becomes slower or faster at restoring a leader's snapshot.
    SlowRestore,
}
