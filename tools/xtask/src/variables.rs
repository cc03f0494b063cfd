//! Reads the variables of `raft-core` and the layouts of their types from DWARF.
//!
//! www/src/debugger/reader/table.ts describes the JSON form of both.

use std::collections::BTreeMap;
use std::ops::Range;

use anyhow::{Context as _, Result};
use gimli::{AttributeValue, DwAt, DwTag, Operation, UnitOffset, UnitRef, constants as dw};
use serde_json::{Value, json};

use crate::parsed::{Parsed, Slice};

pub(crate) struct Variable {
    pub(crate) name: String,
    /// The line of its declaration, from 1.
    pub(crate) line: usize,
    /// The addresses at which it is in scope.
    pub(crate) ranges: Vec<Range<u64>>,
    /// How many lexical blocks surround it.
    pub(crate) depth: usize,
    pub(crate) location: Option<Location>,
    /// An index into [`Variables::types`].
    pub(crate) layout: usize,
}

/// The address is the base plus the first offset. Each further offset is added to the pointer at the address so far.
pub(crate) struct Location {
    /// The base is this parameter of the wasm function, or else the frame.
    pub(crate) parameter: Option<u32>,
    pub(crate) offsets: Vec<i64>,
}

#[derive(Default)]
pub(crate) struct Variables {
    /// By an address inside their function.
    pub(crate) functions: BTreeMap<u64, Vec<Variable>>,
    pub(crate) types: Vec<Value>,
    /// Every compilation unit repeats the types that it uses, so they are identified by their full names.
    type_indices: BTreeMap<String, usize>,
}

pub(crate) fn read(module: &Parsed<'_>) -> Result<Variables> {
    let dwarf = module.dwarf()?;
    let mut found = Variables::default();
    let mut headers = dwarf.units();
    while let Some(header) = headers.next()? {
        let unit = dwarf.unit(header)?;
        if !unit.name.is_some_and(|name| is_core_unit(&name.to_string_lossy())) {
            continue;
        }
        let tree = Tree::new(unit.unit_ref(&dwarf))?;
        for (&id, _) in tree.nodes.iter().filter(|(_, node)| node.tag == dw::DW_TAG_subprogram) {
            let Some(range) = tree.ranges(id)?.pop() else { continue };
            // Functions that the linker dropped are outside the code.
            if range.start > 0 && range.start < module.code.len() as u64 {
                let mut variables = Vec::new();
                found.add_scope(&tree, id, 0, &mut variables)?;
                found.functions.insert(range.start.midpoint(range.end), variables);
            }
        }
    }
    Ok(found)
}

/// A unit is named `ROOT_FILE/@/CODEGEN_UNIT`. Only the file identifies the crate: an incremental build hashes the rest.
fn is_core_unit(name: &str) -> bool {
    name.replace('\\', "/").contains("raft-core/src/lib.rs")
}

impl Variables {
    fn add_scope(&mut self, tree: &Tree<'_>, scope: UnitOffset, depth: usize, out: &mut Vec<Variable>) -> Result<()> {
        for &id in &tree.nodes[&scope].children {
            match tree.nodes[&id].tag {
                dw::DW_TAG_lexical_block => self.add_scope(tree, id, depth + 1, out)?,
                dw::DW_TAG_formal_parameter | dw::DW_TAG_variable => {
                    let origin = tree.reference(id, dw::DW_AT_abstract_origin).unwrap_or(id);
                    let Some(name) = tree.name(origin) else { continue };
                    out.push(Variable {
                        // A closure that captures only a field calls it `self__log`.
                        name: name.replace("__", "."),
                        line: tree.number(origin, dw::DW_AT_decl_line).unwrap_or(0) as usize,
                        ranges: tree.ranges(scope)?,
                        depth,
                        location: tree.location(id)?,
                        layout: self.type_of(tree, origin)?,
                    });
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// The index of the type of a variable, a member or a pointer.
    fn type_of(&mut self, tree: &Tree<'_>, owner: UnitOffset) -> Result<usize> {
        let id = tree.reference(owner, dw::DW_AT_type).context("an entry of DWARF has no type")?;
        // Rust describes `[T]` as an array without a length.
        if tree.nodes[&id].tag == dw::DW_TAG_array_type && tree.length(id).is_none() {
            return self.type_of(tree, id);
        }
        let key = tree.path(id);
        if let Some(&index) = self.type_indices.get(&key) {
            return Ok(index);
        }
        // The index is taken first, because a type can refer to itself.
        let index = self.types.len();
        self.types.push(Value::Null);
        self.type_indices.insert(key, index);
        let mut layout = self.layout(tree, id)?;
        layout["name"] = json!(tree.name(id).unwrap_or_default().split('<').next());
        layout["size"] = json!(tree.size(id));
        self.types[index] = layout;
        Ok(index)
    }

    fn layout(&mut self, tree: &Tree<'_>, id: UnitOffset) -> Result<Value> {
        Ok(match tree.nodes[&id].tag {
            dw::DW_TAG_base_type => match tree.attribute(id, dw::DW_AT_encoding) {
                Some(AttributeValue::Encoding(dw::DW_ATE_boolean)) => json!({ "kind": "bool" }),
                Some(AttributeValue::Encoding(dw::DW_ATE_unsigned)) => json!({ "kind": "unsigned" }),
                Some(AttributeValue::Encoding(dw::DW_ATE_signed)) => json!({ "kind": "signed" }),
                _ => json!({ "kind": "opaque" }),
            },
            dw::DW_TAG_pointer_type => json!({ "kind": "pointer", "item": self.type_of(tree, id)? }),
            dw::DW_TAG_array_type => {
                json!({ "kind": "array", "item": self.type_of(tree, id)?, "length": tree.length(id) })
            }
            dw::DW_TAG_enumeration_type => {
                let names = tree
                    .children(id, dw::DW_TAG_enumerator)
                    .map(|it| (tree.tag_value(it, dw::DW_AT_const_value), json!(tree.name(it))));
                json!({ "kind": "constants", "names": Value::Object(names.collect()) })
            }
            dw::DW_TAG_structure_type => match tree.children(id, dw::DW_TAG_variant_part).next() {
                Some(part) => self.enum_layout(tree, part)?,
                None => self.struct_layout(tree, id)?,
            },
            _ => json!({ "kind": "opaque" }),
        })
    }

    fn struct_layout(&mut self, tree: &Tree<'_>, id: UnitOffset) -> Result<Value> {
        let fields =
            tree.children(id, dw::DW_TAG_member).map(|it| self.member(tree, it)).collect::<Result<Vec<_>>>()?;
        let item = tree.children(id, dw::DW_TAG_template_type_parameter).next();
        let item = item.map(|it| self.type_of(tree, it)).transpose()?;
        Ok(
            json!({ "kind": "struct", "fields": fields, "item": item, "isCore": tree.path(id).starts_with("raft_core::") }),
        )
    }

    fn enum_layout(&mut self, tree: &Tree<'_>, part: UnitOffset) -> Result<Value> {
        let tag = tree.reference(part, dw::DW_AT_discr).map(|it| self.member(tree, it)).transpose()?;
        let mut variants = serde_json::Map::new();
        for variant in tree.children(part, dw::DW_TAG_variant) {
            let member = tree.children(variant, dw::DW_TAG_member).next().context("a variant has no member")?;
            variants.insert(tree.tag_value(variant, dw::DW_AT_discr_value), json!(self.type_of(tree, member)?));
        }
        Ok(json!({ "kind": "enum", "tag": tag, "variants": variants }))
    }

    fn member(&mut self, tree: &Tree<'_>, id: UnitOffset) -> Result<Value> {
        let name = tree.name(id).unwrap_or_default();
        let offset = tree.number(id, dw::DW_AT_data_member_location).unwrap_or(0);
        Ok(json!([name.trim_start_matches("__"), offset, self.type_of(tree, id)?]))
    }
}

/// The entries of one compilation unit.
struct Tree<'a> {
    unit: UnitRef<'a, Slice<'a>>,
    nodes: BTreeMap<UnitOffset, Node>,
}

struct Node {
    tag: DwTag,
    /// `None` at the top level of the unit.
    parent: Option<UnitOffset>,
    children: Vec<UnitOffset>,
}

impl<'a> Tree<'a> {
    fn new(unit: UnitRef<'a, Slice<'a>>) -> Result<Self> {
        let mut nodes = BTreeMap::<UnitOffset, Node>::new();
        let mut ancestors = Vec::new();
        let mut entries = unit.entries();
        while let Some(entry) = entries.next_dfs()? {
            let depth = entry.depth();
            ancestors.truncate(depth as usize);
            let parent = ancestors.last().copied().filter(|_| depth > 1);
            if let Some(parent) = parent.and_then(|it| nodes.get_mut(&it)) {
                parent.children.push(entry.offset());
            }
            nodes.insert(entry.offset(), Node { tag: entry.tag(), parent, children: Vec::new() });
            ancestors.push(entry.offset());
        }
        Ok(Self { unit, nodes })
    }

    fn children(&self, id: UnitOffset, tag: DwTag) -> impl Iterator<Item = UnitOffset> {
        self.nodes[&id].children.iter().copied().filter(move |it| self.nodes[it].tag == tag)
    }

    fn attribute(&self, id: UnitOffset, name: DwAt) -> Option<AttributeValue<Slice<'a>>> {
        self.unit.entry(id).ok()?.attr_value(name)
    }

    fn number(&self, id: UnitOffset, name: DwAt) -> Option<u64> {
        self.attribute(id, name)?.udata_value()
    }

    fn reference(&self, id: UnitOffset, name: DwAt) -> Option<UnitOffset> {
        let AttributeValue::UnitRef(target) = self.attribute(id, name)? else { return None };
        Some(target)
    }

    fn name(&self, id: UnitOffset) -> Option<String> {
        Some(self.unit.attr_string(self.attribute(id, dw::DW_AT_name)?).ok()?.to_string_lossy().into_owned())
    }

    /// The value that selects a variant, in decimal. The variant that takes all other values has `default`.
    fn tag_value(&self, id: UnitOffset, name: DwAt) -> String {
        match self.attribute(id, name) {
            Some(AttributeValue::Sdata(value)) => value.to_string(),
            value => value.and_then(|it| it.udata_value()).map_or("default".to_owned(), |it| it.to_string()),
        }
    }

    /// The full name of a type. Arrays and some pointers have no name of their own.
    fn path(&self, id: UnitOffset) -> String {
        let name = self.name(id).unwrap_or_else(|| {
            let item = self.reference(id, dw::DW_AT_type).map(|it| self.path(it));
            format!("{} {item:?} {:?}", self.nodes[&id].tag, self.length(id))
        });
        self.nodes[&id].parent.map_or(name.clone(), |parent| format!("{}::{name}", self.path(parent)))
    }

    fn length(&self, array: UnitOffset) -> Option<u64> {
        self.number(self.children(array, dw::DW_TAG_subrange_type).next()?, dw::DW_AT_count)
    }

    fn size(&self, id: UnitOffset) -> u64 {
        match (self.nodes[&id].tag, self.reference(id, dw::DW_AT_type)) {
            (dw::DW_TAG_pointer_type, _) => 4,
            (dw::DW_TAG_array_type, Some(item)) => self.size(item) * self.length(id).unwrap_or(0),
            _ => self.number(id, dw::DW_AT_byte_size).unwrap_or(0),
        }
    }

    fn ranges(&self, id: UnitOffset) -> Result<Vec<Range<u64>>> {
        let mut found = Vec::new();
        let mut ranges = self.unit.die_ranges(&self.unit.entry(id)?)?;
        while let Some(range) = ranges.next()? {
            found.push(range.begin..range.end);
        }
        Ok(found)
    }

    /// `None` for any form that [`Location`] cannot express.
    fn location(&self, id: UnitOffset) -> Result<Option<Location>> {
        let Some(attribute) = self.attribute(id, dw::DW_AT_location) else { return Ok(None) };
        let expression = match self.unit.attr_locations(attribute)? {
            // Unoptimised code never moves a variable, so the first entry of a list holds throughout.
            Some(mut list) => list.next()?.map(|entry| entry.data),
            None => attribute.exprloc_value(),
        };
        let Some(expression) = expression else { return Ok(None) };
        let mut operations = expression.operations(self.unit.encoding());
        let (parameter, mut offset) = match operations.next()? {
            Some(Operation::FrameOffset { offset }) => (None, offset),
            Some(Operation::WasmLocal { index }) => (Some(index), 0),
            _ => return Ok(None),
        };
        let mut offsets = Vec::new();
        while let Some(operation) = operations.next()? {
            match operation {
                Operation::PlusConstant { value } => offset += value as i64,
                Operation::Deref { .. } => offsets.push(std::mem::take(&mut offset)),
                _ => return Ok(None),
            }
        }
        offsets.push(offset);
        Ok(Some(Location { parameter, offsets }))
    }
}

#[cfg(test)]
mod tests {
    use super::is_core_unit;

    #[test]
    fn the_units_of_the_core_are_found_with_and_without_incremental_compilation() {
        assert!(is_core_unit("raft-core/src/lib.rs/@/raft_core.5c1f0a7e3b9d2468-cgu.03"));
        assert!(is_core_unit("raft-core/src/lib.rs/@/17698rnka0c3xw5v2m1qz8d4e"));
        assert!(is_core_unit(r"raft-core\src\lib.rs\@\17698rnka0c3xw5v2m1qz8d4e"));
        assert!(!is_core_unit("raft-sim/src/lib.rs/@/17698rnka0c3xw5v2m1qz8d4e"));
    }
}
