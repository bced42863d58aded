use std::collections::BTreeMap;

use cosmwasm_std::{Addr, Api, BlockInfo, Coin, Decimal, Timestamp, Uint128, instantiate2_address};
use cw_multi_test::{ContractWrapper, Executor};
use cw20::Cw20Coin;
pub(crate) use mars_sandbox::Chain;
use mars_types::launch::LaunchMode;
use mars_types::oracle::{FeederRules, SourceUnchecked};
use mars_types::token::{UsdmInstantiateMsg, XMS_SUPPLY, XmsInstantiateMsg};
use mars_types::treasury::Params;
use mars_types::vesting::GrantorRole;
use mars_types::{Asset, AssetUnchecked, GuardianUnchecked, genesis, sale};

use crate::actors::Actor::{self, Attacker, Guardian, Keeper, Minter, Owner, Trader};
use crate::contract::{Code, Contract, OnBench};
use crate::prices::decimal;
use crate::tokens::Token;

/// Block time at deployment: midnight, so that a UTC day, an epoch and all longer windows start there.
pub const START: u64 = 1_700_006_400;

/// Whole tokens owned by each of [`Actor::FUNDED`].
const INITIAL_BALANCE: u128 = 1_000_000_000;
/// Cap of each asset, in whole tokens.
const CAP: u128 = 1_000_000_000_000;

/// The protocol deployed on its own chain.
pub struct Mars {
    pub app: Chain,
    pub usdm: Addr,
    pub xms: Addr,
    pub oracle: Addr,
    pub treasury: Addr,
    pub staking: Addr,
    pub governance: Addr,
    pub collector: Addr,
    pub vesting: Addr,
    pub airdrop: Addr,
    pub incentives: Addr,
    /// Starts tomorrow, unknown to treasury and vesting. [`Mars::new_genesis`] creates one that they know.
    pub genesis: Addr,
    /// Starts tomorrow, without XMS. [`Mars::new_sale`] creates a funded one.
    pub sale: Addr,
    /// [`Mars::accept_collateral`] lists collateral.
    pub fixed_income: Addr,
    /// Without drops. [`Mars::connect_membership`] creates some.
    pub membership: Addr,
    pub payments: Addr,
    /// Without channels. [`Mars::open_bridge`] lists one.
    pub bridge: Addr,
    /// Empty until [`Mars::open_gateway`].
    pub gateway: Addr,
    /// Empty until [`Mars::open_outbox`].
    pub outbox: Addr,
    /// Empty until [`Mars::open_bond`].
    pub delegator: Addr,
    /// Empty until [`Mars::open_hyperlane`].
    pub hyperlane: Addr,
    /// Initially without pools. [`Mars::open_pools`] creates two.
    pub swap: Addr,
    /// The cw20 token of [`Token::Gold`].
    pub gold: Addr,
    pub(crate) feeds: BTreeMap<Token, Feed>,
}

/// Last reports of the three feeders.
#[derive(Clone, Copy)]
pub(crate) struct Feed {
    pub prices: [Decimal; 3],
    /// Time of the reports; none: there are none.
    pub time: Option<u64>,
}

/// Options of a deployment.
pub struct MarsBuilder {
    params: Option<Params>,
    prices: BTreeMap<Token, Decimal>,
    reserve: u128,
    guardian_for: u64,
}

impl MarsBuilder {
    pub fn params(mut self, change: impl FnOnce(&mut Params)) -> Self {
        change(self.params.get_or_insert_with(Params::default));
        self
    }

    /// The initial price of a token.
    pub fn price(mut self, token: Token, price: &str) -> Self {
        self.prices.insert(token, decimal(price));
        self
    }

    pub fn xms_price(self, price: &str) -> Self {
        self.price(Token::Xms, price)
    }

    /// uxms in the redemption reserve. Default: 100 M XMS.
    pub fn reserve(mut self, uxms: u128) -> Self {
        self.reserve = uxms;
        self
    }

    /// Seconds until the guardian's sunset. Default: 365 days.
    pub fn guardian_for(mut self, seconds: u64) -> Self {
        self.guardian_for = seconds;
        self
    }

    pub fn build(self) -> Mars {
        let mut mars = Mars::contracts(self.params, self.guardian_for);
        for token in Token::ALL {
            let price = self.prices.get(&token).copied().unwrap_or_else(|| decimal(token.initial_price()));
            let asset = mars.asset(token);
            mars.set_feeders(asset);
            mars.feeds.insert(token, Feed { prices: [price; 3], time: None });
        }
        for token in Token::COLLATERAL {
            mars.register(token, token.units(CAP)).unwrap();
        }
        mars.refresh();
        if self.reserve > 0 {
            mars.fund_reserve(Owner, self.reserve).unwrap();
        }
        mars
    }
}

impl Mars {
    /// Deploys the protocol with defaults: six assets, 100 M XMS in the reserve, XMS at $0.25.
    pub fn deploy() -> Self {
        Self::builder().build()
    }

    pub fn builder() -> MarsBuilder {
        MarsBuilder {
            params: None,
            prices: BTreeMap::new(),
            reserve: Token::Xms.units(100_000_000),
            guardian_for: 365 * 86_400,
        }
    }

    pub fn asset(&self, token: Token) -> Asset {
        match token {
            Token::Gold => Asset::Cw20(self.gold.clone()),
            Token::Xms => Asset::Cw20(self.xms.clone()),
            native => Asset::Native(native.denom().unwrap().to_string()),
        }
    }

    pub fn unchecked(&self, token: Token) -> AssetUnchecked {
        self.asset(token).into()
    }

    /// Deploys a plain cw20 token that does not belong to the protocol. Its creator can mint more.
    pub fn deploy_cw20(&mut self, creator: Actor, symbol: &str, decimals: u8, each: u128) -> Addr {
        let code = self.app.store_code(cw20_code());
        let msg = cw20_base::msg::InstantiateMsg {
            name: symbol.to_string(),
            symbol: symbol.to_string(),
            decimals,
            initial_balances: Actor::FUNDED
                .map(|holder| Cw20Coin { address: holder.addr().into_string(), amount: Uint128::new(each) })
                .into(),
            mint: Some(cw20::MinterResponse { minter: creator.addr().into_string(), cap: None }),
            marketing: None,
        };
        self.app.instantiate_contract(code, creator.addr(), &msg, &[], symbol, None).unwrap()
    }

    /// Treasury and USDM refer to each other, so the treasury's address is computed in advance.
    fn contracts(params: Option<Params>, guardian_for: u64) -> Self {
        let mut app = chain();
        // All tokens share the same code.
        let [token_code, oracle_code, treasury_code] = [Contract::Usdm, Contract::Oracle, Contract::Treasury]
            .map(|contract| app.store_code_with_creator(Owner.addr(), contract.code()));
        let salt = b"treasury";
        let checksum = app.wrap().query_wasm_code_info(treasury_code).unwrap().checksum;
        let creator = app.api().addr_canonicalize(Owner.addr().as_str()).unwrap();
        let treasury = instantiate2_address(checksum.as_slice(), &creator, salt).unwrap();
        let treasury = app.api().addr_humanize(&treasury).unwrap();

        let owner = Owner.addr();
        let admin = Some(owner.to_string());
        let guardian =
            Some(GuardianUnchecked { address: Guardian.addr().into_string(), sunset: START + guardian_for });
        let usdm = UsdmInstantiateMsg { minter: treasury.to_string(), coin: None };
        let usdm =
            app.instantiate_contract(token_code, owner.clone(), &usdm, &[], "usdm", admin.clone()).unwrap();
        let xms = app
            .instantiate_contract(token_code, owner.clone(), &distribution(), &[], "xms", admin.clone())
            .unwrap();
        let oracle = mars_types::oracle::InstantiateMsg {
            owner: owner.to_string(),
            guardian: guardian.clone(),
            usdm: usdm.to_string(),
        };
        let oracle = app
            .instantiate_contract(oracle_code, owner.clone(), &oracle, &[], "oracle", admin.clone())
            .unwrap();
        let msg = mars_types::treasury::InstantiateMsg {
            owner: owner.to_string(),
            guardian: guardian.clone(),
            usdm: usdm.to_string(),
            xms: xms.to_string(),
            oracle: oracle.to_string(),
            params,
        };
        let deployed = app
            .instantiate2_contract(treasury_code, owner, &msg, &[], "treasury", admin, salt.as_slice())
            .unwrap();
        assert_eq!(deployed, treasury, "instantiate2 gives the predicted address");

        let swap = crate::swap::deploy(&mut app, guardian.clone(), token_code);
        let mut mars = Self {
            app,
            usdm,
            xms,
            oracle,
            treasury,
            staking: Addr::unchecked(""),
            governance: Addr::unchecked(""),
            collector: Addr::unchecked(""),
            vesting: Addr::unchecked(""),
            airdrop: Addr::unchecked(""),
            incentives: Addr::unchecked(""),
            genesis: Addr::unchecked(""),
            sale: Addr::unchecked(""),
            fixed_income: Addr::unchecked(""),
            membership: Addr::unchecked(""),
            payments: Addr::unchecked(""),
            bridge: Addr::unchecked(""),
            gateway: Addr::unchecked(""),
            outbox: Addr::unchecked(""),
            delegator: Addr::unchecked(""),
            hyperlane: Addr::unchecked(""),
            swap,
            gold: Addr::unchecked(""),
            feeds: BTreeMap::new(),
        };
        mars.staking = mars.deploy_staking(guardian.clone());
        mars.collector = mars.deploy_collector(guardian.clone());
        mars.deploy_launch(guardian.clone());
        mars.fixed_income = mars.deploy_fixed_income(guardian.clone());
        mars.membership = mars.deploy_membership(guardian.clone());
        mars.payments = mars.deploy_payments(guardian.clone());
        mars.bridge = mars.deploy_bridge(guardian.clone());
        mars.governance = mars.deploy_governance(guardian);
        mars.gold =
            mars.deploy_cw20(Owner, "GOLD", Token::Gold.decimals(), Token::Gold.units(INITIAL_BALANCE));
        mars
    }

    /// The launch contracts.
    fn deploy_launch(&mut self, guardian: Option<GuardianUnchecked>) {
        self.vesting = self.deploy_vesting();
        self.airdrop = self.deploy_airdrop(guardian.clone());
        self.incentives = self.deploy_incentives(guardian.clone());
        let tomorrow = self.now() + 86_400;
        let terms = self.genesis_terms(LaunchMode::ExistingMarket {});
        self.genesis =
            self.deploy_genesis(guardian.clone(), genesis::TermsBase { start: tomorrow, ..terms }).unwrap();
        let terms = self.sale_terms();
        self.sale = self.deploy_sale(guardian, sale::TermsBase { start: tomorrow, ..terms }).unwrap();
        self.add_grantor(self.airdrop.clone(), GrantorRole::Plans);
    }

    pub(crate) fn set_feeders(&mut self, asset: Asset) {
        let msg = mars_types::oracle::ExecuteMsg::SetSource {
            asset: asset.into(),
            source: SourceUnchecked::Feeders {
                feeders: Actor::FEEDERS.map(|feeder| feeder.addr().into_string()).into(),
                rules: FeederRules::default(),
            },
        };
        self.tell_oracle(Owner, &msg).unwrap();
    }
}

pub(crate) fn chain() -> Chain {
    let time = Timestamp::from_seconds(START);
    let mut app =
        mars_sandbox::chain::new(BlockInfo { height: 1, time, chain_id: "mars-test-1".to_string() });
    app.init_modules(|router, _, storage| {
        for actor in Actor::FUNDED {
            let coins = Token::COLLATERAL
                .iter()
                .filter_map(|token| Some(Coin::new(token.units(INITIAL_BALANCE), token.denom()?)))
                .collect();
            router.bank.init_balance(storage, &actor.addr(), coins).unwrap();
        }
    });
    app
}

/// The whole supply of XMS. The owner holds what is left for the community.
fn distribution() -> XmsInstantiateMsg {
    let distribution: Vec<Cw20Coin> = [
        (Owner, 700_000_000),
        (Minter, 50_000_000),
        (Trader, 150_000_000),
        (Keeper, 20_000_000),
        (Attacker, 80_000_000),
    ]
    .map(|(actor, whole)| Cw20Coin {
        address: actor.addr().into_string(),
        amount: Uint128::new(Token::Xms.units(whole)),
    })
    .into();
    assert_eq!(distribution.iter().map(|coin| coin.amount).sum::<Uint128>(), XMS_SUPPLY);
    XmsInstantiateMsg { distribution, coin: None }
}

pub(crate) fn cw20_code() -> Code {
    use cw20_base::contract::{execute, instantiate, query};
    Box::new(ContractWrapper::new(execute, instantiate, query))
}
