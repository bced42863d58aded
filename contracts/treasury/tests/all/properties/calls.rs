//! The calls that users and attackers make, with their expected results.

use cosmwasm_std::{to_json_binary, Decimal, Uint128};
use cw20::{Cw20ExecuteMsg, Cw20ReceiveMsg};
use mars_testing::Actor::{self, Attacker, Guardian, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{self, Usdc, Xms};
use mars_testing::{message, Mars, Mint, Redeem};
use mars_types::treasury::{
    ClaimEntry, ClaimsResponse, Cw20HookMsg, ExecuteMsg, Level, MintReceipt, QueryMsg, RedeemReceipt,
    SolvencyResponse,
};
use mars_types::{Refusal, RefusalCode, Simulation};

use super::world::World;
use super::Terms;
use crate::ONE;

impl World {
    pub fn mint(&mut self, who: Actor, token: Token, value: u64, terms: Terms) {
        let mars = &self.mars;
        let first: Decimal = token.initial_price().parse().unwrap();
        let amount = Uint128::from(value)
            .multiply_ratio(token.units(1), 1_000_000u128)
            .mul_floor(Decimal::one() / first);
        if amount.is_zero() || amount.u128() > mars.balance(who, token) {
            return;
        }
        let mut mint = Mint::of(mars.asset(token), amount.u128()).recipient(Trader);
        match terms {
            Terms::Any => {}
            Terms::Greedy => mint = mint.min_out(value.into()),
            Terms::Late => mint = mint.deadline(mars.now() - 1),
        }
        let (paused, price) = (self.paused(&["mint", &mars.asset(token).to_string()]), mars.price(token));
        match self.mars.mint_with(who, mint) {
            Ok(receipt) => {
                assert!(!paused && terms != Terms::Late);
                self.minted += receipt.usdm.u128();
                // usdm ≤ amount × low. A stablecoin counts at its median, up to a dollar.
                let price = price.unwrap();
                let credited = match token.level() {
                    Level::Stable => price.median.min(Decimal::one()),
                    _ => price.band.low,
                };
                assert_eq!(receipt.price, credited);
                let paid = amount.full_mul(credited.atomics());
                let scale = Uint128::new(10u128.pow(u32::from(token.decimals()) + 12));
                assert!(receipt.usdm.full_mul(scale) <= paid, "{receipt:?}");
                if token == Xms {
                    let solvency = self.mars.solvency();
                    assert!(solvency.user_owned <= solvency.external_low, "minting with XMS needs surplus");
                }
            }
            Err(refusal) => assert_eq!(refusal.code == RefusalCode::Paused, paused, "{refusal}"),
        }
    }

    /// Returns the resulting reserve.
    pub fn redeem(&mut self, who: Actor, share: u16, queue: bool, terms: Terms, reserve: u128) -> u128 {
        let mars = &self.mars;
        let usdm = mars.usdm_of(who) * u128::from(share) / 10_000;
        if usdm == 0 {
            return reserve;
        }
        let mut redeem = Redeem { queue, ..Redeem::of(usdm).recipient(Stranger) };
        match terms {
            Terms::Any => {}
            Terms::Greedy => redeem = redeem.min_out(usdm * 4),
            Terms::Late => redeem = redeem.deadline(mars.now() - 1),
        }
        let (paused, high) = (self.paused(&["redeem"]), mars.price(Xms).map(|price| price.band.high));
        let mars = &mut self.mars;
        let budgets = (mars.epoch().epoch_budget.level, mars.epoch().day_budget.level);
        match mars.redeem_with(who, redeem) {
            Ok(receipt) => {
                assert!(!paused && terms != Terms::Late);
                assert!(queue || receipt.queued.is_zero());
                let settled: Uint128 = receipt.settled.iter().map(|one| one.burned).sum();
                let burned = receipt.usdm + settled;
                assert!(burned <= budgets.0 && burned <= budgets.1);
                let paid = receipt.settled.iter().map(|one| one.paid).sum::<Uint128>() + receipt.xms;
                self.redeemed += burned.u128();
                assert_eq!(receipt.reserve, Uint128::new(reserve) - paid);
                let Some(price) = receipt.price else {
                    return reserve;
                };
                assert_eq!(price, high.unwrap());
                // Paid at the high price and rounded down: xms × high ≤ usdm.
                let worth = paid.full_mul(price.atomics());
                assert!(worth <= burned.full_mul(Decimal::one().atomics()), "{receipt:?}");
                receipt.reserve.u128()
            }
            Err(refusal) => {
                assert_eq!(refusal.code == RefusalCode::Paused, paused, "{refusal}");
                reserve
            }
        }
    }

    /// Returns the resulting reserve.
    pub fn settle(&mut self, limit: u32, reserve: u128) -> u128 {
        let paused = self.paused(&["settle"]);
        match self.mars.settle(Keeper, limit) {
            Ok(receipt) => {
                assert!(!paused);
                self.redeemed += receipt.claims.iter().map(|claim| claim.burned.u128()).sum::<u128>();
                receipt.reserve.u128()
            }
            Err(refusal) => {
                use RefusalCode::{InvalidInput, NoPrice, Paused, Recovery};
                assert_eq!(refusal.code == Paused, paused, "{refusal}");
                assert!([InvalidInput, NoPrice, Paused, Recovery].contains(&refusal.code), "{refusal}");
                reserve
            }
        }
    }

    fn claims(&self) -> Vec<ClaimEntry> {
        let query = QueryMsg::Claims { owner: None, start_after: None, limit: Some(30) };
        self.mars.ask_treasury::<ClaimsResponse>(&query).claims
    }

    pub fn cancel(&mut self, claim: usize, own: bool) {
        let Some(claim) = self.claims().into_iter().nth(claim) else {
            return;
        };
        if own {
            // Leaving always works, whatever is paused.
            let receipt = self.mars.cancel_claim(claim.owner, claim.id).unwrap();
            self.burned += receipt.fee.u128();
        } else {
            let refusal = self.mars.cancel_claim(Attacker, claim.id).unwrap_err();
            assert_eq!(refusal.code, RefusalCode::Unauthorized);
        }
    }

    pub fn basket(&mut self, claim: Option<usize>, who: Actor, share: u16) {
        let claim = claim.and_then(|claim| self.claims().into_iter().nth(claim));
        let mars = &mut self.mars;
        let terms = mars.any_basket();
        let of = |usdm: u128| usdm * u128::from(share) / 10_000;
        let result = match claim {
            Some(claim) => {
                let usdm = of(claim.usdm.u128());
                mars.claim_basket_with(claim.owner, Some(claim.id), Some(usdm), terms)
            }
            None => {
                let usdm = of(mars.usdm_of(who));
                if usdm == 0 {
                    return;
                }
                mars.claim_basket_with(who, None, Some(usdm), terms)
            }
        };
        match result {
            Ok(receipt) => self.claimed += receipt.usdm.u128(),
            Err(refusal) => {
                use RefusalCode::{ExitBudget, TooSmall};
                assert!([ExitBudget, TooSmall].contains(&refusal.code), "{refusal}");
            }
        }
    }

    pub fn withdraw(&mut self, xms: u64, reserve: u128) -> u128 {
        let msg = ExecuteMsg::WithdrawReserve { amount: xms.into(), recipient: Owner.addr().into_string() };
        match self.mars.tell_treasury(Owner, &msg) {
            Ok(_) => {
                let left = self.mars.solvency().reserve;
                assert_eq!(left.u128(), reserve - u128::from(xms));
                if let Ok(price) = self.mars.price(Xms) {
                    let half = self.mars.usdm_supply().div_ceil(2);
                    assert!(left.mul_floor(price.band.low).u128() >= half);
                }
                left.u128()
            }
            Err(refusal) => {
                use RefusalCode::{NoPrice, Recovery, ReserveLocked, ReserveShort};
                assert!(
                    [NoPrice, Recovery, ReserveLocked, ReserveShort].contains(&refusal.code),
                    "{refusal}"
                );
                reserve
            }
        }
    }

    /// The guardian can increase neither anybody's assets nor any limit.
    pub fn guardian(&mut self, msg: ExecuteMsg) {
        let owned = |mars: &Mars| {
            let who = Actor::FUNDED.into_iter().chain([Guardian, Stranger]);
            who.map(|who| (mars.usdm_of(who), mars.xms_of(who), mars.balance(who, Usdc))).collect::<Vec<_>>()
        };
        let promised = |mars: &Mars| {
            let redeem =
                QueryMsg::SimulateRedeem { usdm: ONE.into(), queue: false, min_out: None, deadline: None };
            mars.ask_treasury::<Simulation<RedeemReceipt>>(&redeem).receipt.map(|receipt| receipt.xms)
        };
        let mars = &mut self.mars;
        let (owns, solvency, epoch, promise) = (owned(mars), mars.solvency(), mars.epoch(), promised(mars));
        let assets = mars.assets();
        use RefusalCode::{AlreadyPaused, InvalidInput, LimitRaise, Unauthorized};
        assert_code(
            mars.tell_treasury(Guardian, &msg),
            &[AlreadyPaused, InvalidInput, LimitRaise, Unauthorized],
        );
        assert_eq!(owned(mars), owns);
        let after = mars.solvency();
        assert!(after.spend_left <= solvency.spend_left);
        assert_eq!(SolvencyResponse { spend_left: solvency.spend_left, ..after }, solvency);
        assert!(promised(mars).is_none_or(|xms| promise == Some(xms)));
        let after = mars.epoch();
        assert!(after.mint_limit.level <= epoch.mint_limit.level);
        assert!(after.epoch_budget.level <= epoch.epoch_budget.level);
        assert!(after.day_budget.level <= epoch.day_budget.level);
        for (after, before) in mars.assets().iter().zip(&assets) {
            assert!(after.cap <= before.cap && after.held == before.held && after.listed == before.listed);
        }
    }

    /// Everything an attacker can send without a role. All of it is rejected.
    pub fn attack(&mut self, kind: u8, amount: u128) {
        let mars = &mut self.mars;
        let (min_out, deadline) = (Uint128::zero(), mars.now());
        let hook = match kind % 3 {
            0 => Cw20HookMsg::Mint { min_out, deadline, recipient: None },
            1 => Cw20HookMsg::Redeem { min_out, deadline, recipient: None, queue: false },
            _ => Cw20HookMsg::FundReserve {},
        };
        let result = match kind % 7 {
            0..=2 => {
                let forged = ExecuteMsg::Receive(Cw20ReceiveMsg {
                    sender: Minter.addr().into_string(),
                    amount: amount.into(),
                    msg: to_json_binary(&hook).unwrap(),
                });
                mars.tell_treasury(Attacker, &forged)
            }
            3 => {
                let recipient = Attacker.addr().into_string();
                let mint = Cw20ExecuteMsg::Mint { recipient, amount: amount.into() };
                let usdm = mars.usdm.clone();
                mars.transact(Attacker, vec![message(&usdm, &mint, vec![])])
            }
            4 => {
                let recipient = Attacker.addr().into_string();
                mars.tell_treasury(
                    Attacker,
                    &ExecuteMsg::WithdrawReserve { amount: amount.into(), recipient },
                )
            }
            5 => {
                let params = mars.config().params;
                mars.tell_treasury(Attacker, &ExecuteMsg::UpdateParams { params })
            }
            _ => {
                // A query about an amount that is too large returns a refusal instead of failing.
                for token in [Usdc, Token::Gold, Xms] {
                    let mint = QueryMsg::SimulateMint {
                        asset: mars.unchecked(token),
                        amount: u128::MAX.into(),
                        min_out: None,
                        deadline: None,
                    };
                    let simulation: Simulation<MintReceipt> = mars.ask_treasury(&mint);
                    assert!(simulation.receipt.is_none());
                }
                return;
            }
        };
        use RefusalCode::{NotListed, Paused, Recovery, Unauthorized, WrongToken};
        let refusal = result.expect_err("an attack succeeded");
        assert!([NotListed, Paused, Recovery, Unauthorized, WrongToken].contains(&refusal.code), "{refusal}");
    }
}

/// Asserts that a refusal has one of these codes.
pub fn assert_code<T>(result: Result<T, Refusal>, codes: &[RefusalCode]) {
    if let Err(refusal) = result {
        assert!(codes.contains(&refusal.code), "{refusal}");
    }
}
