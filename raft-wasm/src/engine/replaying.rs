//! A run on its way out of a text.

use std::mem::take;

use raft_sim::{Reading, Recording, Replay, Scenario, SimError, Timeline};
use wasm_bindgen::prelude::wasm_bindgen;

use super::Simulation;
use crate::boundary::{JsResult, thrown};

/// What [`Simulation::save`] returned, or a scenario, read and run a slice at a time: a page has other things to do meanwhile.
#[wasm_bindgen]
pub struct Replaying {
    stage: Stage,
}

#[allow(clippy::large_enum_variant, reason = "there is one of them")]
enum Stage {
    Arriving { text: String, is_scenario: bool },
    ReadingScenario(Reading<Scenario>),
    Scenario(Scenario),
    ReadingRecording(Reading<Recording>),
    Replay(Replay),
}

#[wasm_bindgen]
impl Replaying {
    /// One that waits for the JSON text of a recording, or of a scenario.
    pub fn create(is_scenario: bool) -> Self {
        Self { stage: Stage::Arriving { text: String::new(), is_scenario } }
    }

    /// Takes the next part of the text, until it is first asked to advance.
    pub fn append(&mut self, part: &str) {
        if let Stage::Arriving { text, .. } = &mut self.stage {
            text.push_str(part);
        }
    }

    /// Reads about so many lines or actions, or executes at most so many steps. Whether nothing is left to do.
    pub fn advance(&mut self, steps: u32) -> JsResult<bool> {
        self.stage.advance(steps as usize).map_err(thrown)
    }

    /// The run at the moment at which it was kept; that of a scenario at its start.
    pub fn finish(self) -> JsResult<Simulation> {
        Ok(Simulation { timeline: self.stage.finish().map_err(thrown)? })
    }
}

impl Stage {
    fn advance(&mut self, steps: usize) -> Result<bool, SimError> {
        let next = match self {
            Self::Arriving { text, is_scenario: true } => Some(Self::ReadingScenario(Reading::scenario(take(text))?)),
            Self::Arriving { text, .. } => Some(Self::ReadingRecording(Reading::recording(take(text))?)),
            Self::ReadingScenario(reading) => reading.advance(steps)?.map(Self::Scenario),
            Self::ReadingRecording(reading) => reading.advance(steps)?.map(Replay::new).transpose()?.map(Self::Replay),
            Self::Scenario(_) => return Ok(true),
            Self::Replay(replay) => return replay.advance(steps),
        };
        if let Some(next) = next {
            *self = next;
        }
        Ok(false)
    }

    fn finish(mut self) -> Result<Timeline, SimError> {
        loop {
            match self {
                Self::Scenario(scenario) => return Timeline::new(scenario),
                Self::Replay(replay) => return replay.finish(),
                _ => self.advance(usize::MAX)?,
            };
        }
    }
}
