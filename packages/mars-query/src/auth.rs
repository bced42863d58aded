//! `cosmos.auth.v1beta1.Query`.

use mars_codec::error::{Error, GrpcCode, Result};
use mars_codec::proto::Any;
use mars_codec::proto::cosmos::auth::v1beta1::{
    AddressBytesToStringRequest, AddressBytesToStringResponse, AddressStringToBytesRequest,
    AddressStringToBytesResponse, BaseAccount, Bech32PrefixRequest, Bech32PrefixResponse,
    QueryAccountAddressByIdRequest, QueryAccountAddressByIdResponse, QueryAccountInfoRequest,
    QueryAccountInfoResponse, QueryAccountRequest, QueryAccountResponse, QueryAccountsRequest,
    QueryAccountsResponse, QueryModuleAccountByNameRequest, QueryModuleAccountByNameResponse,
    QueryModuleAccountsRequest, QueryModuleAccountsResponse, QueryParamsRequest, QueryParamsResponse,
};
use mars_exec::auth::{self, Account};
use mars_exec::context::Ctx;
use mars_exec::page::{Paging, page};
use mars_exec::store::StoreKey;
use prost::Message;

use crate::Call;

pub fn answer(call: &Call<'_>, method: &str) -> Option<Result<Vec<u8>>> {
    Some(match method {
        "Account" => call.handle(|ctx, request: QueryAccountRequest| {
            let account = account(ctx, &request.address, "Address cannot be empty")?;
            Ok(QueryAccountResponse { account: Some(account.to_any()) })
        }),
        "AccountInfo" => call.handle(|ctx, request: QueryAccountInfoRequest| {
            let account = account(ctx, &request.address, "address cannot be empty")?;
            let base = account.base().cloned().unwrap_or_default();
            Ok(QueryAccountInfoResponse { info: Some(BaseAccount { address: request.address, ..base }) })
        }),
        "Accounts" => call.handle(|ctx, request: QueryAccountsRequest| {
            let kv = ctx.kv(StoreKey::Auth).narrow(auth::ACCOUNTS);
            let (accounts, pagination) =
                page(&kv, request.pagination.as_ref(), Paging::Collection, GrpcCode::Unknown, |_, value| {
                    Any::decode(value).map(Some).map_err(Error::panic)
                })?;
            Ok(QueryAccountsResponse { accounts, pagination: Some(pagination) })
        }),
        "AccountAddressByID" => call.handle(|ctx, request: QueryAccountAddressByIdRequest| {
            #[allow(deprecated)] // to reject it
            if request.id != 0 {
                return Err(GrpcCode::InvalidArgument
                    .error("requesting with id isn't supported, try to request using account-id"));
            }
            let number = request.account_id;
            let address = auth::address_by_number(ctx, number)?.ok_or_else(|| {
                GrpcCode::NotFound.error(format!("account address not found with account number {number}"))
            })?;
            Ok(QueryAccountAddressByIdResponse { account_address: ctx.text(&address) })
        }),
        "Params" => call.handle(|ctx, _: QueryParamsRequest| {
            Ok(QueryParamsResponse { params: Some(auth::params(ctx)?) })
        }),
        "ModuleAccounts" => call.handle(|ctx, _: QueryModuleAccountsRequest| {
            let mut names: Vec<&str> = auth::module_names().collect();
            names.sort_unstable();
            let accounts =
                names.into_iter().map(|name| module_account(ctx, name)).collect::<Result<Vec<_>>>()?;
            Ok(QueryModuleAccountsResponse { accounts })
        }),
        "ModuleAccountByName" => call.handle(|ctx, request: QueryModuleAccountByNameRequest| {
            if request.name.is_empty() {
                return Err(GrpcCode::InvalidArgument.error("module name is empty"));
            }
            Ok(QueryModuleAccountByNameResponse { account: Some(module_account(ctx, &request.name)?) })
        }),
        "Bech32Prefix" => call.handle(|ctx, _: Bech32PrefixRequest| {
            Ok(Bech32PrefixResponse { bech32_prefix: ctx.app.prefix.clone() })
        }),
        "AddressBytesToString" => call.handle(|ctx, request: AddressBytesToStringRequest| {
            if request.address_bytes.is_empty() {
                return Err(Error::unregistered("empty address bytes is not allowed"));
            }
            Ok(AddressBytesToStringResponse { address_string: ctx.text(&request.address_bytes) })
        }),
        "AddressStringToBytes" => call.handle(|ctx, request: AddressStringToBytesRequest| {
            if request.address_string.trim().is_empty() {
                return Err(Error::unregistered("empty address string is not allowed"));
            }
            Ok(AddressStringToBytesResponse { address_bytes: ctx.address(&request.address_string)? })
        }),
        _ => return None,
    })
}

fn account(ctx: &Ctx, address: &str, empty: &str) -> Result<Account> {
    if address.is_empty() {
        return Err(GrpcCode::InvalidArgument.error(empty));
    }
    auth::get(ctx, &ctx.address(address)?)?
        .ok_or_else(|| GrpcCode::NotFound.error(format!("account {address} not found")))
}

/// The account of a module. If it does not exist yet, it is created only for this response.
fn module_account(ctx: &Ctx, name: &str) -> Result<Any> {
    let unknown = || GrpcCode::NotFound.error(format!("account {name} not found"));
    auth::module_permissions(name).ok_or_else(unknown)?;
    let address = auth::get_module_address(ctx, name)?;
    Ok(auth::get(ctx, &address)?.ok_or_else(unknown)?.to_any())
}
