//! Every query of every contract with its response.

use cosmwasm_schema::schemars::JsonSchema;
use cosmwasm_std::{
    Addr, ContractResult, Empty, QueryRequest, SystemResult, Uint128, WasmQuery, to_json_binary,
    to_json_string, to_json_vec,
};
use mars_testing::Actor::{Keeper, Minter, Trader};
use mars_testing::Token::{Btc, Busd, Usdc, Xms};
use mars_testing::{Contract, Mars, USDM_USDC, XMS_USDC, assert_every_variant, message};
use mars_types::launch::{LaunchMode, LaunchTerms};
use mars_types::swap::Hop;
use mars_types::{
    Asset, airdrop, collector, delegator, fixed_income, gateway, genesis, governance, incentives, membership,
    oracle, outbox, payments, sale, staking, swap, token, treasury, vesting,
};
use serde::Serialize;

use super::deployment::{STABLES, airdrop_list, burn, invoice};
use crate::{MILLION, ONE};

const DAY: u64 = 86_400;

/// Every query of every contract with its response, one per line.
struct Responses<'a> {
    mars: &'a Mars,
    text: String,
}

impl Responses<'_> {
    /// At least one query of each variant.
    fn add<Q: Serialize + JsonSchema>(&mut self, contract: &Addr, questions: &[Q]) {
        self.add_except(contract, &[], questions);
    }

    /// The same without the variants in `newer`, which earlier releases do not have.
    fn add_except<Q: Serialize + JsonSchema>(&mut self, contract: &Addr, newer: &[&str], questions: &[Q]) {
        assert_every_variant(questions, newer);
        self.ask(contract, questions);
    }

    fn ask<Q: Serialize>(&mut self, contract: &Addr, questions: &[Q]) {
        let name = cw2::query_contract_info(&self.mars.app.wrap(), contract).unwrap().contract;
        self.text += &format!("[{name}]\n");
        for question in questions {
            let smart: QueryRequest<Empty> = WasmQuery::Smart {
                contract_addr: contract.to_string(),
                msg: to_json_binary(question).unwrap(),
            }
            .into();
            let answer = match self.mars.app.wrap().raw_query(&to_json_vec(&smart).unwrap()) {
                SystemResult::Ok(ContractResult::Ok(answer)) => String::from_utf8(answer.into()).unwrap(),
                SystemResult::Ok(ContractResult::Err(error)) => error.lines().last().unwrap().trim().into(),
                SystemResult::Err(error) => panic!("{error}"),
            };
            self.text += &format!("{}\n  {answer}\n", to_json_string(question).unwrap());
        }
    }
}

pub fn responses(mars: &Mars) -> String {
    let mut responses = Responses { mars, text: String::new() };
    let deadline = Some(mars.now());
    let [usdc, busd, btc, xms] = [Usdc, Busd, Btc, Xms].map(|token| mars.unchecked(token));
    let [minter, trader, keeper] = [Minter, Trader, Keeper].map(|who| who.addr().into_string());
    let units = Uint128::new;

    use token::QueryMsg as Token;
    for contract in [&mars.usdm, &mars.xms, &mars.swap_pool(XMS_USDC).lp_token] {
        responses.add(
            contract,
            &[
                Token::Balance { address: minter.clone() },
                Token::TokenInfo {},
                Token::Minter {},
                Token::Allowance { owner: minter.clone(), spender: keeper.clone() },
                Token::AllAllowances { owner: minter.clone(), start_after: None, limit: None },
                Token::AllSpenderAllowances { spender: keeper.clone(), start_after: None, limit: None },
                Token::AllAccounts { start_after: None, limit: Some(30) },
                Token::MarketingInfo {},
                Token::DownloadLogo {},
                Token::Invariants {},
                Token::Coins {},
            ],
        );
    }

    use oracle::QueryMsg as Oracle;
    responses.add_except(
        &mars.oracle,
        &["redemption_pauses"],
        &[
            Oracle::Config {},
            Oracle::Ownership {},
            Oracle::Price { asset: busd.clone() },
            Oracle::Prices { assets: vec![usdc.clone(), btc.clone()], market: Some(xms.clone()) },
            Oracle::Inspect { asset: Asset::Cw20(mars.usdm.clone()).into() },
            Oracle::Market { asset: xms.clone() },
            Oracle::Sources { start_after: None, limit: Some(40) },
            Oracle::Feeds { asset: btc.clone() },
            Oracle::Invariants {},
        ],
    );

    use treasury::QueryMsg as Treasury;
    responses.add_except(
        &mars.treasury,
        &["simulate_launch", "reserve_limits"],
        &[
            Treasury::Config {},
            Treasury::Ownership {},
            Treasury::SimulateMint { asset: btc.clone(), amount: units(12_345), min_out: None, deadline },
            Treasury::RequiredForMint { asset: btc.clone(), usdm: units(7_654_321) },
            Treasury::SimulateRedeem { usdm: units(20 * ONE), queue: true, min_out: None, deadline },
            Treasury::SimulateSettle { limit: 30 },
            Treasury::SimulateCancel { id: 2 },
            Treasury::SimulateClaimBasket { id: None, amount: Some(units(ONE)), basket: mars.any_basket() },
            Treasury::Queue {},
            Treasury::Claim { id: 0 },
            Treasury::Claims { owner: None, start_after: None, limit: None },
            Treasury::SimulateAllocate { pool: USDM_USDC, amount: units(ONE), deadline },
            Treasury::Positions {},
            Treasury::ExitWindow {},
            Treasury::Recovery {},
            Treasury::Solvency {},
            Treasury::Epoch {},
            Treasury::Assets {},
            Treasury::Pauses {},
            Treasury::Invariants {},
        ],
    );

    use swap::QueryMsg as Swap;
    let route = vec![Hop { pool: XMS_USDC, ask: usdc.clone() }, Hop { pool: STABLES, ask: busd.clone() }];
    responses.add_except(
        &mars.swap,
        &["mined", "pool_settings"],
        &[
            Swap::Config {},
            Swap::Ownership {},
            Swap::Pool { pool: XMS_USDC },
            Swap::PoolOf { stable: true, assets: vec![usdc.clone(), busd.clone()] },
            Swap::Pools { start_after: None, limit: None },
            Swap::Natives { start_after: None, limit: None },
            Swap::SimulateSwap {
                offer: xms.clone(),
                amount: units(7_654_321),
                route: route.clone(),
                min_out: None,
                deadline,
            },
            Swap::SimulateSwapExactOut {
                offer: xms.clone(),
                amount_out: units(7_654_321),
                route,
                max_in: None,
                deadline,
            },
            Swap::SimulateProvide {
                pool: STABLES,
                amounts: vec![units(7_654_321), units(1_234_567)],
                min_lp: None,
                deadline,
                sender: None,
            },
            Swap::SimulateWithdraw { pool: STABLES, lp: units(7_654_321), min_outs: None, deadline },
            Swap::SimulateWithdrawOne {
                pool: STABLES,
                lp: units(7_654_321),
                asset: usdc.clone(),
                min_out: None,
                deadline,
            },
            Swap::Observe { pools: vec![1, 2, 3], windows: vec![180, 1_800, DAY] },
            Swap::Pauses { start_after: None, limit: None },
            Swap::Invariants {},
        ],
    );

    use staking::QueryMsg as Staking;
    let height = mars.height();
    responses.add(
        &mars.staking,
        &[
            Staking::Config {},
            Staking::Ownership {},
            Staking::Pool {},
            Staking::Apr {},
            Staking::Staker { address: trader.clone() },
            Staking::Stakers { start_after: None, limit: None },
            Staking::VotingPower { address: keeper.clone(), height },
            Staking::VotingPower { address: trader.clone(), height: 2 },
            Staking::TotalPower { height: height - 1 },
            Staking::NonCirculating {},
            Staking::Pauses {},
            Staking::Invariants {},
        ],
    );

    use collector::QueryMsg as Collector;
    responses.add(
        &mars.collector,
        &[
            Collector::Config {},
            Collector::Ownership {},
            Collector::Routes {},
            Collector::SimulateConvert { asset: usdc },
            Collector::SimulateDistribute {},
            Collector::NonCirculating {},
            Collector::Pauses {},
            Collector::Invariants {},
        ],
    );

    use governance::QueryMsg as Governance;
    let update = governance::ExecuteMsg::UpdateParams { params: governance::Params::default() };
    let messages = vec![message(&mars.governance, &update, vec![])];
    responses.add_except(
        &mars.governance,
        &["circulating_votes", "timelock"],
        &[
            Governance::Config {},
            Governance::Proposal { proposal: 1 },
            Governance::Proposals { start_before: None, limit: None },
            Governance::VoteOf { proposal: 4, voter: keeper.clone() },
            Governance::Votes { proposal: 1, start_after: None, limit: None },
            Governance::Receipts { proposal: 1 },
            Governance::Power { address: trader, height: None },
            Governance::Weight { messages },
            Governance::Invariants {},
        ],
    );
    responses.ask(&mars.governance, &[Governance::Vote { proposal: 4, voter: keeper }]);
    if mars.has(Contract::Vesting) {
        add_launch(&mut responses);
    }
    if mars.has(Contract::FixedIncome) {
        add_income(&mut responses);
    }
    if mars.has(Contract::Gateway) {
        add_appchain(&mut responses);
    }
    if mars.has(Contract::Hyperlane) {
        add_hyperlane(&mut responses);
    }
    responses.text
}

/// Queries of the contracts and messages added in 0.3.0.
fn add_launch(responses: &mut Responses) {
    let mars = responses.mars;
    let [minter, trader] = [Minter, Trader].map(|who| who.addr().into_string());
    let (list, units) = (airdrop_list(mars), Uint128::new);
    let today = u32::try_from(mars.now() / DAY).unwrap();

    use vesting::QueryMsg as Vesting;
    responses.add(
        &mars.vesting,
        &[
            Vesting::Config {},
            Vesting::Ownership {},
            Vesting::Plans { start_after: None, limit: None },
            Vesting::Account { address: minter.clone() },
            Vesting::Accounts { start_after: None, limit: None },
            Vesting::SimulateClaim { address: trader.clone() },
            Vesting::VotingPower { address: minter.clone(), height: mars.height() },
            Vesting::TotalPower { height: mars.height() - 1 },
            Vesting::NonCirculating {},
            Vesting::Pauses {},
            Vesting::Invariants {},
        ],
    );
    use airdrop::QueryMsg as Airdrop;
    let airdrop::ExecuteMsg::Claim { label, index, amount, proof } = list.claim(1) else { unreachable!() };
    responses.add(
        &mars.airdrop,
        &[
            Airdrop::Config {},
            Airdrop::Ownership {},
            Airdrop::Campaigns { start_after: None, limit: None },
            Airdrop::Claimed { label: label.clone(), indices: vec![0, 1, 2] },
            Airdrop::SimulateClaim { label, account: trader.clone(), index, amount, proof },
            Airdrop::NonCirculating {},
            Airdrop::Pauses { start_after: None, limit: None },
            Airdrop::Invariants {},
        ],
    );
    use incentives::QueryMsg as Incentives;
    responses.add(
        &mars.incentives,
        &[
            Incentives::Config {},
            Incentives::Ownership {},
            Incentives::Pools {},
            Incentives::Staker { address: trader.clone() },
            Incentives::Stakers { pool: XMS_USDC, start_after: None, limit: None },
            Incentives::Days { days: vec![today, today - 1], account: Some(trader.clone()) },
            Incentives::SimulateHarvest { address: trader.clone(), pools: vec![XMS_USDC] },
            Incentives::SimulateClaimTrades { address: trader.clone(), days: vec![today - 1] },
            Incentives::NonCirculating {},
            Incentives::Pauses {},
            Incentives::Invariants {},
        ],
    );
    use genesis::QueryMsg as Genesis;
    responses.add(
        &mars.genesis,
        &[
            Genesis::Config {},
            Genesis::Ownership {},
            Genesis::Event {},
            Genesis::Account { address: trader.clone() },
            Genesis::Accounts { start_after: None, limit: None },
            Genesis::SimulateLaunch {},
            Genesis::SimulateClaim { address: trader.clone(), part: None },
            Genesis::NonCirculating {},
            Genesis::Pauses {},
            Genesis::Invariants { start_after: None, limit: None },
        ],
    );
    use sale::QueryMsg as Sale;
    responses.add(
        &mars.sale,
        &[
            Sale::Config {},
            Sale::Ownership {},
            Sale::Event {},
            Sale::Account { address: minter },
            Sale::Accounts { start_after: None, limit: None },
            Sale::SimulateFinish {},
            Sale::SimulateClaim { address: trader.clone(), part: None },
            Sale::NonCirculating {},
            Sale::Pauses {},
            Sale::Invariants { start_after: None, limit: None },
        ],
    );
    let days = vec![today, today - 1];
    responses.ask(&mars.swap, &[swap::QueryMsg::Mined { days, account: Some(trader) }]);
    let (asset, mode) = (mars.unchecked(Usdc), LaunchMode::ExistingMarket {});
    let terms = LaunchTerms { mode, deposits: units(MILLION), cap: units(MILLION), bonus: units(0) };
    responses.ask(&mars.treasury, &[treasury::QueryMsg::SimulateLaunch { asset, terms }]);
}

/// Queries of the contracts added in 0.4.0.
fn add_income(responses: &mut Responses) {
    let mars = responses.mars;
    let [minter, trader] = [Minter, Trader].map(|who| who.addr().into_string());
    let (usdc, units, date) = (mars.unchecked(Usdc), Uint128::new, mars.dates().dates[0].date);
    let asset = || usdc.clone();

    use fixed_income::{QueryMsg as Notes, Size};
    let size = Size::Notes(units(200 * ONE));
    responses.add(
        &mars.fixed_income,
        &[
            Notes::Config {},
            Notes::Ownership {},
            Notes::Collateral {},
            Notes::Dates { start_after: None, limit: None },
            Notes::Date { date },
            Notes::Account { date, address: trader.clone() },
            Notes::Loan { date, asset: asset(), borrower: minter.clone() },
            Notes::Loans { date, start_after: None, limit: None },
            Notes::SimulateLend { date, size },
            Notes::SimulateProvide { date, address: trader.clone(), usdm: units(ONE), buy: None },
            Notes::SimulateRepay { date, asset: asset(), borrower: minter.clone(), size },
            Notes::SimulateLiquidate { date, asset: asset(), borrower: minter.clone(), usdm: units(ONE) },
            Notes::SimulateBorrow {
                date,
                asset: asset(),
                borrower: minter.clone(),
                collateral: units(0),
                size,
            },
            Notes::SimulateTake { date, asset: asset(), borrower: minter.clone(), amount: units(ONE) },
            Notes::SimulateRoll { from: date, to: date, asset: asset(), borrower: minter.clone(), size },
            Notes::SimulateSell { date, address: trader.clone(), size },
            Notes::SimulateWithdraw { date, address: trader.clone(), units: units(ONE) },
            Notes::SimulateClaim { date, address: trader.clone() },
            Notes::Pauses {},
            Notes::Invariants {},
            Notes::SimulateAuction { date, asset: asset(), borrower: minter.clone() },
            Notes::SimulateForeclose { date, asset: asset(), borrower: minter.clone() },
            Notes::Foreclosed { date, address: trader.clone() },
            Notes::Reserve {},
        ],
    );
    use membership::QueryMsg as Member;
    let (token, none) = (|| "3".to_string(), None);
    responses.add(
        &mars.membership,
        &[
            Member::Config {},
            Member::Ownership {},
            Member::Drop { drop: 1 },
            Member::Drops { start_after: None, limit: None },
            Member::Worn { account: trader.clone() },
            Member::Reward { token_id: token() },
            Member::SimulateMint { drop: 1, account: minter.clone(), proof: None, limit: None },
            Member::NonCirculating {},
            Member::Pauses {},
            Member::Invariants { start_after: None, limit: None },
            Member::OwnerOf { token_id: token(), include_expired: none },
            Member::Approval { token_id: token(), spender: minter.clone(), include_expired: none },
            Member::Approvals { token_id: token(), include_expired: none },
            Member::Operator { owner: trader.clone(), operator: minter.clone(), include_expired: none },
            Member::AllOperators {
                owner: trader.clone(),
                include_expired: none,
                start_after: None,
                limit: None,
            },
            Member::NumTokens {},
            Member::ContractInfo {},
            Member::NftInfo { token_id: token() },
            Member::AllNftInfo { token_id: token(), include_expired: none },
            Member::Tokens { owner: trader.clone(), start_after: None, limit: None },
            Member::AllTokens { start_after: None, limit: None },
            Member::Minter {},
            Member::DropsWithoutArt { start_after: None, limit: None },
            Member::GetCollectionInfoAndExtension {},
            Member::GetCollectionExtensionAttributes {},
            Member::GetAllInfo {},
            Member::GetConfig {},
            Member::GetCreatorOwnership {},
            Member::GetMinterOwnership {},
            Member::GetWithdrawAddress {},
            Member::CollectionInfo {},
        ],
    );
    use payments::QueryMsg as Pay;
    let (invoice, route) =
        (invoice(mars, "A-2"), vec![Hop { pool: USDM_USDC, ask: Asset::Cw20(mars.usdm.clone()).into() }]);
    let signature = mars.sign_invoice(&invoice);
    responses.add(
        &mars.payments,
        &[
            Pay::Config {},
            Pay::Ownership {},
            Pay::Merchant { merchant: 1 },
            Pay::Merchants { start_after: None, limit: None },
            Pay::Invoice { merchant: 1, id: "A-1".into() },
            Pay::Payments { merchant: 1, start_after: None, limit: None },
            Pay::Refunds { merchant: 1, start_after: None, limit: None },
            Pay::SimulatePay { invoice, signature, asset: usdc, amount: units(6 * ONE), route },
            Pay::SimulateRefund { merchant: 1, invoice: "A-1".into(), sender: minter, usdm: units(ONE) },
            Pay::Pauses {},
            Pay::Invariants { start_after: None, limit: None },
        ],
    );
}

fn add_appchain(responses: &mut Responses) {
    let mars = responses.mars;
    use gateway::QueryMsg as Gateway;
    responses.add(
        &mars.gateway,
        &[
            Gateway::Config {},
            Gateway::Ownership {},
            Gateway::Outbox { owner: Trader.addr().into() },
            Gateway::Outboxes { start_after: None, limit: None },
            Gateway::Invariants {},
            Gateway::Payments {},
        ],
    );
    responses.add(&mars.outbox, &[outbox::QueryMsg::Config {}]);
    use delegator::QueryMsg as Delegator;
    responses.add(
        &mars.delegator,
        &[
            Delegator::Config {},
            Delegator::Ownership {},
            Delegator::Holdings {},
            Delegator::Decision { proposal: 2 },
            Delegator::Decisions { start_before: None, limit: None },
            Delegator::NonCirculating {},
            Delegator::Invariants {},
        ],
    );
}

fn add_hyperlane(responses: &mut Responses) {
    use mars_testing::hyperlane::{ETHEREUM, VALIDATORS, evm_address};
    use mars_types::hyperlane::QueryMsg as Query;
    use mars_types::hyperlane::agents::{IsmQuery, MailboxQuery, MerkleHookQuery, TokenQuery};
    let mars = responses.mars;
    responses.add(
        &mars.hyperlane,
        &[
            Query::Config {},
            Query::Ownership {},
            Query::Routes {},
            Query::Unpaid { id: burn(mars).id() },
            Query::SimulateTransfer { dest_domain: ETHEREUM, recipient: evm_address(1), amount: ONE.into() },
            Query::Pauses {},
            Query::Invariants {},
            Query::Mailbox(MailboxQuery::Nonce {}),
            Query::MerkleHook(MerkleHookQuery::CheckPoint {}),
            Query::Ism(IsmQuery::VerifyInfo { message: burn(mars).message.into() }),
            Query::GetAnnounceStorageLocations { validators: vec![VALIDATORS[0].address()] },
            Query::TokenDefault(TokenQuery::TokenType {}),
        ],
    );
}
