//! Native coins: balances, supply and transfers.

use std::cell::OnceCell;

use mars_codec::coin::{self, Coin, Uint256};
use mars_codec::error::{Error, GrpcCode, Kind, Result, bank, sdk};
use mars_codec::event::Event;
use mars_codec::proto::cosmos::bank::v1beta1::{
    Input, Metadata, MsgMultiSend, MsgSend, MsgSetSendEnabled, MsgUpdateParams, Output, Params,
};
use mars_codec::proto::cosmos::base::query::v1beta1::PageRequest;
use mars_codec::proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use prost::Message;

use crate::auth::{self, Account};
use crate::context::Ctx;
use crate::key::{KeyBuf, concat};
use crate::page::{Paging, page};
use crate::store::{Bytes, Kv, Order, StoreKey};

const SUPPLY: u8 = 0;
const METADATA: u8 = 1;
const BALANCES: u8 = 2;
const HOLDERS: u8 = 3;
const SEND_ENABLED: u8 = 4;
/// The key of the parameters.
pub const PARAMS: &[u8] = &[5];

fn key(kind: u8, name: &str) -> KeyBuf {
    concat([&[kind], name.as_bytes()])
}

/// The prefix of all balances of `address`.
pub fn balances_of(address: &[u8]) -> Vec<u8> {
    balance_key(address, "").into_vec()
}

fn balance_key(address: &[u8], denom: &str) -> KeyBuf {
    let length = u8::try_from(address.len()).unwrap_or(u8::MAX);
    concat([&[BALANCES, length], address, denom.as_bytes()])
}

/// The prefix under which the holders of `denom` are listed.
pub fn holders_of(denom: &str) -> Vec<u8> {
    holders_prefix(denom).into_vec()
}

fn holders_prefix(denom: &str) -> KeyBuf {
    concat([&[HOLDERS], denom.as_bytes(), &[0]])
}

fn holder_key(denom: &str, address: &[u8]) -> KeyBuf {
    let length = u8::try_from(address.len()).unwrap_or(u8::MAX);
    concat([&holders_prefix(denom), &[length], address])
}

/// The prefix of all supplies.
pub const SUPPLIES: &[u8] = &[SUPPLY];
/// The prefix of all metadata.
pub const ALL_METADATA: &[u8] = &[METADATA];
/// The prefix of all denominations with their own `SendEnabled` setting.
pub const ALL_SEND_ENABLED: &[u8] = &[SEND_ENABLED];

/// Decodes a stored amount.
pub fn amount(bytes: &[u8]) -> Uint256 {
    // Nearly all amounts fit into 64 bits, which are much faster to parse.
    let parse = |text: &str| text.parse::<u64>().map(Uint256::from).or_else(|_| text.parse()).ok();
    std::str::from_utf8(bytes).ok().and_then(parse).unwrap_or_default()
}

fn read_amount(kv: &Kv, key: &[u8]) -> Result<Uint256> {
    Ok(kv.get(key)?.as_deref().map(amount).unwrap_or_default())
}

/// The balance of `address` in `denom`.
pub fn balance(ctx: &Ctx, address: &[u8], denom: &str) -> Result<Uint256> {
    read_amount(&ctx.kv(StoreKey::Bank), &balance_key(address, denom))
}

/// All balances of `address`, sorted by denomination.
pub fn balances(ctx: &Ctx, address: &[u8]) -> Result<Vec<Coin>> {
    collect(&ctx.kv(StoreKey::Bank).narrow(&balances_of(address)))
}

fn collect(kv: &Kv) -> Result<Vec<Coin>> {
    let mut coins = Vec::new();
    let mut cursor = kv.iterate(None, None, Order::Ascending)?;
    while let Some((denom, value)) = cursor.current() {
        coins.push(Coin::new(String::from_utf8_lossy(denom), amount(value)));
        cursor.advance()?;
    }
    Ok(coins)
}

/// The supply of `denom`.
pub fn supply(ctx: &Ctx, denom: &str) -> Result<Uint256> {
    read_amount(&ctx.kv(StoreKey::Bank), &key(SUPPLY, denom))
}

/// The supply of all coins.
pub fn supplies(ctx: &Ctx) -> Result<Vec<Coin>> {
    collect(&ctx.kv(StoreKey::Bank).narrow(SUPPLIES))
}

/// The metadata of `denom`.
pub fn metadata(ctx: &Ctx, denom: &str) -> Result<Option<Metadata>> {
    Ok(ctx.kv(StoreKey::Bank).get(&key(METADATA, denom))?.and_then(|bytes| Metadata::decode(&*bytes).ok()))
}

/// Sets the metadata of a coin.
pub fn set_metadata(ctx: &Ctx, metadata: &Metadata) -> Result<()> {
    ctx.kv(StoreKey::Bank).set(&key(METADATA, &metadata.base), &metadata.encode_to_vec())
}

/// The current parameters.
pub fn params(ctx: &Ctx) -> Result<Params> {
    let stored: Option<Bytes> = ctx.kv(StoreKey::Bank).get(PARAMS)?;
    Ok(stored.and_then(|bytes| Params::decode(&*bytes).ok()).unwrap_or_default())
}

fn set_balance(ctx: &Ctx, address: &[u8], denom: &str, amount: Uint256) -> Result<()> {
    let kv = ctx.kv(StoreKey::Bank);
    let (balance, holder) = (balance_key(address, denom), holder_key(denom, address));
    if amount.is_zero() {
        kv.delete(&holder)?;
        return kv.delete(&balance);
    }
    kv.set(&holder, &[])?;
    kv.set(&balance, coin::digits(amount).as_bytes())
}

fn set_supply(ctx: &Ctx, denom: &str, amount: Uint256) -> Result<()> {
    let kv = ctx.kv(StoreKey::Bank);
    if amount.is_zero() {
        return kv.delete(&key(SUPPLY, denom));
    }
    kv.set(&key(SUPPLY, denom), coin::digits(amount).as_bytes())
}

fn overflow(error: impl std::fmt::Display) -> Error {
    Error::panic(error)
}

/// The coins of `address` that have not vested.
pub fn locked(ctx: &Ctx, address: &[u8]) -> Result<Vec<Coin>> {
    let Some(stored) = auth::read(ctx, address)?.filter(|stored| !auth::is_base(stored)) else {
        return Ok(Vec::new());
    };
    Ok(auth::vesting::locked(&Account::read(&stored)?, ctx.block.time))
}

/// The amount of `denom` in `coins`.
pub fn amount_of(coins: &[Coin], denom: &str) -> Uint256 {
    coins.iter().find(|coin| coin.denom == denom).map_or(Uint256::zero(), |coin| coin.amount)
}

/// The sender or the receiver of coins. Its address is in several events, and is encoded only once.
struct Party<'a> {
    address: &'a [u8],
    text: OnceCell<String>,
}

impl<'a> Party<'a> {
    fn new(address: &'a [u8]) -> Self {
        Self { address, text: OnceCell::new() }
    }

    fn text(&self, ctx: &Ctx) -> &str {
        self.text.get_or_init(|| ctx.text(self.address))
    }
}

/// Subtracts `coins` from the balances of `spender`.
fn sub_coins(ctx: &Ctx, spender: &Party<'_>, coins: &[Coin]) -> Result<()> {
    let address = spender.address;
    let locked = locked(ctx, address)?;
    for coin in coins {
        let held = balance(ctx, address, &coin.denom)?;
        let unvested = amount_of(&locked, &coin.denom);
        let spendable = held.checked_sub(unvested).map_err(|_| {
            sdk::INSUFFICIENT_FUNDS.wrap(format!(
                "locked amount exceeds account balance funds: {unvested}{denom} > {held}{denom}",
                denom = coin.denom
            ))
        })?;
        if coin.amount > spendable {
            return Err(sdk::INSUFFICIENT_FUNDS
                .wrap(format!("spendable balance {spendable}{} is smaller than {coin}", coin.denom)));
        }
        set_balance(ctx, address, &coin.denom, held.saturating_sub(coin.amount))?;
    }
    ctx.emit_with(|| {
        Event::new("coin_spent").with("spender", spender.text(ctx)).with("amount", coin::text(coins))
    });
    Ok(())
}

/// Adds `coins` to the balances of `receiver`.
fn add_coins(ctx: &Ctx, receiver: &Party<'_>, coins: &[Coin]) -> Result<()> {
    let address = receiver.address;
    for coin in coins {
        let held = balance(ctx, address, &coin.denom)?;
        set_balance(ctx, address, &coin.denom, held.checked_add(coin.amount).map_err(overflow)?)?;
    }
    ctx.emit_with(|| {
        Event::new("coin_received").with("receiver", receiver.text(ctx)).with("amount", coin::text(coins))
    });
    Ok(())
}

/// Transfers `coins` without checking whether the receiver is blocked. Creates the receiver's account if
/// necessary.
pub fn send(ctx: &Ctx, from: &[u8], to: &[u8], coins: &[Coin]) -> Result<()> {
    let (sender, recipient) = (Party::new(from), Party::new(to));
    sub_coins(ctx, &sender, coins)?;
    add_coins(ctx, &recipient, coins)?;
    if !auth::has(ctx, to)? {
        auth::new_account(ctx, to)?;
    }
    ctx.emit_with(|| {
        Event::new("transfer")
            .with("recipient", recipient.text(ctx))
            .with("sender", sender.text(ctx))
            .with("amount", coin::text(coins))
    });
    ctx.emit_with(|| Event::new("message").with("sender", sender.text(ctx)));
    Ok(())
}

/// Transfers `coins` to a module account.
pub fn send_to_module(ctx: &Ctx, from: &[u8], module: &str, coins: &[Coin]) -> Result<()> {
    let to = auth::get_module_address(ctx, module)?;
    send(ctx, from, &to, coins)
}

/// Mints `coins` to `address`.
pub fn mint(ctx: &Ctx, address: &[u8], coins: &[Coin]) -> Result<()> {
    add_coins(ctx, &Party::new(address), coins)?;
    for coin in coins {
        let supply = supply(ctx, &coin.denom)?;
        set_supply(ctx, &coin.denom, supply.checked_add(coin.amount).map_err(overflow)?)?;
    }
    ctx.emit(Event::new("coinbase").with("minter", ctx.text(address)).with("amount", coin::text(coins)));
    Ok(())
}

/// Burns `coins` of a module account.
pub fn burn(ctx: &Ctx, module: &str, coins: &[Coin]) -> Result<()> {
    let address = auth::get_module_address(ctx, module)?;
    sub_coins(ctx, &Party::new(&address), coins)?;
    for coin in coins {
        let supply = supply(ctx, &coin.denom)?;
        set_supply(ctx, &coin.denom, supply.checked_sub(coin.amount).map_err(overflow)?)?;
    }
    ctx.emit(Event::new("burn").with("burner", ctx.text(&address)).with("amount", coin::text(coins)));
    Ok(())
}

/// Sets a balance of `address` and adjusts the supply.
///
/// # Errors
/// The supply would be 2^256 or more.
pub fn overwrite(ctx: &Ctx, address: &[u8], coin: &Coin) -> Result<()> {
    let before = balance(ctx, address, &coin.denom)?;
    let others = supply(ctx, &coin.denom)?.saturating_sub(before);
    let supply = others.checked_add(coin.amount).map_err(|_| {
        sdk::INVALID_COINS.wrap(format!("{coin} plus {others} of other accounts exceeds 2^256 - 1"))
    })?;
    set_balance(ctx, address, &coin.denom, coin.amount)?;
    set_supply(ctx, &coin.denom, supply)?;
    if !auth::has(ctx, address)? {
        auth::new_account(ctx, address)?;
    }
    Ok(())
}

/// Checks that transfers of all `denoms` are enabled.
///
/// # Errors
/// The first one that is disabled.
pub fn require_send_enabled<'a>(ctx: &Ctx, denoms: impl IntoIterator<Item = &'a str>) -> Result<()> {
    let mut denoms = denoms.into_iter().peekable();
    if denoms.peek().is_none() {
        return Ok(());
    }
    let default = params(ctx)?.default_send_enabled;
    for denom in denoms {
        let kv = ctx.kv(StoreKey::Bank);
        let key = key(SEND_ENABLED, denom);
        let enabled = match kv.has(&key)? {
            true => kv.get(&key)?.is_some_and(|value| value.last() == Some(&1)),
            false => default,
        };
        if !enabled {
            return Err(bank::SEND_DISABLED.wrap(format!("{denom} transfers are currently disabled")));
        }
    }
    Ok(())
}

/// Validates the coins of a transfer.
///
/// # Errors
/// There are no coins, or they are invalid.
pub fn validated(coins: &[ProtoCoin]) -> Result<Vec<Coin>> {
    match coin::validate(coins) {
        Ok(valid) if !valid.is_empty() => Ok(valid),
        _ => Err(sdk::INVALID_COINS.wrap(coin::proto_text(coins))),
    }
}

/// Checks that the sender is the governance module.
fn require_authority(ctx: &Ctx, sender: &str) -> Result<()> {
    let authority = &ctx.app.authority;
    if authority == sender {
        return Ok(());
    }
    let kind =
        Kind { codespace: "gov", code: 13, text: "expected gov account as only signer for proposal message" };
    Err(kind.wrap(format!("invalid authority; expected {authority}, got {sender}")))
}

/// `MsgUpdateParams`.
pub fn update_params(ctx: &Ctx, msg: &MsgUpdateParams) -> Result<()> {
    require_authority(ctx, &msg.authority)?;
    let params = msg.params.clone().unwrap_or_default();
    #[allow(deprecated)] // to reject it
    if !params.send_enabled.is_empty() {
        return Err(Error::unregistered("use of send_enabled in params is no longer supported"));
    }
    ctx.kv(StoreKey::Bank).set(PARAMS, &params.encode_to_vec())
}

/// `MsgSetSendEnabled`.
pub fn set_send_enabled(ctx: &Ctx, msg: &MsgSetSendEnabled) -> Result<()> {
    require_authority(ctx, &msg.authority)?;
    let mut seen = Vec::new();
    for entry in &msg.send_enabled {
        if seen.contains(&&entry.denom) {
            return Err(
                sdk::INVALID_REQUEST.wrap(format!("duplicate denom entries found for {:?}", entry.denom))
            );
        }
        seen.push(&entry.denom);
        coin::validate_denom(&entry.denom).map_err(|text| {
            sdk::INVALID_REQUEST.wrap(format!("invalid SendEnabled denom {:?}: {text}", entry.denom))
        })?;
    }
    for denom in &msg.use_default_for {
        coin::validate_denom(denom).map_err(|text| {
            sdk::INVALID_REQUEST.wrap(format!("invalid UseDefaultFor denom {denom:?}: {text}"))
        })?;
    }
    let kv = ctx.kv(StoreKey::Bank);
    for entry in &msg.send_enabled {
        // A protobuf `BoolValue`, which is empty for false.
        let value: &[u8] = if entry.enabled { &[8, 1] } else { &[] };
        kv.set(&key(SEND_ENABLED, &entry.denom), value)?;
    }
    msg.use_default_for.iter().try_for_each(|denom| kv.delete(&key(SEND_ENABLED, denom)))
}

/// `MsgSend`.
pub fn handle_send(ctx: &Ctx, msg: &MsgSend) -> Result<()> {
    let invalid =
        |what: &str, error: Error| sdk::INVALID_ADDRESS.wrap(format!("invalid {what} address: {error}"));
    let from = ctx.address(&msg.from_address).map_err(|error| invalid("from", error))?;
    let to = ctx.address(&msg.to_address).map_err(|error| invalid("to", error))?;
    let coins = validated(&msg.amount)?;
    require_send_enabled(ctx, coins.iter().map(|coin| coin.denom.as_str()))?;
    require_receiver(ctx, &to, &msg.to_address)?;
    send(ctx, &from, &to, &coins)
}

/// Checks that an account can receive coins.
///
/// # Errors
/// It is a module account that cannot.
pub fn require_receiver(ctx: &Ctx, to: &[u8], text: &str) -> Result<()> {
    if ctx.app.is_blocked(to) {
        return Err(sdk::UNAUTHORIZED.wrap(format!("{text} is not allowed to receive funds")));
    }
    Ok(())
}

/// `MsgMultiSend`: one sender, several receivers.
pub fn handle_multi_send(ctx: &Ctx, msg: &MsgMultiSend) -> Result<()> {
    let input = match msg.inputs.as_slice() {
        [] => return Err(bank::NO_INPUTS.plain()),
        [input] => input,
        _ => return Err(bank::MULTIPLE_SENDERS.plain()),
    };
    if msg.outputs.is_empty() {
        return Err(bank::NO_OUTPUTS.plain());
    }
    let (coins, outputs) = validate_multi(ctx, input, &msg.outputs)?;
    require_send_enabled(ctx, coins.iter().map(|coin| coin.denom.as_str()))?;
    for (to, output, _) in &outputs {
        require_receiver(ctx, to, &output.address)?;
    }
    let from = ctx.address(&input.address)?;
    ctx.emit(Event::new("message").with("sender", &input.address));
    for (to, ..) in &outputs {
        if !auth::has(ctx, to)? {
            auth::new_account(ctx, to)?;
        }
    }
    sub_coins(ctx, &Party::new(&from), &coins)?;
    for (to, output, coins) in &outputs {
        add_coins(ctx, &Party::new(to), coins)?;
        ctx.emit(
            Event::new("transfer")
                .with("recipient", &output.address)
                .with("sender", &input.address)
                .with("amount", coin::text(coins)),
        );
    }
    Ok(())
}

type Outputs<'a> = Vec<(Vec<u8>, &'a Output, Vec<Coin>)>;

fn validate_multi<'a>(ctx: &Ctx, input: &Input, outputs: &'a [Output]) -> Result<(Vec<Coin>, Outputs<'a>)> {
    let invalid =
        |what: &str, error: Error| sdk::INVALID_ADDRESS.wrap(format!("invalid {what} address: {error}"));
    ctx.address(&input.address).map_err(|error| invalid("input", error))?;
    let coins = validated(&input.coins)?;
    let mut sum = Vec::new();
    let mut checked = Vec::with_capacity(outputs.len());
    for output in outputs {
        let to = ctx.address(&output.address).map_err(|error| invalid("output", error))?;
        let coins = validated(&output.coins)?;
        for coin in &coins {
            sum = coin::add(sum, coin.clone()).ok_or_else(|| overflow("integer overflow"))?;
        }
        checked.push((to, output, coins));
    }
    if sum != coins {
        return Err(bank::INPUT_OUTPUT_MISMATCH.plain());
    }
    Ok((coins, checked))
}

/// A page of the coins' metadata, and the key of the next page.
///
/// # Errors
/// The gas meter ran out.
pub fn all_metadata(
    ctx: &Ctx,
    key: Option<Vec<u8>>,
    limit: u64,
    reverse: bool,
) -> Result<(Vec<Metadata>, Vec<u8>)> {
    let kv = ctx.kv(StoreKey::Bank).narrow(ALL_METADATA);
    let request = PageRequest { key: key.unwrap_or_default(), limit, reverse, ..PageRequest::default() };
    let (found, pagination) = page(&kv, Some(&request), Paging::Store, GrpcCode::Internal, |_, value| {
        Metadata::decode(value).map(Some).map_err(Error::panic)
    })?;
    Ok((found, pagination.next_key))
}
