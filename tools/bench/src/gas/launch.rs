//! The launch: what depositors, buyers, traders and providers of liquidity send to its contracts.

use std::path::Path;

use cosmwasm_std::{Decimal, HexBinary, Uint128};
use mars_merkle::{Hash, Leaf, root_of};
use mars_node::proto::Any;
use mars_types::incentives::{Farm, Purpose};
use mars_types::launch::LaunchMode;
use mars_types::oracle::SourceUnchecked;
use mars_types::swap::NewPool;
use mars_types::treasury::{Level, PositionKind};
use mars_types::vesting::{Grant, GrantorRole, GrantorUnchecked, Schedule, Start};
use mars_types::{
    AssetUnchecked, Contract, GuardianUnchecked, airdrop, genesis, incentives, oracle, sale, swap, treasury,
    vesting,
};

use crate::economy::*;
use crate::stage::{Action, Step};

/// Pools that the launch opens.
const XMS_MARS: u32 = 9;
const USDM_MARS: u32 = 10;

/// The fee coin, which stands for a stablecoin that has no pools yet.
fn coin() -> AssetUnchecked {
    AssetUnchecked::native("umars")
}

const CAMPAIGN: &str = "june";
/// A list as long as any.
const LEAVES: u32 = 1_000_000;

/// The hashes beside the first leaf of the list; which they are does not matter.
fn proof() -> Vec<Hash> {
    (0..mars_merkle::proof_length(LEAVES)).map(|level| [level as u8; 32]).collect()
}

impl Economy {
    /// Adds the contracts of the launch. Its deposits are open, and XMS is for sale.
    pub async fn add_launch(&mut self, artifacts: &Path) {
        let mut codes = vec![];
        for contract in Contract::ALL.into_iter().filter(|contract| contract.is_of_launch()) {
            codes.push((contract, self.0.store(&artifacts.join(contract.info().wasm)).await));
        }
        let code = |contract| codes.iter().find(|(known, _)| *known == contract).unwrap().1;
        let at = |economy: &Self, name: &str| economy.0.at(name).to_owned();
        let owner = at(self, "owner");
        let guardian = Some(GuardianUnchecked { address: at(self, "guardian"), sunset: LATER });
        let xms = at(self, "xms");
        let msg = vesting::InstantiateMsg { owner: owner.clone(), xms: xms.clone(), grantors: vec![] };
        let vesting = self.0.instantiate("vesting", code(Contract::Vesting), &msg).await;
        let msg = airdrop::InstantiateMsg {
            owner: owner.clone(),
            guardian: guardian.clone(),
            xms: xms.clone(),
            vesting: vesting.clone(),
        };
        self.0.instantiate("airdrop", code(Contract::Airdrop), &msg).await;
        let msg = incentives::InstantiateMsg {
            owner: owner.clone(),
            guardian: guardian.clone(),
            xms: xms.clone(),
            swap: at(self, "swap"),
            oracle: at(self, "oracle"),
            vesting: vesting.clone(),
            params: None,
        };
        self.0.instantiate("incentives", code(Contract::Incentives), &msg).await;
        let mode = LaunchMode::Fresh { max_open_price: Decimal::one() };
        let terms = genesis::TermsUnchecked {
            duration: 14 * DAY,
            cap: Uint128::new(2 * MILLION),
            minimum: Uint128::new(MILLION),
            ..genesis::TermsUnchecked::preset(coin(), self.now() + 60, mode)
        };
        let msg = genesis::InstantiateMsg {
            owner: owner.clone(),
            guardian: guardian.clone(),
            xms: xms.clone(),
            usdm: at(self, "usdm"),
            treasury: at(self, "treasury"),
            vesting: vesting.clone(),
            terms,
        };
        self.0.instantiate("genesis", code(Contract::Genesis), &msg).await;
        let terms = sale::TermsUnchecked {
            duration: 14 * DAY,
            ..sale::TermsUnchecked::preset(usdc(), 6, self.now() + 60)
        };
        let (staking, treasury) = (at(self, "staking"), at(self, "treasury"));
        let msg = sale::InstantiateMsg { owner, guardian, xms, vesting, staking, treasury, terms };
        self.0.instantiate("sale", code(Contract::Sale), &msg).await;
        self.set_up_launch().await;
        self.take_part().await;
    }

    async fn set_up_launch(&mut self) {
        let role = |name: &str, role| GrantorUnchecked { address: self.0.at(name).into(), role };
        let add = vec![
            role("airdrop", GrantorRole::Plans),
            role("sale", GrantorRole::Plans),
            role("incentives", GrantorRole::Farm),
            role("genesis", GrantorRole::Genesis),
        ];
        self.owner("vesting", &vesting::ExecuteMsg::SetGrantors { add, remove: vec![] }).await;
        let contract = Some(self.0.at("genesis").into());
        self.owner("treasury", &treasury::ExecuteMsg::SetGenesis { contract }).await;
        let add = ["vesting", "airdrop", "incentives", "genesis", "sale"].map(|name| self.0.at(name).into());
        let add = treasury::ExecuteMsg::UpdateNonCirculating { add: add.into(), remove: vec![] };
        self.owner("treasury", &add).await;

        let source = SourceUnchecked::Fixed { price: Decimal::one() };
        self.owner("oracle", &oracle::ExecuteMsg::SetSource { asset: coin(), source }).await;
        let (level, cap) = (Level::Stable, Uint128::new(1_000_000 * MILLION));
        let register = treasury::ExecuteMsg::RegisterAsset { asset: coin(), level, decimals: 6, cap };
        self.owner("treasury", &register).await;
        self.owner("swap", &swap::ExecuteMsg::RegisterNative { denom: "umars".into(), decimals: 6 }).await;
        for (pool, kind, new, own) in [
            (XMS_MARS, PositionKind::Xms, NewPool::ConstantProduct {}, self.xms()),
            (USDM_MARS, PositionKind::Usdm, NewPool::Stable { amplification: 100 }, self.usdm()),
        ] {
            self.create(pool, new, vec![own, coin()]).await;
            let opener = Some(self.0.at("treasury").into());
            self.owner("swap", &swap::ExecuteMsg::ReservePool { pool, opener }).await;
            let swap = self.0.at("swap").into();
            self.owner("treasury", &treasury::ExecuteMsg::RegisterPosition { swap, pool, kind, cap }).await;
        }

        let farm = |pool| Farm { pool, weight: 1, min_staked: Uint128::one() };
        let pools = vec![farm(XMS_USDC), farm(USDM_USDC)];
        self.owner("incentives", &incentives::ExecuteMsg::SetPools { pools }).await;
        for purpose in [Purpose::Mining, Purpose::Trades] {
            let fund = incentives::Cw20HookMsg::Fund { purpose };
            self.owner("xms", &self.to("incentives", MILLION, &fund)).await;
        }
        let farm = Some(self.0.at("incentives").into());
        self.owner("swap", &swap::ExecuteMsg::SetFarm { farm }).await;
        self.owner("swap", &swap::ExecuteMsg::SetMined { pool: XMS_USDC, dollar: Some(usdc()) }).await;
        self.owner("xms", &self.to("genesis", 50 * MILLION, &genesis::Cw20HookMsg::Fund {})).await;
        self.owner("xms", &self.to("sale", 15_772_948 * ONE, &sale::Cw20HookMsg::Fund {})).await;
        let open = airdrop::Cw20HookMsg::Open {
            label: CAMPAIGN.into(),
            root: HexBinary::from(root_of(self.leaf(), 0, &proof())),
            leaves: LEAVES,
            start: None,
            end: None,
            schedule: None,
        };
        self.owner("xms", &self.to("airdrop", MILLION, &open)).await;
        let schedule = Schedule::monthly(Start::At(self.now()), 36);
        let open = vesting::Cw20HookMsg::Open { name: "team".into(), schedule };
        self.owner("xms", &self.to("vesting", MILLION, &open)).await;
        let grants = vec![Grant { account: self.0.at("staker").into(), amount: Uint128::new(THOUSAND) }];
        self.owner("vesting", &vesting::ExecuteMsg::Assign { name: "team".into(), grants }).await;
    }

    /// Uses everything once, so that no measured action is the first of its kind.
    async fn take_part(&self) {
        self.0.wait(120).await;
        self.feed().await;
        for role in ["minter", "trader"] {
            self.0.send(role, self.deposit(role)).await;
            self.0.send(role, self.buy(role)).await;
        }
        self.0.send("owner", self.stake()).await;
        self.0.send("trader", self.mine()).await;
        self.0.wait(DAY).await;
        self.feed().await;
        self.poke().await;
    }

    fn leaf(&self) -> Hash {
        let (contract, account) = (self.0.at("airdrop"), self.0.at("trader"));
        Leaf { contract, label: CAMPAIGN, index: 0, account, amount: ONE }.hash().unwrap()
    }

    fn deposit(&self, role: &str) -> Vec<Any> {
        vec![self.0.call(role, "genesis", &genesis::ExecuteMsg::Deposit {}, &[("umars", 2 * MILLION)])]
    }

    fn buy(&self, role: &str) -> Vec<Any> {
        vec![self.0.call(role, "sale", &sale::ExecuteMsg::Buy {}, &[("uusdc", 100 * ONE)])]
    }

    fn stake(&self) -> Vec<Any> {
        let deposit = self.to("incentives", THOUSAND, &incentives::Cw20HookMsg::Deposit {});
        vec![self.0.call("owner", "lp 1", &deposit, &[])]
    }

    /// A sale of XMS, whose fee is paid in dollars and so counts for the rewards of the trader.
    fn mine(&self) -> Vec<Any> {
        let (route, miner) = (vec![hop(XMS_USDC, usdc())], Some(self.0.at("trader").into()));
        let hook = swap::Cw20HookMsg::Swap {
            route,
            min_out: Uint128::one(),
            deadline: LATER,
            recipient: None,
            miner,
        };
        self.call("trader", "xms", &self.to("swap", 4 * THOUSAND, &hook))
    }

    pub fn launch_actions(&self) -> Vec<Action> {
        let launch = || self.call("keeper", "genesis", &genesis::ExecuteMsg::Launch {});
        let finish = || self.call("keeper", "sale", &sale::ExecuteMsg::Finish {});
        // Genesis and the sale end together.
        let event: genesis::EventResponse = self.0.ask("genesis", &genesis::QueryMsg::Event {});
        let end = || self.later(event.end.saturating_sub(self.now()));
        let ended = |and: Vec<Any>| [end(), vec![Step::Send("keeper", and)]].concat();
        let claim = airdrop::ExecuteMsg::Claim {
            label: CAMPAIGN.into(),
            index: 0,
            amount: Uint128::new(ONE),
            proof: proof().into_iter().map(HexBinary::from).collect(),
        };
        let harvest = incentives::ExecuteMsg::Harvest { pools: vec![XMS_USDC] };
        let withdraw = incentives::ExecuteMsg::Withdraw { pool: XMS_USDC, lp: Uint128::new(ONE) };
        let yesterday = u32::try_from(self.now() / DAY).unwrap() - 1;
        let trades = incentives::ExecuteMsg::ClaimTrades { days: vec![yesterday] };
        let delegate = vesting::ExecuteMsg::Delegate { to: Some(self.0.at("voter").into()) };
        vec![
            Action::of("swap: product, for the rewards of an account", "trader", self.mine())
                .after([Step::Send("trader", self.mine()), Step::Wait(1)]),
            Action::of("incentives: stake liquidity", "owner", self.stake()),
            Action::of(
                "incentives: withdraw liquidity",
                "owner",
                self.call("owner", "incentives", &withdraw),
            ),
            Action::of("incentives: harvest", "owner", self.call("owner", "incentives", &harvest)),
            Action::of(
                "incentives: claim the trades of a day",
                "trader",
                self.call("trader", "incentives", &trades),
            ),
            Action::of(
                "vesting: claim",
                "staker",
                self.call("staker", "vesting", &vesting::ExecuteMsg::Claim {}),
            )
            .after([Step::Wait(31 * DAY)]),
            Action::of("vesting: delegate", "staker", self.call("staker", "vesting", &delegate)),
            Action::of("airdrop: claim among 1,000,000", "trader", self.call("trader", "airdrop", &claim)),
            Action::of("genesis: deposit", "trader", self.deposit("trader")),
            Action::of("genesis: launch", "keeper", launch()).after(end()),
            Action::of(
                "genesis: claim",
                "trader",
                self.call("trader", "genesis", &genesis::ExecuteMsg::Claim { part: None }),
            )
            .after(ended(launch())),
            Action::of("sale: buy", "trader", self.buy("trader")),
            Action::of("sale: finish", "keeper", finish()).after(end()),
            Action::of(
                "sale: claim",
                "trader",
                self.call("trader", "sale", &sale::ExecuteMsg::Claim { part: None }),
            )
            .after(ended(finish())),
        ]
    }
}
