//! What is measured of other designs than Raft.

use super::{Beat, Key, Merge, Metrics, Seen};
use crate::base::time::Time;
use crate::check::metrics::MetricName;
use crate::model::event::{Event, Outcome};
use crate::world::baseline::{ContrastKind, ContrastWorld, Happening, MessageName};

impl Metrics {
    /// As [`Metrics::new`], for servers of another design.
    pub(crate) fn of_contrast(window: Time) -> Self {
        let message_name = |kind| MessageName::ALL.get(usize::from(kind)).map_or("", |kind| kind.name());
        Self { names: MetricName::BASELINE, message_name, ..Self::new(window) }
    }

    /// Takes in one step.
    pub(crate) fn observe_contrast(&mut self, world: &ContrastWorld, events: &[Event<ContrastKind>]) {
        self.pass(world.now());
        self.servers.resize(world.servers().len(), Seen::default());
        for event in events {
            let beat = match &event.kind {
                ContrastKind::Called(_) => Beat::Called,
                ContrastKind::Delivered(_) => Beat::Arrived,
                ContrastKind::Sent(envelope) => Beat::Sent(envelope.kind as u8),
                ContrastKind::Resent(_) => Beat::Resent,
                ContrastKind::Redirected(..) => Beat::Redirected,
                ContrastKind::Returned(id, outcome) => {
                    let operation = world.operations().get(id.0 as usize);
                    Beat::Ended(operation.filter(|_| *outcome == Outcome::Ok))
                }
                _ => Beat::Other,
            };
            self.count_event(event.cause(), beat);
        }
        let changes = |event: &Event<ContrastKind>| {
            use Happening::{Keeps, Mirrored};
            matches!(event.kind, ContrastKind::Happened(Keeps { .. } | Mirrored { .. }))
        };
        for server in world.servers() {
            if events.iter().any(|event| event.server() == Some(server.id()) && changes(event)) {
                let bytes = server.state().map(|(key, value)| (key.len() + value.len()) as u64).sum();
                self.add(Key::At(MetricName::StateBytes, server.id().0), Merge::Last, bytes);
            }
        }
    }
}
