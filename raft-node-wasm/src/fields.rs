//! Reading an object whose shape `www/src/engine/node/checks.ts` has checked.
//!
//! Deserialising with serde would add tens of kilobytes to the module, much of it to format floats in error messages.

use raft_core::NodeId;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// A plain object. A field that is missing or `null` is `None`.
    pub type Fields;

    #[wasm_bindgen(method, indexing_getter)]
    fn number(this: &Fields, name: &str) -> Option<f64>;

    #[wasm_bindgen(method, indexing_getter)]
    fn numbers(this: &Fields, name: &str) -> Vec<f64>;

    #[wasm_bindgen(method, indexing_getter)]
    pub(crate) fn flag(this: &Fields, name: &str) -> bool;

    #[wasm_bindgen(method, indexing_getter)]
    pub(crate) fn text(this: &Fields, name: &str) -> String;

    #[wasm_bindgen(method, indexing_getter)]
    pub(crate) fn bytes(this: &Fields, name: &str) -> Option<Vec<u8>>;

    #[wasm_bindgen(method, indexing_getter)]
    pub(crate) fn object(this: &Fields, name: &str) -> Option<Fields>;

    #[wasm_bindgen(method, indexing_getter)]
    pub(crate) fn objects(this: &Fields, name: &str) -> Vec<Fields>;
}

impl Fields {
    pub(crate) fn optional(&self, name: &str) -> Option<u64> {
        self.number(name).map(|number| number as u64)
    }

    /// 0 if the field is missing.
    pub(crate) fn integer(&self, name: &str) -> u64 {
        self.optional(name).unwrap_or_default()
    }

    pub(crate) fn ids(&self, name: &str) -> Vec<NodeId> {
        ids(&self.numbers(name))
    }
}

pub(crate) fn ids(numbers: &[f64]) -> Vec<NodeId> {
    numbers.iter().map(|&id| NodeId(id as u64)).collect()
}
