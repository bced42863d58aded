//! The application, which ties the modules together: it decodes and checks transactions, routes their
//! messages, and starts and ends blocks.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use mars_codec::address;
use mars_codec::error::{AbciError, Error, Result, sdk};
use mars_codec::event::{Event, Events};
use mars_codec::proto::cosmos::auth::v1beta1::MsgUpdateParamsResponse as MsgUpdateAuthParamsResponse;
use mars_codec::proto::cosmos::bank::v1beta1::{
    MsgMultiSendResponse, MsgSendResponse, MsgSetSendEnabledResponse,
    MsgUpdateParamsResponse as MsgUpdateBankParamsResponse,
};
use mars_codec::proto::cosmos::base::abci::v1beta1::TxMsgData;
use mars_codec::proto::cosmos::vesting::v1beta1::{
    MsgCreatePeriodicVestingAccountResponse, MsgCreatePermanentLockedAccountResponse,
    MsgCreateVestingAccountResponse,
};
use mars_codec::proto::wasm::{
    MsgAddCodeUploadParamsAddressesResponse, MsgClearAdminResponse, MsgExecuteContractResponse,
    MsgInstantiateContract2Response, MsgInstantiateContractResponse, MsgMigrateContractResponse,
    MsgPinCodesResponse, MsgRemoveCodeUploadParamsAddressesResponse, MsgStoreAndInstantiateContractResponse,
    MsgStoreAndMigrateContractResponse, MsgStoreCodeResponse, MsgSudoContractResponse, MsgUnpinCodesResponse,
    MsgUpdateAdminResponse, MsgUpdateContractLabelResponse, MsgUpdateInstantiateConfigResponse,
    MsgUpdateParamsResponse,
};
use mars_codec::proto::{Any, any};
use mars_codec::tx::{Msg, Tx};
use prost::{Message, Name};

use crate::auth::{self, vesting};
use crate::context::{BlockInfo, Ctx, GasPrice, LoadedCodes, Mode, TxInfo};
use crate::gas::GasMeter;
use crate::store::{StoreKey, Working};
use crate::trace::Action;
use crate::wasm::Vm;
use crate::wasm::keeper::{self, NewContract, Salt};
use crate::{authz, bank, feegrant};

/// The gas reported for a transaction that is rejected before anything is charged: that of reading the
/// consensus parameters.
const GAS_BEFORE_CHECKS: u64 = 1_174;

/// Maximum number of expired allowances that one block removes.
const ALLOWANCES_PER_BLOCK: usize = 200;

/// The settings of a chain that do not change while it runs.
pub struct App {
    pub chain_id: String,
    /// The bech32 prefix of accounts.
    pub prefix: String,
    /// The address of the governance module, which may send the messages reserved for it.
    pub authority: String,
    /// The coin that wallets show as the staking coin.
    pub bond_denom: String,
    /// Whether unordered transactions, which have no sequence, are accepted.
    pub unordered_enabled: bool,
    pub vm: Vm,
    blocked: HashSet<Vec<u8>>,
    /// The operator address of the only validator.
    pub(crate) validator: Option<String>,
}

/// The result of a message.
#[derive(Debug)]
pub struct Handled {
    pub events: Vec<Event>,
    /// The response in an `Any`.
    pub response: Any,
}

/// The result of a transaction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TxResult {
    /// 0 for success.
    pub code: u32,
    /// The codespace of the code; empty for success.
    pub codespace: String,
    /// The error text; empty for success.
    pub log: String,
    /// The responses of the messages, as an encoded `TxMsgData`.
    pub data: Vec<u8>,
    /// The gas limit, or `u64::MAX` for simulations without one.
    pub gas_wanted: u64,
    /// The gas used, which exceeds the limit if the transaction ran out of gas.
    pub gas_used: u64,
    pub events: Vec<Event>,
}

impl TxResult {
    /// Whether the transaction succeeded.
    pub fn is_ok(&self) -> bool {
        self.code == 0
    }

    fn succeeded(data: Vec<u8>, (gas_wanted, gas_used): (u64, u64), events: Vec<Event>) -> Self {
        Self { code: 0, codespace: String::new(), log: String::new(), data, gas_wanted, gas_used, events }
    }

    fn failed(error: &Error, gas: (u64, u64), events: Vec<Event>) -> Self {
        let AbciError { codespace, code, log } = error.abci();
        Self { code, codespace, log, data: Vec::new(), gas_wanted: gas.0, gas_used: gas.1, events }
    }
}

impl App {
    /// An application that runs contracts on `vm`.
    pub fn new(chain_id: &str, prefix: &str, bond_denom: &str, vm: Vm) -> Self {
        let modules = [
            "fee_collector",
            "distribution",
            "mint",
            "bonded_tokens_pool",
            "not_bonded_tokens_pool",
            "nft",
            "protocolpool",
            "protocolpool_escrow",
            "transfer",
            "interchainaccounts",
            "wasm",
        ];
        Self {
            chain_id: chain_id.to_owned(),
            prefix: prefix.to_owned(),
            authority: address::encode(prefix, &address::module("gov")),
            bond_denom: bond_denom.to_owned(),
            unordered_enabled: false,
            vm,
            blocked: modules.into_iter().map(address::module).collect(),
            validator: None,
        }
    }

    /// Sets the validator that contracts see in staking queries.
    #[must_use]
    pub fn with_validator(self, operator: &[u8]) -> Self {
        Self { validator: Some(address::encode(&format!("{}valoper", self.prefix), operator)), ..self }
    }

    /// Whether `address` is a module account that cannot receive coins.
    pub fn is_blocked(&self, address: &[u8]) -> bool {
        self.blocked.contains(address)
    }

    /// Checks the circuit breaker. No message type is ever disabled here; the check only uses the same gas as
    /// on wasmd.
    pub fn require_enabled(&self, ctx: &Ctx, type_url: &str) -> Result<()> {
        if ctx.kv(StoreKey::Circuit).has(type_url.as_bytes())? {
            return Err(Error::unregistered("tx type not allowed"));
        }
        Ok(())
    }

    /// Checks the rules of `msg` that do not depend on state.
    ///
    /// # Errors
    /// The first violation.
    pub fn validate_basic(&self, ctx: &Ctx, msg: &Msg) -> Result<()> {
        keeper::validate_basic(ctx, msg)
    }

    /// Executes `msg` on the state of `ctx` without checking signatures. Returns its events instead of
    /// emitting them.
    ///
    /// # Errors
    /// The error of the message's module. The state may then be partially changed, so the caller must discard
    /// it.
    pub fn route(&self, ctx: &Ctx, msg: &Msg) -> Result<Handled> {
        ctx.recorded(|| Action::message(msg), || self.route_unrecorded(ctx, msg))
    }

    fn route_unrecorded(&self, ctx: &Ctx, msg: &Msg) -> Result<Handled> {
        let ctx = &ctx.with_events(Events::default());
        self.validate_basic(ctx, msg)?;
        self.require_enabled(ctx, msg.static_type_url())?;
        let response = self.handle(ctx, msg)?;
        Ok(Handled { events: ctx.events.take(), response })
    }

    fn handle(&self, ctx: &Ctx, msg: &Msg) -> Result<Any> {
        fn empty<M: Message + Name + Default>(result: Result<()>) -> Result<Any> {
            result.map(|()| any(&M::default()))
        }
        match msg {
            Msg::Send(m) => empty::<MsgSendResponse>(bank::handle_send(ctx, m)),
            Msg::MultiSend(m) => empty::<MsgMultiSendResponse>(bank::handle_multi_send(ctx, m)),
            Msg::StoreCode(m) => {
                let (code_id, checksum) =
                    keeper::store_code(ctx, &m.sender, &m.wasm_byte_code, m.instantiate_permission.as_ref())?;
                Ok(any(&MsgStoreCodeResponse { code_id, checksum: checksum.to_vec() }))
            }
            Msg::Instantiate(m) => {
                let new = NewContract {
                    code_id: m.code_id,
                    sender: &m.sender,
                    admin: &m.admin,
                    label: &m.label,
                    msg: &m.msg,
                    funds: &m.funds,
                    salt: Salt::Counted,
                };
                let (contract, data) = keeper::instantiate(ctx, new)?;
                Ok(any(&MsgInstantiateContractResponse { address: ctx.text(&contract), data }))
            }
            Msg::Instantiate2(m) => {
                let new = NewContract {
                    code_id: m.code_id,
                    sender: &m.sender,
                    admin: &m.admin,
                    label: &m.label,
                    msg: &m.msg,
                    funds: &m.funds,
                    salt: Salt::Chosen { salt: &m.salt, fixed_msg: m.fix_msg },
                };
                let (contract, data) = keeper::instantiate(ctx, new)?;
                Ok(any(&MsgInstantiateContract2Response { address: ctx.text(&contract), data }))
            }
            Msg::Execute(m) => {
                let data = keeper::execute(ctx, &m.contract, &m.sender, &m.msg, &m.funds)?;
                Ok(any(&MsgExecuteContractResponse { data }))
            }
            Msg::Migrate(m) => {
                let data = keeper::migrate(ctx, &m.contract, &m.sender, m.code_id, &m.msg)?;
                Ok(any(&MsgMigrateContractResponse { data }))
            }
            Msg::UpdateAdmin(m) => {
                empty::<MsgUpdateAdminResponse>(keeper::set_admin(ctx, &m.contract, &m.sender, &m.new_admin))
            }
            Msg::ClearAdmin(m) => {
                empty::<MsgClearAdminResponse>(keeper::set_admin(ctx, &m.contract, &m.sender, ""))
            }
            Msg::UpdateInstantiateConfig(m) => {
                let access = m.new_instantiate_permission.clone().unwrap_or_default();
                empty::<MsgUpdateInstantiateConfigResponse>(keeper::set_access(
                    ctx, m.code_id, &m.sender, &access,
                ))
            }
            Msg::UpdateContractLabel(m) => empty::<MsgUpdateContractLabelResponse>(keeper::set_label(
                ctx,
                &m.contract,
                &m.sender,
                &m.new_label,
            )),
            Msg::UpdateParams(m) => {
                keeper::require_authority(ctx, &m.authority)?;
                empty::<MsgUpdateParamsResponse>(keeper::set_params(
                    ctx,
                    &m.params.clone().unwrap_or_default(),
                ))
            }
            Msg::Sudo(m) => {
                keeper::require_authority(ctx, &m.authority)?;
                Ok(any(&MsgSudoContractResponse { data: keeper::sudo(ctx, &m.contract, &m.msg)? }))
            }
            Msg::PinCodes(m) => {
                keeper::require_authority(ctx, &m.authority)?;
                empty::<MsgPinCodesResponse>(m.code_ids.iter().try_for_each(|id| keeper::pin(ctx, *id)))
            }
            Msg::UnpinCodes(m) => {
                keeper::require_authority(ctx, &m.authority)?;
                empty::<MsgUnpinCodesResponse>(m.code_ids.iter().try_for_each(|id| keeper::unpin(ctx, *id)))
            }
            Msg::AddUploaders(m) => empty::<MsgAddCodeUploadParamsAddressesResponse>(
                keeper::change_uploaders(ctx, &m.authority, |addresses| {
                    for address in &m.addresses {
                        if !addresses.contains(address) {
                            addresses.push(address.clone());
                        }
                    }
                }),
            ),
            Msg::RemoveUploaders(m) => empty::<MsgRemoveCodeUploadParamsAddressesResponse>(
                keeper::change_uploaders(ctx, &m.authority, |addresses| {
                    addresses.retain(|address| !m.addresses.contains(address));
                }),
            ),
            Msg::StoreAndInstantiate(m) => {
                let access = m.instantiate_permission.as_ref();
                let (code_id, _) = keeper::store_code(ctx, &m.authority, &m.wasm_byte_code, access)?;
                let new = NewContract {
                    code_id,
                    sender: &m.authority,
                    admin: &m.admin,
                    label: &m.label,
                    msg: &m.msg,
                    funds: &m.funds,
                    salt: Salt::Counted,
                };
                let (contract, data) = keeper::instantiate(ctx, new)?;
                Ok(any(&MsgStoreAndInstantiateContractResponse { address: ctx.text(&contract), data }))
            }
            Msg::StoreAndMigrate(m) => {
                let access = m.instantiate_permission.as_ref();
                let (code_id, checksum) = keeper::store_code(ctx, &m.authority, &m.wasm_byte_code, access)?;
                let data = keeper::migrate(ctx, &m.contract, &m.authority, code_id, &m.msg)?;
                Ok(any(&MsgStoreAndMigrateContractResponse { code_id, checksum: checksum.to_vec(), data }))
            }
            Msg::Grant(m) => authz::grant(ctx, m),
            Msg::Exec(m) => authz::exec(ctx, m),
            Msg::Revoke(m) => authz::revoke(ctx, m),
            Msg::GrantAllowance(m) => feegrant::grant(ctx, m),
            Msg::RevokeAllowance(m) => feegrant::revoke(ctx, m),
            Msg::PruneAllowances(m) => feegrant::prune(ctx, m),
            Msg::UpdateAuthParams(m) => empty::<MsgUpdateAuthParamsResponse>(auth::update_params(ctx, m)),
            Msg::UpdateBankParams(m) => empty::<MsgUpdateBankParamsResponse>(bank::update_params(ctx, m)),
            Msg::SetSendEnabled(m) => empty::<MsgSetSendEnabledResponse>(bank::set_send_enabled(ctx, m)),
            Msg::CreateVesting(m) => empty::<MsgCreateVestingAccountResponse>(vesting::create(ctx, m)),
            Msg::CreateLocked(m) => {
                empty::<MsgCreatePermanentLockedAccountResponse>(vesting::create_locked(ctx, m))
            }
            Msg::CreatePeriodic(m) => {
                empty::<MsgCreatePeriodicVestingAccountResponse>(vesting::create_periodic(ctx, m))
            }
        }
    }

    /// A context on `working` with an infinite gas meter.
    pub fn context(
        self: &Arc<Self>,
        working: Working,
        block: Arc<BlockInfo>,
        mode: Mode,
        min_gas_prices: Arc<[GasPrice]>,
    ) -> Ctx {
        Ctx {
            app: self.clone(),
            working,
            gas: GasMeter::infinite(),
            events: Events::default(),
            block,
            tx: None,
            mode,
            min_gas_prices,
            may_make_any: false,
            call_depth: 0,
            query_depth: 0,
            recorder: None,
        }
    }

    /// Runs a transaction on the state of `ctx`. If the messages fail, only the changes of the checks (fee
    /// and sequence) are kept.
    pub fn run_tx(&self, ctx: &Ctx, bytes: &[u8]) -> TxResult {
        if ctx.mode == Mode::Finalize && ctx.block.gas.is_out_of_gas() {
            return TxResult::failed(
                &sdk::OUT_OF_GAS.wrap("no block gas left to run tx"),
                (0, 0),
                Vec::new(),
            );
        }
        let rejected = |error: Error| TxResult::failed(&error, (0, GAS_BEFORE_CHECKS), Vec::new());
        let (tx, hash) = match Tx::read_with_hash(bytes) {
            Ok(read) => read,
            // In a block there is no reason, because its proposer should have left out such bytes.
            Err(_) if ctx.mode == Mode::Finalize => return rejected(sdk::TX_DECODE.plain()),
            Err(error) => return rejected(sdk::TX_DECODE.wrap(error)),
        };
        let mut ctx = ctx.clone();
        ctx.tx = Some(TxInfo { bytes: bytes.into(), hash, counter: None, loaded: LoadedCodes::default() });
        if let Err(error) = self.precheck(&ctx, &tx) {
            return rejected(error);
        }
        if let Some(recorder) = &ctx.recorder {
            recorder.begin(Action::Checks);
        }
        ctx.working.flush();
        let ante = auth::run(&ctx.fork(), &tx);
        if let Some(recorder) = &ctx.recorder {
            recorder.end(ante.ctx.gas.consumed(), ante.result.as_ref().err());
        }
        let gas = &ante.ctx.gas;
        let gas_wanted = gas.reported_limit();
        let block_gas = |ctx: &Ctx| match ctx.mode {
            Mode::Finalize => ctx.block.gas.consume(gas.consumed_to_limit(), "block gas meter"),
            _ => Ok(()),
        };
        if let Err(error) = ante.result {
            let _ = block_gas(&ctx);
            return TxResult::failed(&error, (gas_wanted, gas.consumed()), Vec::new());
        }
        ctx.absorb(&ante.ctx);
        if ctx.mode == Mode::Check {
            return TxResult::succeeded(Vec::new(), (gas_wanted, gas.consumed()), Vec::new());
        }
        let mut events = ante.ctx.events.take();
        // The checks ran on a fork, so the messages can continue on it.
        let run = &ante.ctx;
        let result = match self.run_msgs(run, &tx) {
            Ok(done) => block_gas(&ctx).map(|()| done),
            Err(error) => {
                let _ = block_gas(&ctx);
                Err(error)
            }
        };
        match result {
            Ok((data, message_events)) => {
                ctx.absorb(run);
                // Results stay in memory, so they get no room to grow.
                events.reserve_exact(message_events.len());
                events.extend(message_events);
                TxResult::succeeded(data, (gas_wanted, gas.consumed()), events)
            }
            Err(error) => {
                let error = match error {
                    Error::OutOfGas(descriptor) => sdk::OUT_OF_GAS.wrap(format!(
                        "out of gas in location: {descriptor}; gasWanted: {gas_wanted}, gasUsed: {}",
                        gas.consumed()
                    )),
                    other => other,
                };
                TxResult::failed(&error, (gas_wanted, gas.consumed()), events)
            }
        }
    }

    fn precheck(&self, ctx: &Ctx, tx: &Tx) -> Result<()> {
        if tx.packed().is_empty() {
            return Err(sdk::INVALID_REQUEST.wrap("must contain at least one message"));
        }
        for msg in &tx.msgs {
            self.validate_basic(ctx, msg)?;
        }
        if let Some(type_url) = &tx.unhandled {
            return Err(sdk::UNKNOWN_REQUEST
                .wrap(format!("no message handler found for {}", mars_codec::tx::go_type(type_url))));
        }
        Ok(())
    }

    fn run_msgs(&self, ctx: &Ctx, tx: &Tx) -> Result<(Vec<u8>, Vec<Event>)> {
        let mut responses = Vec::with_capacity(tx.msgs.len());
        let mut events = Vec::new();
        for (index, msg) in tx.msgs.iter().enumerate() {
            let handled = self
                .route(ctx, msg)
                .map_err(|error| error.wrap(format!("failed to execute message; message index: {index}")))?;
            let mut message = Event::new("message").with("action", msg.type_url());
            if let Some(signer) = msg.signers(&self.prefix)?.first() {
                message = message.with("sender", ctx.text(signer));
            }
            let named = handled.events.iter().flat_map(|event| &event.attributes).any(|a| a.key == "module");
            let module = msg.module();
            if !named && !module.is_empty() {
                message = message.with("module", module);
            }
            let index = index.to_string();
            events.reserve(handled.events.len().saturating_add(1));
            events.extend(
                [message].into_iter().chain(handled.events).map(|event| event.with("msg_index", &index)),
            );
            responses.push(handled.response);
        }
        #[allow(deprecated)]
        let data = TxMsgData { data: Vec::new(), msg_responses: responses }.encode_to_vec();
        Ok((data, events))
    }

    /// Runs before the transactions of a block. Sends the fees of the previous block to the distribution
    /// module.
    pub fn begin_block(&self, ctx: &Ctx) -> Result<Vec<Event>> {
        authz::remove_expired(ctx)?;
        let collector = address::module("fee_collector");
        let fees = bank::balances(ctx, &collector)?;
        if !fees.is_empty() {
            let inner = ctx.with_events(Events::default());
            bank::send_to_module(&inner, &collector, "distribution", &fees)?;
            let events = inner.events.take();
            return Ok(events.into_iter().map(|event| event.with("mode", "BeginBlock")).collect());
        }
        Ok(Vec::new())
    }

    /// Runs after the transactions of a block.
    pub fn end_block(&self, ctx: &Ctx) -> Result<()> {
        feegrant::remove_expired(ctx, ALLOWANCES_PER_BLOCK)
    }

    /// The addresses of all module accounts by name.
    pub fn module_accounts(&self) -> BTreeMap<&'static str, Vec<u8>> {
        auth::module_names().map(|name| (name, address::module(name))).collect()
    }
}
