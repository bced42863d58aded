//! `cosmos.authz.v1beta1.Query`.

use mars_codec::error::{Error, GrpcCode, Result};
use mars_codec::proto::cosmos::authz::v1beta1::{
    Grant, GrantAuthorization, QueryGranteeGrantsRequest, QueryGranteeGrantsResponse,
    QueryGranterGrantsRequest, QueryGranterGrantsResponse, QueryGrantsRequest, QueryGrantsResponse,
};
use mars_codec::proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use mars_exec::authz::{self, GRANTS};
use mars_exec::context::Ctx;
use mars_exec::expiry::with_length;
use mars_exec::page::{Paging, page};
use mars_exec::store::StoreKey;
use prost::Message;

use crate::Call;

pub fn answer(call: &Call<'_>, method: &str) -> Option<Result<Vec<u8>>> {
    Some(match method {
        "Grants" => call.handle(grants),
        "GranterGrants" => call.handle(granter_grants),
        "GranteeGrants" => call.handle(grantee_grants),
        _ => return None,
    })
}

fn granter_grants(ctx: &Ctx, request: QueryGranterGrantsRequest) -> Result<QueryGranterGrantsResponse> {
    let prefix = with_length(&ctx.address(&request.granter)?);
    let (grants, pagination) = authorizations(ctx, &prefix, request.pagination.as_ref(), |key| {
        let (grantee, _) = party(key)?;
        Some((request.granter.clone(), ctx.text(grantee)))
    })?;
    Ok(QueryGranterGrantsResponse { grants, pagination: Some(pagination) })
}

fn grantee_grants(ctx: &Ctx, request: QueryGranteeGrantsRequest) -> Result<QueryGranteeGrantsResponse> {
    let expected = ctx.address(&request.grantee)?;
    let (grants, pagination) = authorizations(ctx, &[], request.pagination.as_ref(), |key| {
        let (granter, rest) = party(key)?;
        let (grantee, _) = party(rest)?;
        (grantee == expected).then(|| (ctx.text(granter), request.grantee.clone()))
    })?;
    Ok(QueryGranteeGrantsResponse { grants, pagination: Some(pagination) })
}

/// A page of the grants under `prefix`. `parties` returns the granter and the grantee for the rest of a key,
/// or `None` to skip it.
fn authorizations(
    ctx: &Ctx,
    prefix: &[u8],
    request: Option<&PageRequest>,
    parties: impl Fn(&[u8]) -> Option<(String, String)>,
) -> Result<(Vec<GrantAuthorization>, PageResponse)> {
    let kv = ctx.kv(StoreKey::Authz).narrow(&[GRANTS]).narrow(prefix);
    page(&kv, request, Paging::Store, GrpcCode::InvalidArgument, |key, value| {
        let Some((granter, grantee)) = parties(key) else { return Ok(None) };
        let Grant { authorization, expiration } = grant(value)?;
        Ok(Some(GrantAuthorization { granter, grantee, authorization, expiration }))
    })
}

fn grants(ctx: &Ctx, request: QueryGrantsRequest) -> Result<QueryGrantsResponse> {
    let granter = ctx.address(&request.granter)?;
    let grantee = ctx.address(&request.grantee)?;
    let prefix = [&[GRANTS][..], &with_length(&granter), &with_length(&grantee)].concat();
    let kv = ctx.kv(StoreKey::Authz).narrow(&prefix);
    if request.msg_type_url.is_empty() {
        let (grants, pagination) =
            page(&kv, request.pagination.as_ref(), Paging::Store, GrpcCode::InvalidArgument, |_, value| {
                grant(value).map(Some)
            })?;
        return Ok(QueryGrantsResponse { grants, pagination: Some(pagination) });
    }
    let value = kv.get(request.msg_type_url.as_bytes())?.ok_or_else(|| {
        authz::NOT_FOUND.wrap(format!("authorization not found for {} type", request.msg_type_url))
    })?;
    Ok(QueryGrantsResponse { grants: vec![grant(&value)?], pagination: None })
}

fn grant(value: &[u8]) -> Result<Grant> {
    Grant::decode(value).map_err(Error::panic)
}

/// Splits a key after its first, length-prefixed address.
fn party(key: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = key.split_first()?;
    rest.split_at_checked(usize::from(*length))
}
