//! Converts the rarer faults into actions.

use super::assumptions::may_lie;
use super::{Chaos, Fault, leads};
use crate::base::time::Time;
use crate::model::action::Action;
use crate::parts::server::{Server, Status};
use crate::world::raft::World;

impl Chaos {
    pub(super) fn rarer_actions(&mut self, fault: Fault, world: &World) -> Vec<Action> {
        let found = match fault {
            Fault::Tear => {
                let entries = self.below(4) as u32;
                self.victim(world).map(|server| vec![Action::Tear { server, entries }])
            }
            Fault::Lie => {
                let spare = self.pick(world, |at| may_lie(at.id().0, world));
                spare.map(|server| vec![Action::SetDiskLies { server, on: true }])
            }
            Fault::Truth => {
                let liar = self.pick(world, Server::disk_lies);
                liar.map(|server| vec![Action::SetDiskLies { server, on: false }])
            }
            Fault::ClockJump => {
                let ms = [-400, -100, -10, 10, 100, 400, 2_000][self.below(7)];
                self.victim(world).map(|server| vec![Action::JumpClock { server, ms }])
            }
            Fault::HoldLink | Fault::ReleaseLink | Fault::Flap => {
                let one_way = self.stream.happens(500);
                let (up, down) = ([5, 20, 80][self.below(3)], [5, 20, 200][self.below(3)]);
                self.pair(world).map(|(a, b)| {
                    vec![match fault {
                        Fault::HoldLink => Action::HoldLink { a, b, one_way },
                        Fault::ReleaseLink => Action::ReleaseLink { a, b, one_way },
                        _ => Action::Flap { a, b, up_ms: Time::of_ticks(up), down_ms: Time::of_ticks(down), one_way },
                    }]
                })
            }
            Fault::SlowApply => {
                let ms = Time::of_ticks([0, 0, 2, 10, 50][self.below(5)]);
                self.victim(world).map(|server| vec![Action::SetApplyLatency { server, ms }])
            }
            Fault::SnapshotKeeping => {
                let keep = Some([1, 2, 5, 50][self.below(4)]);
                self.victim(world).map(|server| vec![Action::Snapshot { server, keep }])
            }
            Fault::SlowRestore => {
                let ms = Time::of_ticks([0, 20, 100, 400][self.below(4)]);
                self.pick(world, |_| true).map(|server| vec![Action::SetRestoreLatency { server, ms }])
            }
            Fault::Doubling => {
                let permille = [0, 50, 300, 1_000][self.below(4)];
                let (a, b) = self.pair(world).unzip();
                Some(vec![Action::SetDuplication { a, b, permille, one_way: false }])
            }
            Fault::Burst => {
                let count = self.stream.between(10, 60);
                self.pick(world, leads).map(|server| (0..count).map(|_| self.command(server)).collect())
            }
            Fault::Blackout => {
                let up: Vec<_> =
                    world.servers().iter().filter(|at| at.status() != Status::Crashed).map(|at| at.id().0).collect();
                let crashes = up.iter().map(|&server| Action::Crash { server, lose_unsynced: true });
                let everybody = world.servers().iter().map(|at| at.id().0);
                Some(crashes.chain(everybody.map(|server| Action::Restart { server })).collect())
            }
            Fault::Targeted(trigger) => {
                self.trigger = Some((trigger, self.next_time.after(super::targeted_faults::TRIGGER_TIMEOUT)));
                // Most targeted faults need a write to trigger them.
                Some(vec![self.write(world, None)])
            }
            _ => None,
        };
        found.unwrap_or_default()
    }

    /// A command that no client waits for.
    fn command(&mut self, server: u64) -> Action {
        self.commands += 1;
        Action::Propose { server, command: format!("b{}={}", self.commands % 3, self.commands) }
    }
}
