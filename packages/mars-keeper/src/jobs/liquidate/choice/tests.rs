use cosmwasm_std::Addr;
use mars_client::trade::route::{self, Goal};
use mars_types::fixed_income::{LiquidateReceipt, Loan, Params};
use mars_types::swap::{Fee, PoolAsset, PoolKind, PoolResponse};
use mars_types::{Asset, Bps};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};

use super::*;
use crate::jobs::liquidate::payment::less_slippage;
use crate::loans::Debt;
use crate::loans::tests::{btc, falling_btc, loan};

const USDM: u128 = 1_000_000;
/// BTC costs 50,000 USD, so a satoshi is worth so many uusdm.
const PRICE: u128 = 500;
const AMPLE: Funds = Funds { left: Uint128::MAX, max: Uint128::MAX, total: Uint128::zero(), loans: 40 };

/// Repays so many USDM, and takes collateral that is worth so many basis points more.
fn payment(id: usize, (usdm, bonus): (u128, u128)) -> Payment {
    let debt = Debt { date: 1, terms: Params::default(), loan: loan(usdm) };
    let mut troubled = debt.troubled(&[btc(Some(50_000))], u64::MAX).unwrap();
    troubled.full_bonus = None;
    let (paid, zero, loan) = (Uint128::new(usdm * USDM), Uint128::zero(), Loan::default());
    let taken = Uint128::new(usdm * USDM * (10_000 + bonus) / 10_000 / PRICE);
    let receipt = LiquidateReceipt { most: paid, paid, taken, returned: zero, written_off: zero, loan };
    Payment { id, troubled, receipt, amount: paid, min_taken: taken, value: taken * Uint128::new(PRICE) }
}

fn payments(loans: &[(u128, u128)]) -> Vec<Payment> {
    loans.iter().copied().enumerate().map(|(id, loan)| payment(id, loan)).collect()
}

fn assets() -> [Asset; 2] {
    ["sats", "uusdm"].map(|denom| Asset::Native(denom.into()))
}

/// The contracts.
#[derive(Clone, Copy, Debug)]
struct Buyers {
    /// The treasury's fee, in basis points.
    fee: u128,
    /// The most USDM's worth that the treasury takes, for a reason that only a quote shows.
    limit: u128,
    /// The USDM in a pool at the market's price.
    depth: u128,
    /// What the keeper reads of the treasury's cap.
    room: Option<Uint128>,
}

const NOBODY: Buyers = Buyers { fee: 0, limit: 0, depth: 0, room: Some(Uint128::MAX) };

impl Buyers {
    fn pools(self) -> Vec<PoolResponse> {
        let reserves = [self.depth * USDM / PRICE, self.depth * USDM].map(Uint128::new);
        vec![PoolResponse {
            pool: 1,
            kind: PoolKind::ConstantProduct {},
            assets: assets()
                .into_iter()
                .zip([8, 6])
                .map(|(asset, decimals)| PoolAsset { asset, decimals })
                .collect(),
            fee: Fee { total: Bps(30), protocol: Bps(1) },
            lp_token: Addr::unchecked("lp"),
            lp_supply: reserves[0],
            reserves: reserves.into(),
            fees_owed: vec![],
            opened: Some(1),
            prices: vec![],
        }]
    }

    fn market(self) -> Market {
        let [asset, usdm] = assets();
        Market::new(asset, usdm, self.pools(), self.room)
    }

    fn quote(self, offer: Offer) -> (Offer, Option<Uint128>) {
        let [asset, usdm] = assets().map(Into::into);
        let proceeds = match offer {
            Offer::Mint(sats) => Some(sats.u128() * PRICE)
                .filter(|value| *value <= self.limit * USDM)
                .map(|value| value * (10_000 - self.fee) / 10_000),
            Offer::Swap(sats) => {
                route::best(&self.pools(), &asset, &usdm, Goal::Sell(sats.u128())).map(|route| route.amount)
            }
        };
        (offer, proceeds.map(Uint128::new))
    }

    /// The choice, and how many quotes it asked for in each round.
    fn serve(self, payments: &[Payment], funds: Funds) -> (Choice, Vec<usize>) {
        let (mut market, mut rounds) = (self.market(), vec![]);
        loop {
            match choose(payments, &market, funds) {
                Ok(choice) => return (choice, rounds),
                Err(Unquoted(offers)) => {
                    rounds.push(offers.len());
                    market.note(offers.into_iter().map(|offer| self.quote(offer)));
                }
            }
        }
    }
}

/// The ids in the batch, what becomes of their collateral, and the ids that were passed over.
fn outcome(choice: &Choice) -> (Vec<usize>, &'static str, Vec<usize>) {
    let fate = match choice.sale.map(|sale| sale.offer) {
        Some(Offer::Mint(_)) => "mint",
        Some(Offer::Swap(_)) => "swap",
        None => "keep",
    };
    (choice.payments.iter().map(|it| it.id).collect(), fate, choice.passed_over.clone())
}

fn balance(usdm: u128) -> Funds {
    Funds { left: Uint128::new(usdm * USDM), max: Uint128::new(usdm * USDM), ..AMPLE }
}

#[test]
fn the_better_buyer_gets_as_many_loans_as_the_funds_allow() {
    let loans = payments(&[(100, 500); 5]);
    for (fee, buyer) in [(10, "mint"), (100, "swap")] {
        let buyers = Buyers { fee, limit: 9_000, depth: 1_000_000, ..NOBODY };
        for (funds, count) in [(AMPLE, 5), (balance(399), 3), (Funds { loans: 2, ..AMPLE }, 2)] {
            let (choice, rounds) = buyers.serve(&loans, funds);
            assert_eq!(outcome(&choice), ((0..count).collect(), buyer, vec![]));
            assert_eq!((choice.is_cut, rounds), (count < 5, vec![3]));
        }
    }
}

#[test]
fn sales_that_cannot_pay_are_not_quoted() {
    let loans = payments(&Vec::from_iter((100..140).map(|usdm| (usdm, 500))));
    let too_dear = Buyers { fee: 500, limit: 9_000, ..NOBODY };
    for buyers in [NOBODY, too_dear, Buyers { depth: 1_000, ..NOBODY }] {
        let (choice, rounds) = buyers.serve(&loans, AMPLE);
        assert_eq!((outcome(&choice), rounds), (((0..40).collect(), "keep", vec![]), vec![2]), "{buyers:?}");
    }
}

#[test]
fn a_small_loan_is_sold_where_a_large_one_with_a_better_bonus_is_not() {
    let loans = payments(&[(3_000, 800), (100, 300), (100, 50)]);
    // The keeper could not hold this collateral, so a sale that it overlooked would be a liquidation lost.
    let buyers = Buyers { room: None, ..NOBODY };
    for (buyers, buyer) in
        [(Buyers { limit: 150, ..buyers }, "mint"), (Buyers { depth: 10_000, ..buyers }, "swap")]
    {
        assert_eq!(outcome(&buyers.serve(&loans, AMPLE).0), (vec![1], buyer, vec![0, 2]));
    }
}

#[test]
fn a_batch_is_halved_until_its_sale_fits() {
    let (choice, _) = Buyers { limit: 1_200, ..NOBODY }.serve(&payments(&[(100, 500); 40]), AMPLE);
    assert_eq!((outcome(&choice), choice.is_cut), (((0..10).collect(), "mint", vec![]), true));
}

#[test]
fn the_first_loan_decides_whether_the_batch_is_sold_and_no_bonus_pays_for_another_loan() {
    let (buyers, [good, poor]) = (Buyers { fee: 100, limit: 9_000, ..NOBODY }, [(100, 900), (100, 100)]);
    assert_eq!(outcome(&buyers.serve(&payments(&[good, poor, good]), AMPLE).0), (vec![0, 2], "mint", vec![]));
    assert_eq!(outcome(&buyers.serve(&payments(&[poor, good, poor]), AMPLE).0), (vec![0, 2], "keep", vec![]));
}

#[test]
fn collateral_is_kept_only_where_that_is_safe() {
    let kept = |buyers: Buyers, loans: &[Payment], funds| {
        let (ids, fate, passed_over) = outcome(&buyers.serve(loans, funds).0);
        assert_eq!(fate, "keep");
        (ids, passed_over)
    };
    let mut loans = payments(&[(100, 100); 3]);
    assert_eq!(kept(NOBODY, &loans, balance(250)), (vec![0, 1], vec![2]), "the rest is saved for a sale");
    let full = Buyers { room: Some(Uint128::zero()), ..NOBODY };
    assert_eq!(kept(full, &loans, balance(250)), (vec![0, 1], vec![]), "no sale is in sight");
    assert_eq!(kept(Buyers { room: None, ..NOBODY }, &loans, AMPLE), (vec![], vec![0, 1, 2]), "it is paused");

    loans[0].troubled.full_bonus = Some(Bps(500));
    assert_eq!(kept(NOBODY, &loans, AMPLE), (vec![1, 2], vec![0]), "its bonus is growing");
    loans[1].troubled.collateral = falling_btc(51_000, 50_000);
    let of_all = |usdm: u128| Funds { total: Uint128::new(usdm * USDM), ..balance(250) };
    assert_eq!(kept(NOBODY, &loans, of_all(251)), (vec![2], vec![0, 1]), "its price is held up");
    assert_eq!(kept(NOBODY, &loans, of_all(250)), (vec![1, 2], vec![0]));
}

#[test]
fn a_quote_of_dust_rules_out_no_mint_that_pays_to_the_last_unit() {
    // A unit of this asset mints 0.999 uusdm.
    let minted = |units: u128| Uint128::new(units * 999 / 1_000);
    let mut exact = Payment { min_taken: Uint128::new(100 * USDM), ..payment(0, (100, 0)) };
    exact.receipt.paid = less_slippage(minted(100 * USDM));
    for dust in [1, 2, 999, 1_001] {
        let mut market = NOBODY.market();
        market.note([(Offer::Mint(Uint128::new(dust)), Some(minted(dust)))]);
        let Unquoted(offers) = market.sale(std::slice::from_ref(&exact)).unwrap_err();
        assert_eq!(offers, [Offer::Mint(exact.min_taken)].into(), "{dust}");
    }
}

#[test]
fn the_choice_is_the_one_that_every_quote_would_give() {
    let random = &mut StdRng::seed_from_u64(1);
    let mut fates = std::collections::BTreeSet::new();
    for _ in 0..500 {
        let loans = [(); 6].map(|()| (1 << random.gen_range(0..12), random.gen_range(1..600)));
        let buyers = Buyers {
            fee: random.gen_range(0..400),
            limit: (1 << random.gen_range(0..14)) - 1,
            depth: (1 << random.gen_range(0..18)) - 1,
            room: [None, Some(Uint128::zero()), Some(Uint128::MAX)][random.gen_range(0..3)],
        };
        let (all, funds) = (payments(&loans), balance(random.gen_range(2_048..6_000)));
        let mut informed = buyers.market();
        for subset in 1..64 {
            let amount = all.iter().filter(|it| subset >> it.id & 1 == 1).map(|it| it.min_taken).sum();
            informed.note([Offer::Mint(amount), Offer::Swap(amount)].map(|offer| buyers.quote(offer)));
        }
        let (expected, (found, _)) = (choose(&all, &informed, funds).unwrap(), buyers.serve(&all, funds));
        assert_eq!(
            (outcome(&found), found.sale),
            (outcome(&expected), expected.sale),
            "{loans:?} {buyers:?}"
        );
        fates.insert(outcome(&found).1);
    }
    assert_eq!(fates.len(), 3);
}
