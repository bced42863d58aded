//! The protocol, and independent bookkeeping of what happened.

use cosmwasm_std::{Addr, Decimal, Uint128};
use cw20::Cw20ExecuteMsg;
use mars_testing::Actor::{Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{self, Usdc, Xms};
use mars_testing::{hop, message, Mars, USDM_USDC, XMS_USDC};
use mars_types::treasury::{
    AssetCap, AssetEntry, Budget, ExecuteMsg, Level, LowerLimits, PositionKind, SwitchUnchecked,
};
use mars_types::{Asset, Bps, RefusalCode};

use super::calls::assert_code;
use super::Step;
use crate::{MILLION, THOUSAND};

/// The protocol, and independent bookkeeping by the test.
pub struct World {
    pub mars: Mars,
    pub holder: Option<Addr>,
    /// uusdm.
    pub minted: u128,
    pub redeemed: u128,
    pub claimed: u128,
    pub burned: u128,
}

/// All assets at one moment, to notice whether any left the treasury.
fn held(mars: &Mars) -> Vec<u128> {
    let external = |entry: &AssetEntry| entry.level != Level::Xms;
    mars.assets().into_iter().filter(external).map(|entry| entry.held.u128()).collect()
}

impl World {
    pub fn new() -> Self {
        let mut mars = Mars::deploy();
        mars.register(Xms, u128::MAX).unwrap();
        // The pools start with 500,000 USDM of the owner.
        mars.open_pools();
        mars.advance_fresh(1_800);
        mars.register_position(USDM_USDC, PositionKind::Usdm).unwrap();
        mars.register_position(XMS_USDC, PositionKind::Xms).unwrap();
        mars.fund_surplus(Minter, Usdc, 5 * THOUSAND).unwrap();
        let receipt = mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
        mars.next_epoch();
        Self {
            mars,
            holder: None,
            minted: receipt.usdm.u128() + 500 * THOUSAND,
            redeemed: 0,
            claimed: 0,
            burned: 0,
        }
    }

    pub fn apply(&mut self, step: &Step) {
        let (before, reserve) = (held(&self.mars), self.mars.solvency().reserve.u128());
        let reserve_left = match step {
            Step::Redeem { who, share, queue, terms } => self.redeem(*who, *share, *queue, *terms, reserve),
            Step::Settle { limit } => self.settle(*limit, reserve),
            Step::OwnerWithdraws { xms } => self.withdraw(*xms, reserve),
            step => {
                self.apply_other(step);
                self.mars.solvency().reserve.u128()
            }
        };
        let after = held(&self.mars);
        assert!(
            before.iter().zip(&after).all(|(before, after)| before <= after)
                || matches!(step, Step::Basket { .. } | Step::Allocate { .. }),
            "an asset left the treasury: {step:?}"
        );
        let pays = matches!(
            step,
            Step::Redeem { .. }
                | Step::Settle { .. }
                | Step::Basket { .. }
                | Step::OwnerWithdraws { .. }
                | Step::Allocate { .. }
        );
        assert!(reserve_left >= reserve || pays);
        self.check();
    }

    pub fn apply_other(&mut self, step: &Step) {
        let mars = &mut self.mars;
        match step {
            Step::Mint { who, token, value, terms } => self.mint(*who, *token, *value, *terms),
            Step::Redeem { .. } | Step::Settle { .. } | Step::OwnerWithdraws { .. } => unreachable!(),
            Step::Cancel { claim, own } => self.cancel(*claim, *own),
            Step::Basket { claim, who, share } => self.basket(*claim, *who, *share),
            Step::Allocate { pool, amount } => {
                if let Ok(receipt) = mars.allocate(Keeper, *pool, (*amount).into()) {
                    self.minted += (receipt.usdm + receipt.reward).u128();
                    let solvency = mars.solvency();
                    assert!(solvency.treasury_owned_cap <= solvency.usdm_supply);
                }
            }
            Step::WithdrawLiquidity { pool, part, unwind } => {
                let supply = mars.usdm_supply();
                let lp = mars.position(*pool).position.lp * Uint128::from(*part) / Uint128::new(100);
                let (who, msg) = if *unwind {
                    (Stranger, ExecuteMsg::Unwind { pool: *pool })
                } else {
                    (Owner, ExecuteMsg::Remove { pool: *pool, lp, deadline: mars.now() })
                };
                if mars.tell_treasury(who, &msg).is_ok() {
                    self.burned += supply - mars.usdm_supply();
                }
            }
            Step::Trade { pool, forth, value } => {
                let usdc = mars.asset(Usdc);
                let own = if *pool == XMS_USDC { mars.asset(Xms) } else { Asset::Cw20(mars.usdm.clone()) };
                let (offer, ask) = if *forth { (own, usdc) } else { (usdc, own) };
                if u128::from(*value) <= mars.balance_of(Trader, &offer) {
                    let _ = mars.swap(Trader, &offer, (*value).into(), &[hop(*pool, &ask)]);
                }
            }
            Step::OwnerDeclaresRecovery => {
                assert_code(
                    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}),
                    &[RefusalCode::Recovery],
                );
            }
            Step::OwnerEndsRecovery => {
                assert_code(
                    mars.tell_treasury(Owner, &ExecuteMsg::EndRecovery {}),
                    &[RefusalCode::NoRecovery],
                );
            }
            Step::Fund { who, xms } => {
                let xms = u128::from(*xms).min(mars.xms_of(*who));
                if xms > 0 {
                    let held = mars.held(Xms);
                    mars.fund_reserve(*who, xms).unwrap();
                    assert_eq!(mars.held(Xms), held, "donations do not count as deposits");
                }
            }
            Step::Poke => drop(mars.poke(Keeper).unwrap()),
            Step::Transfer { from, to, share } => {
                let amount = mars.usdm_of(*from) * u128::from(*share) / 10_000;
                if amount > 0 && from != to {
                    mars.give_usdm(*from, *to, amount);
                }
            }
            Step::Burn { who, share } => {
                let amount = mars.usdm_of(*who) * u128::from(*share) / 100_000;
                if amount > 0 {
                    let burn = Cw20ExecuteMsg::Burn { amount: amount.into() };
                    let usdm = mars.usdm.clone();
                    mars.transact(*who, vec![message(&usdm, &burn, vec![])]).unwrap();
                    self.burned += amount;
                }
            }
            Step::Donate { token, value } => {
                let (treasury, amount) = (mars.treasury.clone(), u128::from(*value));
                if amount <= mars.balance(Keeper, *token) {
                    let before = (mars.solvency(), mars.epoch(), mars.assets());
                    mars.give(Keeper, &treasury, *token, amount);
                    assert_eq!((mars.solvency(), mars.epoch(), mars.assets()), before);
                }
            }
            Step::Wait { seconds, fresh: true } => mars.advance_fresh((*seconds).into()),
            Step::Wait { seconds, fresh: false } => mars.advance((*seconds).into()),
            Step::NextEpoch => mars.next_epoch(),
            Step::Price { token, percent } => {
                if let Ok(price) = mars.price(*token) {
                    let price = price.median * Decimal::percent((*percent).into());
                    if price > Decimal::permille(1) && price < Decimal::from_ratio(1_000_000u64, 1u64) {
                        mars.restore_feeders(*token, &price.to_string());
                    }
                }
            }
            Step::Disagree { token, low, high } => {
                if let Ok(price) = mars.price(*token) {
                    let at = |bps: u16| (price.median * Decimal::bps(bps.into())).to_string();
                    let band = [at(10_000 - low), price.median.to_string(), at(10_000 + high)];
                    mars.restore_feeders(*token, &band[1]);
                    mars.set_band(*token, band.each_ref().map(String::as_str));
                }
            }
            Step::StopReports { token } => {
                if mars.price(*token).is_ok() {
                    mars.remove_price(*token);
                }
            }
            Step::ResumeReports { token } => {
                if mars.price(*token).is_err() {
                    mars.restore_feeders(*token, token.initial_price());
                }
            }
            Step::GuardianPauses { switch } => {
                let switch = self.switch(*switch);
                self.guardian(ExecuteMsg::Pause { switch });
            }
            Step::GuardianLowers { mint_rate, mint_floor, of_user_owned, cap } => {
                let of_user_owned = Bps(*of_user_owned);
                let limits = LowerLimits {
                    mint_rate: Some(Bps(*mint_rate)),
                    mint_floor: Some((*mint_floor).into()),
                    epoch_budget: Some(Budget { of_user_owned, of_depth: Bps(250) }),
                    day_budget: None,
                    spend_limit: Some(Bps(*mint_rate)),
                    asset_caps: cap
                        .iter()
                        .map(|(token, cap)| AssetCap { asset: mars.unchecked(*token), cap: (*cap).into() })
                        .collect(),
                };
                self.guardian(ExecuteMsg::LowerLimits { limits });
            }
            Step::OwnerPauses { switch } => {
                let switch = self.switch(*switch);
                self.mars.tell_treasury(Owner, &ExecuteMsg::Pause { switch }).unwrap();
            }
            Step::OwnerLifts { switch } => {
                let switch = self.switch(*switch);
                let result = self.mars.tell_treasury(Owner, &ExecuteMsg::Unpause { switch });
                assert_code(result, &[RefusalCode::NotFound]);
            }
            Step::OwnerConfirms { switch } => {
                let switch = self.switch(*switch);
                let result = self.mars.tell_treasury(Owner, &ExecuteMsg::ConfirmPause { switch });
                assert_code(result, &[RefusalCode::NotFound]);
            }
            Step::OwnerUpdatesParams { fee, limit, step, floor, rate } => {
                let result = mars.update_params(|params| {
                    params.mint_fee.gold = Bps(*fee);
                    params.class_limit.stable = Bps(*limit);
                    params.ceiling.step = Bps(*step);
                    params.mint_limit.floor = (*floor).into();
                    params.mint_limit.rate = Bps(*rate);
                    params.redemption_fee = Bps(*fee);
                });
                assert_code(result, &[RefusalCode::InvalidInput]);
            }
            Step::OwnerUpdatesAsset { token, listed, cap } => {
                let asset = mars.unchecked(*token);
                let cap = cap.map(|cap| Uint128::from(cap).full_mul(1_000_000u128).try_into().unwrap());
                let msg = ExecuteMsg::UpdateAsset { asset, cap, listed: Some(*listed) };
                mars.tell_treasury(Owner, &msg).unwrap();
            }
            Step::OwnerRegisters { holder } => {
                let remove: Vec<String> = self.holder.take().map(Addr::into_string).into_iter().collect();
                self.holder = holder.map(|xms| mars.deploy_holder(xms.into()));
                let add = self.holder.clone().map(Addr::into_string).into_iter().collect();
                mars.tell_treasury(Owner, &ExecuteMsg::UpdateNonCirculating { add, remove }).unwrap();
            }
            Step::HolderReports { xms } => {
                if let Some(holder) = &self.holder {
                    mars.set_holder(holder, xms.map(Into::into));
                }
            }
            Step::Attack { kind, amount } => self.attack(*kind, (*amount).into()),
        }
    }

    pub fn switch(&self, number: usize) -> SwitchUnchecked {
        match number {
            0 => SwitchUnchecked::Mint,
            1 => SwitchUnchecked::Redeem,
            2 => SwitchUnchecked::Settle,
            3 => SwitchUnchecked::Allocate,
            token => SwitchUnchecked::Asset(self.mars.unchecked(Token::COLLATERAL[token - 4])),
        }
    }

    pub fn paused(&self, switches: &[&str]) -> bool {
        let pauses = self.mars.pauses().pauses;
        pauses.iter().any(|entry| entry.paused && switches.contains(&entry.switch.to_string().as_str()))
    }

    /// Invariants after every step.
    pub fn check(&self) {
        self.mars.assert_invariants();
        let solvency = self.mars.solvency();
        assert_eq!(solvency.minted.u128(), self.minted);
        assert_eq!(solvency.redeemed.u128(), self.redeemed);
        assert_eq!(solvency.claimed.u128(), self.claimed);
        let gone = self.redeemed + self.claimed + self.burned;
        assert_eq!(solvency.usdm_supply.u128(), self.minted - gone);
        assert_eq!(self.mars.xms_supply(), 1_000 * MILLION);
        let epoch = self.mars.epoch();
        assert!(epoch.cap_user <= epoch.ceiling);
        assert!(epoch.ceiling.u128() >= MILLION);
        // A poke now has exactly the result that the query returns.
        assert_eq!(epoch.epoch, self.mars.epoch_now());
    }
}
