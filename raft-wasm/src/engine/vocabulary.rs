//! The two vocabularies of the field, as tables from the name that this project uses to the one that is shown.

use raft_core::{MessageKind, ProgressState, Role, Vocabulary};
use serde::Serialize;
use tsify::Tsify;

use super::views::as_record;

type Names = Vec<(&'static str, &'static str)>;

/// The names that the Raft paper uses and those that etcd uses.
#[derive(Serialize, Tsify)]
pub(crate) struct Vocabularies {
    paper: VocabularyView,
    etcd: VocabularyView,
}

/// The names of one vocabulary.
#[derive(Serialize, Tsify)]
pub(crate) struct VocabularyView {
    #[serde(serialize_with = "as_record")]
    #[tsify(type = "Record<KindName, string>")]
    messages: Names,
    #[serde(serialize_with = "as_record")]
    #[tsify(type = "Record<RoleName, string>")]
    roles: Names,
    #[serde(serialize_with = "as_record")]
    #[tsify(type = "Record<'probe' | 'replicate' | 'snapshot', string>")]
    progress: Names,
    /// The state variables of a server, keyed by the paper's names.
    #[serde(serialize_with = "as_record")]
    #[tsify(type = "Record<string, string>")]
    state: Names,
}

impl Default for Vocabularies {
    fn default() -> Self {
        Self { paper: VocabularyView::of(Vocabulary::Paper), etcd: VocabularyView::of(Vocabulary::Etcd) }
    }
}

impl VocabularyView {
    fn of(words: Vocabulary) -> Self {
        let roles = [
            ("follower", Role::Follower),
            ("preCandidate", Role::PreCandidate),
            ("candidate", Role::Candidate),
            ("leader", Role::Leader),
        ];
        let progress = [
            ("probe", ProgressState::Probe),
            ("replicate", ProgressState::Replicate),
            ("snapshot", ProgressState::Snapshot),
        ];
        Self {
            messages: MessageKind::ALL.iter().map(|&kind| (kind.name(), words.message(kind))).collect(),
            roles: roles.into_iter().map(|(name, role)| (name, words.role(role))).collect(),
            progress: progress.into_iter().map(|(name, state)| (name, words.progress(state))).collect(),
            state: words.state().to_vec(),
        }
    }
}
