use mars_client::amount::Amount;
use mars_client::network::Asset;
use mars_types::{Contract, ListError, Refusal, RefusalCode as Code};
use marsd::tested::refusal::{refusal_text, refusal_text_about};
use marsd::tested::{Subject, hint};

#[test]
fn value_and_limit_have_readable_units() {
    for (refusal, text) in [
        (
            Refusal::new(
                Code::EpochBudget,
                "the redemption (uusdm) is above what the epoch has left",
                20_000_000_000u64,
                4_500_000,
            ),
            "the redemption is above what the epoch has left: 20,000 USDM, limit 4.5 USDM",
        ),
        (
            Refusal::new(Code::Paused, "mint is paused", "mint", 1_795_650_894),
            "mint is paused until 2026-11-25 23:54:54 UTC",
        ),
        (
            Refusal::new(Code::Paused, "mint is paused", "mint", "owner"),
            "mint is paused until the owner lifts it",
        ),
        (
            Refusal::new(Code::WrongStatus, "the proposal is in another state", "pending", "active"),
            "the proposal is in another state: pending; it must be active",
        ),
        (
            Refusal::new(Code::AlreadyListed, "the asset is registered already", "native:uusdc", "once"),
            "the asset is registered already: native:uusdc",
        ),
        (
            Refusal::new(Code::NoPrice, "too few fresh reports for cw20:mars1x0q", 0, 3),
            "too few fresh reports for cw20:mars1x0q: 0, limit 3",
        ),
        (Refusal::new(Code::Chain, "the contract gave no answer", "", ""), "the contract gave no answer"),
        (
            Refusal::new(Code::Recovery, "this is closed in recovery", "since 1795650894", ""),
            "this is closed in recovery: since 2026-11-25 23:54:54 UTC",
        ),
        (
            Refusal::new(Code::Window, "nobody can launch now", 1_795_650_000, "1795650894 to 1795650900"),
            "nobody can launch now; it is possible from 2026-11-25 23:54:54 UTC to 2026-11-25 23:55:00 UTC",
        ),
        (
            Refusal::new(Code::Window, "the sale has not ended", 1_795_650_000, "from 1795650894"),
            "the sale has not ended; it is possible from 2026-11-25 23:54:54 UTC",
        ),
        (
            Refusal::new(
                Code::Window,
                "nothing is taken now",
                1_795_650_900,
                "1795650894 to before 1795650900",
            ),
            "nothing is taken now; it was possible from 2026-11-25 23:54:54 UTC to before 2026-11-25 23:55:00 UTC",
        ),
        (
            Refusal::new(Code::TooEarly, "the day is not over", 3, 1_795_650_894),
            "the day is not over; it is possible from 2026-11-25 23:54:54 UTC",
        ),
        (Refusal::new(Code::TooEarly, "this is not open", 1_795_650_000, u64::MAX), "this is not open"),
        (
            Refusal::new(Code::ExpiryPast, "it expired", "time: 1795650894.000000000", "after height 70"),
            "it expired: time: 2026-11-25 23:54:54 UTC, limit after height 70",
        ),
        (
            Refusal::new(
                Code::InvalidInput,
                "invalid value for end",
                5,
                format!("1795650894 to {}", u64::MAX),
            ),
            "invalid value for end: 5, limit 2026-11-25 23:54:54 UTC or more",
        ),
        (
            Refusal::new(Code::InvalidInput, "invalid value for min_depth", 1_795_650_894, "0 to 1000"),
            "invalid value for min_depth: 1,795,650,894, limit 0 to 1,000",
        ),
        (
            Refusal::new(Code::InvalidInput, "invalid value for name", "Shop 20000", "letters"),
            "invalid value for name: Shop 20000",
        ),
        (
            Refusal::new(Code::Balance, "the balance is smaller than the amount", 5_000_000, 1),
            "the balance is smaller than the amount: 5,000,000 base units, limit 1 base unit",
        ),
    ] {
        assert_eq!(refusal_text(&refusal), text);
    }
}

#[test]
fn amounts_are_in_the_asset_of_the_command_unless_it_is_ambiguous() {
    let (btc, usdc) = (Asset::native("sats", "BTC", 8), Asset::native("uusdc", "USDC", 6));
    let subject = Subject::default();
    let shown = |code| refusal_text_about(&Refusal::new(code, "no", 100_000_000, 2_000_000), &subject);
    subject.was_typed(&Amount { value: 100_000_000u128.into(), asset: btc.clone() });
    assert_eq!(shown(Code::Balance), "no: 1 BTC, limit 0.02 BTC");
    assert_eq!(shown(Code::MinOut), "no: 100,000,000 base units, limit 2,000,000 base units");
    subject.was_typed(&Amount { value: 100_000_000u128.into(), asset: usdc.clone() });
    assert_eq!(shown(Code::Balance), "no: 100,000,000 base units, limit 2,000,000 base units");
    subject.trades(&btc, &usdc);
    assert_eq!(shown(Code::Balance), "no: 1 BTC, limit 0.02 BTC");
    assert_eq!(shown(Code::MinOut), "no: 100 USDC, limit 2 USDC");
}

#[test]
fn shared_vectors() {
    let vectors: serde_json::Value =
        serde_json::from_str(include_str!("../../../../../../tests/vectors/refusals.json")).unwrap();
    for case in vectors["refusals"].as_array().unwrap() {
        let refusal: Refusal = serde_json::from_value(case["refusal"].clone()).unwrap();
        assert_eq!(case["hint"], hint(&refusal, None).unwrap(), "{case}");
        if let Some(text) = case["text"].as_str() {
            assert_eq!(refusal_text(&refusal), text);
        }
    }
}

#[test]
fn a_contract_can_have_its_own_unit() {
    let (refusal, subject) =
        (Refusal::from(&ListError::not_found("entry", 1_811_808_000)), Subject::default());
    assert_eq!(refusal_text_about(&refusal, &subject), "there is no such entry: 1811808000");
    subject.calls(Contract::FixedIncome);
    assert_eq!(refusal_text_about(&refusal, &subject), "there is no such entry: 2027-06-01");
}
