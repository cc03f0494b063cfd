//! A standard name and the released name beside it are the same item.

use std::any::TypeId;

use raft_sim::{baseline, chaos, conduct, consistency, contrast, health, judge, told, values};

macro_rules! assert_same {
    ($($standard:ty = $released:ty;)*) => {
        $(assert_eq!(TypeId::of::<$standard>(), TypeId::of::<$released>(), stringify!($standard));)*
    };
}

#[test]
fn types_have_both_names() {
    assert_same! {
        raft_sim::AppliedAction = raft_sim::Deed;
        raft_sim::BaselineWorld = raft_sim::ContrastWorld;
        raft_sim::ExpectedViolation = raft_sim::Breaks;
        raft_sim::Marker = raft_sim::Landmark;
        raft_sim::ScenarioRunner = raft_sim::Lab;
        raft_sim::SetupStep = raft_sim::Opening;
        <raft_sim::World as raft_sim::Simulation>::Kind = <raft_sim::World as raft_sim::Course>::Kind;
        baseline::BaselineEnvelope = contrast::ContrastEnvelope;
        baseline::BaselineEventKind = contrast::ContrastKind;
        baseline::BaselineMessage = contrast::ContrastMessage;
        baseline::BaselineServer = contrast::ContrastServer;
        baseline::Epoch = contrast::Reign;
        baseline::NodeEvent = contrast::Happening;
        chaos::DirectedTest = chaos::Drill;
        chaos::FaultRates = chaos::Dials;
        chaos::FaultTrigger = chaos::Trap;
        chaos::InjectedBug = chaos::Sabotage;
        chaos::TrialError = chaos::Unhealthy;
        consistency::LevelVerdicts = judge::Ladder;
        health::HealthMonitor = conduct::Conduct;
        health::HealthProperty = conduct::Habit;
        health::HealthViolation = conduct::Lapse;
        values::Values = told::Values;
    }
}
