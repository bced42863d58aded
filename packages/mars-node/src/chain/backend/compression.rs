//! Compression of large blocks on disk. Their events repeat each other, and LZ4 removes that faster than it
//! could be written.
//!
//! A compressed record is a zero byte, the original length as a little-endian `u32`, and an LZ4 block.

use std::borrow::Cow;

/// No protobuf message starts with this byte.
const MARKER: u8 = 0;
/// Smaller records are stored as they are. Tests use a lower limit.
const MIN_BYTES: usize = if cfg!(test) { 1_000 } else { 64 << 10 };
/// The highest ratio that LZ4 can reach.
const MAX_RATIO: usize = 255;

/// The compressed form of `record`, if it is large and shrinks by at least a quarter.
pub(super) fn compress(record: &[u8]) -> Option<Vec<u8>> {
    let length = u32::try_from(record.len()).ok().filter(|_| record.len() >= MIN_BYTES)?;
    let compressed = [&[MARKER][..], &length.to_le_bytes(), &lz4_flex::compress(record)].concat();
    (compressed.len() <= record.len() / 4 * 3).then_some(compressed)
}

/// The original form of a record, which may be compressed.
pub(super) fn decompress(stored: &[u8]) -> Result<Cow<'_, [u8]>, String> {
    let Some(compressed) = stored.strip_prefix(&[MARKER]) else { return Ok(stored.into()) };
    let (length, block) =
        lz4_flex::block::uncompressed_size(compressed).map_err(|error| error.to_string())?;
    if length / MAX_RATIO > block.len() {
        return Err(format!("{} compressed bytes cannot contain {length}", block.len()));
    }
    let record = lz4_flex::decompress(block, length).map_err(|error| error.to_string())?;
    if record.len() != length {
        return Err(format!("{} bytes after decompression, expected {length}", record.len()));
    }
    Ok(record.into())
}

#[cfg(test)]
mod tests {
    use sha2::{Digest, Sha256};

    use super::*;

    /// `abc` ten times, followed by `12345`. Stored chains depend on this format.
    const STORED: &[u8] = b"\x00\x23\x00\x00\x00\x3fabc\x03\x00\x08\x5012345";

    #[test]
    fn the_stored_format_is_read() {
        assert_eq!(decompress(STORED).unwrap(), ("abc".repeat(10) + "12345").as_bytes());
        assert_eq!(decompress(b"\x0a\x00").unwrap(), &b"\x0a\x00"[..]);
    }

    #[test]
    fn only_large_records_that_shrink_are_compressed() {
        let random: Vec<u8> = (0..=255).flat_map(|seed| Sha256::digest([seed])).collect();
        assert_eq!((compress(&[1; MIN_BYTES - 1]), compress(&random)), (None, None));
        for length in [MIN_BYTES, 1 << 22] {
            let record = vec![1; length];
            assert_eq!(decompress(&compress(&record).unwrap()).unwrap(), record);
        }
    }

    #[test]
    fn damaged_records_are_rejected() {
        for length in 1..STORED.len() {
            assert!(decompress(&STORED[..length]).is_err(), "{length}");
        }
        let with_length = |length: u32| [&[MARKER][..], &length.to_le_bytes(), &STORED[5..]].concat();
        assert!(decompress(&with_length(34)).is_err());
        assert_eq!(decompress(&with_length(36)).unwrap_err(), "35 bytes after decompression, expected 36");
        assert_eq!(
            decompress(&with_length(1 << 30)).unwrap_err(),
            "13 compressed bytes cannot contain 1073741824"
        );
    }
}
