//! Storing and pinning codes.

use std::io::Read;

use mars_codec::error::{Result, sdk, wasm as kind};
use mars_codec::event::Event;
use mars_codec::proto::wasm::{AccessConfig, CodeInfo};
use prost::Message;

use super::access::{allows, default_access, is_subset, policy};
use super::execute::{machine_gas, pay_machine};
use super::state::{
    LAST_CODE_ID, PINNED, code_info, code_key, kv, next_id, no_such_code, params, pinned_key,
};
use super::validate::MAX_CODE_BYTES;
use crate::context::{Ctx, Mode, Policy};
use crate::gas::length;
use crate::store::Order;
use crate::wasm::gas;

/// Whether `code` is compressed with gzip.
pub(in crate::wasm) fn is_compressed(code: &[u8]) -> bool {
    code.starts_with(&[0x1f, 0x8b, 0x08])
}

/// Decompresses code and charges gas for it.
pub(in crate::wasm) fn uncompress(ctx: &Ctx, code: &[u8]) -> Result<Vec<u8>> {
    ctx.gas.consume(gas::uncompress(length(code)), "Uncompress gzip bytecode")?;
    let failed = |text: String| kind::CREATE_FAILED.wrap(format!("uncompress wasm archive: {text}"));
    let too_large = || failed(format!("max {MAX_CODE_BYTES} bytes: exceeds limit"));
    if code.len() > MAX_CODE_BYTES {
        return Err(too_large());
    }
    let mut plain = Vec::new();
    let limit = u64::try_from(MAX_CODE_BYTES).unwrap_or(u64::MAX);
    let read = flate2::read::GzDecoder::new(code).take(limit.saturating_add(1)).read_to_end(&mut plain);
    match read {
        Ok(_) if plain.len() > MAX_CODE_BYTES => Err(too_large()),
        Ok(_) => Ok(plain),
        Err(error) if error.kind() == std::io::ErrorKind::UnexpectedEof || !has_complete_header(code) => {
            Err(failed("unexpected EOF".to_owned()))
        }
        Err(error) if error.to_string().contains("checksum") => {
            Err(failed("gzip: invalid checksum".to_owned()))
        }
        Err(_) => Err(failed("flate: corrupt input".to_owned())),
    }
}

/// Whether `bytes` contain a complete gzip header, according to Go's reader.
fn has_complete_header(bytes: &[u8]) -> bool {
    let skip_text = |bytes: &mut &[u8]| -> Option<()> {
        let end = bytes.iter().position(|byte| *byte == 0)?;
        *bytes = bytes.get(end + 1..)?;
        Some(())
    };
    let skip_header = || -> Option<()> {
        let flags = bytes.get(3)?;
        let mut rest = bytes.get(10..)?;
        if flags & 4 != 0 {
            let size = u16::from_le_bytes([*rest.first()?, *rest.get(1)?]);
            rest = rest.get(usize::from(size) + 2..)?;
        }
        if flags & 8 != 0 {
            skip_text(&mut rest)?;
        }
        if flags & 16 != 0 {
            skip_text(&mut rest)?;
        }
        if flags & 2 != 0 { rest.get(2..).map(|_| ()) } else { Some(()) }
    };
    skip_header().is_some()
}

/// Stores `code`. Returns its ID and checksum.
pub fn store_code(
    ctx: &Ctx,
    sender: &str,
    code: &[u8],
    access: Option<&AccessConfig>,
) -> Result<(u64, [u8; 32])> {
    let default = default_access(&params(ctx)?, sender);
    let access = access.unwrap_or(&default);
    let upload = params(ctx)?.code_upload_access;
    let allowed = match policy(ctx, sender) {
        Policy::Authority => true,
        Policy::Sender => allows(upload.as_ref(), sender)? && is_subset(access, &default),
    };
    if !allowed {
        return Err(sdk::UNAUTHORIZED.wrap("can not create code"));
    }
    let plain;
    let code = if is_compressed(code) {
        plain = uncompress(ctx, code)?;
        plain.as_slice()
    } else {
        code
    };
    let cost = gas::COMPILE_PER_BYTE.saturating_mul(length(code));
    let checksum = if machine_gas(ctx)? < cost {
        Err("Out of gas".to_owned())
    } else {
        ctx.app.vm.checked(ctx, |vm| vm.store(code, !ctx.simulate())).map_err(|error| error.0)
    };
    pay_machine(ctx, cost)?;
    let checksum = checksum.map_err(|text| kind::CREATE_FAILED.wrap(text))?;
    let code_id = next_id(ctx, LAST_CODE_ID)?;
    let info = CodeInfo {
        code_hash: checksum.to_vec(),
        creator: sender.to_owned(),
        instantiate_config: Some(access.clone()),
    };
    kv(ctx).set(&code_key(code_id), &info.encode_to_vec())?;
    // wasmd intends to include the required capabilities here, but drops them because of a bug.
    ctx.emit(
        Event::new("store_code")
            .with("code_checksum", hex::encode(checksum))
            .with("code_id", code_id.to_string()),
    );
    Ok((code_id, checksum))
}

/// Pins a code in memory, which makes calls cheaper.
pub fn pin(ctx: &Ctx, code_id: u64) -> Result<()> {
    let code = code_info(ctx, code_id)?.ok_or_else(|| no_such_code(code_id))?;
    ctx.gas.consume(gas::PIN, "Loading CosmWasm module: pin code")?;
    let mut checksums = pinned_checksums(ctx, None)?;
    checksums.push(code.code_hash);
    sync_pinned(ctx, &checksums)?;
    kv(ctx).set(&pinned_key(code_id), &[1])?;
    ctx.emit(Event::new("pin_code").with("code_id", code_id.to_string()));
    Ok(())
}

/// Unpins a code.
pub fn unpin(ctx: &Ctx, code_id: u64) -> Result<()> {
    code_info(ctx, code_id)?.ok_or_else(|| no_such_code(code_id))?;
    ctx.gas.consume(gas::PIN, "Loading CosmWasm module: unpin code")?;
    let checksums = pinned_checksums(ctx, Some(code_id))?;
    sync_pinned(ctx, &checksums)?;
    kv(ctx).delete(&pinned_key(code_id))?;
    ctx.emit(Event::new("unpin_code").with("code_id", code_id.to_string()));
    Ok(())
}

fn sync_pinned(ctx: &Ctx, checksums: &[Vec<u8>]) -> Result<()> {
    // Simulations and replays must not change which codes the virtual machine has pinned.
    if ctx.mode != Mode::Finalize || ctx.recorder.is_some() {
        return Ok(());
    }
    ctx.app
        .vm
        .checked(ctx, |vm| vm.pin_only(checksums))
        .map_err(|error| kind::SYNC_PINNED_CODES_FAILED.wrap(error))
}

/// The checksums of all pinned codes except one.
pub fn pinned_checksums(ctx: &Ctx, except: Option<u64>) -> Result<Vec<Vec<u8>>> {
    let mut cursor = kv(ctx).narrow(PINNED).iterate(None, None, Order::Ascending)?;
    let mut checksums = Vec::new();
    while let Some((key, _)) = cursor.current() {
        let code_id = key.try_into().map(u64::from_be_bytes).unwrap_or_default();
        if except != Some(code_id) {
            checksums.push(code_info(ctx, code_id)?.ok_or_else(|| no_such_code(code_id))?.code_hash);
        }
        cursor.advance()?;
    }
    Ok(checksums)
}
