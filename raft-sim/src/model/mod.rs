//! The data that describes a run: actions, events, commands, configuration and rules.

pub(crate) mod action;
pub(crate) mod client_config;
pub(crate) mod command;
pub(crate) mod config;
pub(crate) mod design;
pub(crate) mod event;
pub(crate) mod facts;
pub(crate) mod rules;
pub mod values;
pub(crate) mod wording;
