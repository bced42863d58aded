//! Accounts and their numbers.

use mars_codec::address;
use mars_codec::error::{Error, Result};
use mars_codec::proto::cosmos::auth::v1beta1::{BaseAccount, ModuleAccount, MsgUpdateParams, Params};
use mars_codec::proto::cosmos::vesting::v1beta1::{
    BaseVestingAccount, ContinuousVestingAccount, DelayedVestingAccount, PeriodicVestingAccount,
    PermanentLockedAccount,
};
use mars_codec::proto::{Any, AnyRef, any};
use mars_codec::tx::PubKey;
use prost::Message;

use crate::context::Ctx;
use crate::key::{KeyBuf, concat};
use crate::store::{Bytes, StoreKey};

/// The key of the parameters.
pub const PARAMS: &[u8] = &[0];
const BY_ADDRESS: u8 = 1;
/// The prefix of all accounts.
pub const ACCOUNTS: &[u8] = &[BY_ADDRESS];
const NEXT_NUMBER: &[u8] = &[2];
const BY_NUMBER: &[u8] = b"accountNumber";

/// An account of a user, a contract or a module.
#[derive(Debug, Clone, PartialEq)]
pub enum Account {
    Base(BaseAccount),
    Module(ModuleAccount),
    /// Vests continuously.
    Continuous(ContinuousVestingAccount),
    /// Vests all at once.
    Delayed(DelayedVestingAccount),
    /// Vests in periods.
    Periodic(PeriodicVestingAccount),
    /// Never vests.
    Locked(PermanentLockedAccount),
}

impl Account {
    /// Unpacks an account.
    ///
    /// # Errors
    /// The account type is not supported.
    pub fn decode(any: &Any) -> Result<Self> {
        Self::unpack(&any.type_url, &any.value)
    }

    fn unpack(type_url: &str, value: &[u8]) -> Result<Self> {
        fn read<M: Message + Default>(value: &[u8]) -> Result<M> {
            M::decode(value).map_err(|error| Error::unregistered(error.to_string()))
        }
        match type_url {
            "/cosmos.auth.v1beta1.BaseAccount" => read(value).map(Self::Base),
            "/cosmos.auth.v1beta1.ModuleAccount" => read(value).map(Self::Module),
            "/cosmos.vesting.v1beta1.ContinuousVestingAccount" => read(value).map(Self::Continuous),
            "/cosmos.vesting.v1beta1.DelayedVestingAccount" => read(value).map(Self::Delayed),
            "/cosmos.vesting.v1beta1.PeriodicVestingAccount" => read(value).map(Self::Periodic),
            "/cosmos.vesting.v1beta1.PermanentLockedAccount" => read(value).map(Self::Locked),
            other => Err(Error::unregistered(format!("unable to resolve type URL {other}"))),
        }
    }

    /// Decodes a stored account.
    ///
    /// # Errors
    /// The bytes are invalid.
    pub(crate) fn read(stored: &[u8]) -> Result<Self> {
        let any = AnyRef::decode(stored).map_err(Error::panic)?;
        Self::unpack(&any.type_url, &any.value)
    }

    /// Packs the account in an `Any`, the form used in storage and in responses.
    pub fn to_any(&self) -> Any {
        match self {
            Self::Base(account) => any(account),
            Self::Module(account) => any(account),
            Self::Continuous(account) => any(account),
            Self::Delayed(account) => any(account),
            Self::Periodic(account) => any(account),
            Self::Locked(account) => any(account),
        }
    }

    /// The fields common to all accounts.
    pub fn base(&self) -> Option<&BaseAccount> {
        match self {
            Self::Base(account) => Some(account),
            Self::Module(account) => account.base_account.as_ref(),
            _ => self.vesting().and_then(|vesting| vesting.base_account.as_ref()),
        }
    }

    /// The fields common to all vesting accounts.
    pub fn vesting(&self) -> Option<&BaseVestingAccount> {
        match self {
            Self::Base(_) | Self::Module(_) => None,
            Self::Continuous(account) => account.base_vesting_account.as_ref(),
            Self::Delayed(account) => account.base_vesting_account.as_ref(),
            Self::Periodic(account) => account.base_vesting_account.as_ref(),
            Self::Locked(account) => account.base_vesting_account.as_ref(),
        }
    }

    fn base_mut(&mut self) -> Option<&mut BaseAccount> {
        match self {
            Self::Base(account) => Some(account),
            Self::Module(account) => account.base_account.as_mut(),
            Self::Continuous(account) => account.base_vesting_account.as_mut()?.base_account.as_mut(),
            Self::Delayed(account) => account.base_vesting_account.as_mut()?.base_account.as_mut(),
            Self::Periodic(account) => account.base_vesting_account.as_mut()?.base_account.as_mut(),
            Self::Locked(account) => account.base_vesting_account.as_mut()?.base_account.as_mut(),
        }
    }

    /// The number of transactions it has signed.
    pub fn sequence(&self) -> u64 {
        self.base().map_or(0, |base| base.sequence)
    }

    /// The account number.
    pub fn number(&self) -> u64 {
        self.base().map_or(0, |base| base.account_number)
    }

    /// Its public key, which is set by its first transaction.
    ///
    /// # Errors
    /// The stored key is invalid.
    pub fn pub_key(&self) -> Result<Option<PubKey>> {
        self.base().and_then(|base| base.pub_key.as_ref()).map(PubKey::decode).transpose()
    }

    /// Sets the public key.
    pub fn set_pub_key(&mut self, key: &PubKey) {
        if let Some(base) = self.base_mut() {
            base.pub_key = Some(key.to_any());
        }
    }

    /// Sets the number of transactions it has signed.
    pub fn set_sequence(&mut self, sequence: u64) {
        if let Some(base) = self.base_mut() {
            base.sequence = sequence;
        }
    }
}

/// The SDK's default parameters.
pub fn default_params() -> Params {
    Params {
        max_memo_characters: 256,
        tx_sig_limit: 7,
        tx_size_cost_per_byte: 10,
        sig_verify_cost_ed25519: 590,
        sig_verify_cost_secp256k1: 1_000,
    }
}

/// The current parameters.
pub fn params(ctx: &Ctx) -> Result<Params> {
    let stored = ctx.kv(StoreKey::Auth).get(PARAMS)?;
    Ok(stored.and_then(|bytes| Params::decode(&*bytes).ok()).unwrap_or_default())
}

fn address_key(address: &[u8]) -> KeyBuf {
    concat([&[BY_ADDRESS], address])
}

fn number_key(number: u64) -> KeyBuf {
    concat([BY_NUMBER, &number.to_be_bytes()])
}

/// The account at `address`.
pub fn get(ctx: &Ctx, address: &[u8]) -> Result<Option<Account>> {
    read(ctx, address)?.map(|stored| Account::read(&stored)).transpose()
}

/// The encoded account at `address`, for callers that need not decode it.
pub(crate) fn read(ctx: &Ctx, address: &[u8]) -> Result<Option<Bytes>> {
    ctx.kv(StoreKey::Auth).get(&address_key(address))
}

/// Whether an encoded account is a base account.
pub(crate) fn is_base(stored: &[u8]) -> bool {
    // An `Any` starts with the tag and the length of its type URL.
    stored.get(2..).is_some_and(|rest| rest.starts_with(b"/cosmos.auth.v1beta1.BaseAccount"))
}

/// The address of the account with this number.
pub fn address_by_number(ctx: &Ctx, number: u64) -> Result<Option<Vec<u8>>> {
    Ok(ctx.kv(StoreKey::Auth).get(&number_key(number))?.map(|address| address.to_vec()))
}

/// Whether there is an account at `address`.
pub fn has(ctx: &Ctx, address: &[u8]) -> Result<bool> {
    ctx.kv(StoreKey::Auth).has(&address_key(address))
}

/// Stores `account` at `address`, and indexes it by its number.
pub fn put(ctx: &Ctx, address: &[u8], account: &Account) -> Result<()> {
    let old_number = get(ctx, address)?.map(|old| old.number());
    write(ctx, address, account, old_number)
}

/// Like [`put`], for an account that keeps its number. The stored one is read for its gas, but not decoded.
pub(crate) fn update(ctx: &Ctx, address: &[u8], account: &Account) -> Result<()> {
    let old_number = read(ctx, address)?.map(|_| account.number());
    write(ctx, address, account, old_number)
}

fn write(ctx: &Ctx, address: &[u8], account: &Account, old_number: Option<u64>) -> Result<()> {
    let kv = ctx.kv(StoreKey::Auth);
    if let Some(old_number) = old_number {
        kv.delete(&number_key(old_number))?;
    }
    let number = number_key(account.number());
    if kv.has(&number)? {
        return Err(Error::panic(format!(
            "conflict: index uniqueness constraint violation: {}",
            account.number()
        )));
    }
    kv.set(&number, address)?;
    kv.set(&address_key(address), &account.to_any().encode_to_vec())
}

/// Returns the next account number and increments the counter.
pub fn next_number(ctx: &Ctx) -> Result<u64> {
    let kv = ctx.kv(StoreKey::Auth);
    let number = kv.get(NEXT_NUMBER)?.and_then(|bytes| Some(u64::from_be_bytes((*bytes).try_into().ok()?)));
    let number = number.unwrap_or_default();
    kv.set(NEXT_NUMBER, &number.saturating_add(1).to_be_bytes())?;
    Ok(number)
}

/// Creates a base account at `address`.
pub fn new_account(ctx: &Ctx, address: &[u8]) -> Result<Account> {
    let account = Account::Base(BaseAccount {
        address: ctx.text(address),
        pub_key: None,
        account_number: next_number(ctx)?,
        sequence: 0,
    });
    put(ctx, address, &account)?;
    Ok(account)
}

/// The module accounts of wasmd with their permissions, in the order in which its genesis creates them.
const MODULES: [(&str, &[&str]); 12] = [
    ("fee_collector", &[]),
    ("distribution", &[]),
    ("bonded_tokens_pool", &["burner", "staking"]),
    ("not_bonded_tokens_pool", &["burner", "staking"]),
    ("gov", &["burner"]),
    ("mint", &["minter"]),
    ("protocolpool_escrow", &[]),
    ("protocolpool", &[]),
    ("nft", &[]),
    ("transfer", &["minter", "burner"]),
    ("interchainaccounts", &[]),
    ("wasm", &["burner"]),
];

/// The names of all module accounts.
pub fn module_names() -> impl Iterator<Item = &'static str> {
    MODULES.iter().map(|(name, _)| *name)
}

/// The permissions of a module account, or `None` if there is none with this name.
pub fn module_permissions(name: &str) -> Option<&'static [&'static str]> {
    MODULES.iter().find(|(module, _)| *module == name).map(|(_, permissions)| *permissions)
}

/// The address of a module account, which is created if it does not exist yet.
pub fn get_module_address(ctx: &Ctx, name: &str) -> Result<Vec<u8>> {
    let address = address::module(name);
    if read(ctx, &address)?.is_none() {
        put_module(ctx, name)?;
    }
    Ok(address)
}

/// Creates a module account.
pub fn put_module(ctx: &Ctx, name: &str) -> Result<()> {
    let address = address::module(name);
    let permissions = module_permissions(name).unwrap_or_default();
    let account = Account::Module(ModuleAccount {
        base_account: Some(BaseAccount {
            address: ctx.text(&address),
            pub_key: None,
            account_number: next_number(ctx)?,
            sequence: 0,
        }),
        name: name.to_owned(),
        permissions: permissions.iter().map(|permission| (*permission).to_owned()).collect(),
    });
    put(ctx, &address, &account)
}

/// `MsgUpdateParams`.
pub fn update_params(ctx: &Ctx, msg: &MsgUpdateParams) -> Result<()> {
    let authority = &ctx.app.authority;
    if *authority != msg.authority {
        return Err(Error::unregistered(format!(
            "expected gov account as only signer for proposal message; invalid authority; expected {authority}, got {}",
            msg.authority
        )));
    }
    let params = msg.params.clone().unwrap_or_default();
    for (value, name) in [
        (params.tx_sig_limit, "tx signature limit"),
        (params.sig_verify_cost_ed25519, "ED25519 signature verification cost"),
        (params.sig_verify_cost_secp256k1, "SECK256k1 signature verification cost"),
        (params.max_memo_characters, "max memo characters"),
        (params.tx_size_cost_per_byte, "tx size cost per byte"),
    ] {
        if value == 0 {
            return Err(Error::unregistered(format!("invalid {name}: 0")));
        }
    }
    ctx.kv(StoreKey::Auth).set(PARAMS, &params.encode_to_vec())
}
