use cosmwasm_std::Uint128;
use marsd::tested::figures::{count, decimal, grouped, span, utc};

#[test]
fn thousands_are_separated() {
    for (number, text) in [
        ("0", "0"),
        ("999", "999"),
        ("1000", "1,000"),
        ("123456", "123,456"),
        ("1234567.890123", "1,234,567.890123"),
        ("0.000001", "0.000001"),
        ("340282366920938463463374607431768211455", "340,282,366,920,938,463,463,374,607,431,768,211,455"),
        ("none", "none"),
    ] {
        assert_eq!(grouped(number), text);
    }
    assert_eq!(decimal(Uint128::new(1_234_500_000), 6), "1,234.5");
}

#[test]
fn times_are_in_utc() {
    assert_eq!(utc(0), "1970-01-01 00:00:00 UTC");
    assert_eq!(utc(951_782_399), "2000-02-28 23:59:59 UTC");
    assert_eq!(utc(951_827_696), "2000-02-29 12:34:56 UTC");
    assert_eq!(utc(1_795_650_894), "2026-11-25 23:54:54 UTC");
    assert_eq!(utc(4_102_444_800), "2100-01-01 00:00:00 UTC");
}

#[test]
fn durations_have_at_most_two_units() {
    for (seconds, text) in [
        (0, "0 seconds"),
        (1, "1 second"),
        (59, "59 seconds"),
        (90, "1 minute 30 seconds"),
        (3_600, "1 hour"),
        (3_601, "1 hour"),
        (5_400, "1 hour 30 minutes"),
        (86_400, "1 day"),
        (90_061, "1 day 1 hour"),
        (691_200, "8 days"),
    ] {
        assert_eq!(span(seconds), text);
    }
}

#[test]
fn counts_use_singular_and_plural() {
    assert_eq!(
        [0, 1, 2, 1_000].map(|n| count(n, "block")),
        ["0 blocks", "1 block", "2 blocks", "1,000 blocks"]
    );
    assert_eq!(
        [count(2, "entry"), count(2, "day"), count(2, "switch")],
        ["2 entries", "2 days", "2 switches"]
    );
}
