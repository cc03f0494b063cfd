//! A compact binary encoding for values that are kept in memory.

use serde::Serialize;
use serde::de::DeserializeOwned;

/// A value that can be packed into bytes and unpacked again.
pub trait Packed: Clone {
    /// A two-bit tag, stored outside the bytes, that selects one of up to four encodings.
    fn form(&self) -> u8;

    /// Appends the bytes.
    fn pack(&self, bytes: &mut Vec<u8>);

    /// Decodes what [`Packed::pack`] appended.
    fn unpack(form: u8, bytes: &mut &[u8]) -> Self;
}

/// Appends the encoding of any serialisable value.
pub(crate) fn pack_any(value: &impl Serialize, bytes: &mut Vec<u8>) {
    postcard::to_extend(value, bytes).expect("a vector takes every byte");
}

/// Decodes what [`pack_any`] appended.
pub(crate) fn unpack_any<T: DeserializeOwned>(bytes: &mut &[u8]) -> T {
    let (value, rest) = postcard::take_from_bytes(bytes).expect("what was packed can be unpacked");
    *bytes = rest;
    value
}

/// Writes a number, seven bits to the byte, the lowest first.
pub(crate) fn push(bytes: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

/// Reads what [`push`] wrote.
pub(crate) fn pull(bytes: &mut &[u8]) -> u64 {
    let mut number = 0;
    for shift in (0..u64::BITS).step_by(7) {
        let (byte, rest) = bytes.split_first().expect("what was packed can be unpacked");
        *bytes = rest;
        number |= u64::from(byte & 0x7F) << shift;
        if *byte < 0x80 {
            break;
        }
    }
    number
}
