//! Only exact amounts are accepted. Valid ones get as far as the node, which does not exist here.

use crate::bench::Home;

#[test]
fn accepts_exact_amounts() {
    let home = Home::with_network();
    for amount in ["5MARS", "5mars", "5000000umars", "0.000001MARS", "1MARS,2uusdc", "1MARS, 2USDC"] {
        home.error(4, &["tx", "bank", "send", "trader", amount, "--from", "minter"]);
    }
    for amount in ["1.5USDM", "1500000uusdm", "1500000cw20:mars1usdm"] {
        home.error(4, &["tx", "token", "send", "trader", amount, "--from", "minter"]);
    }
}

#[test]
fn refuses_inexact_amounts() {
    let home = Home::with_network();
    for amount in
        ["5", "MARS", "-5MARS", "+5MARS", "5e3MARS", "5.MARS", ".5MARS", "5 MARS", "5,MARS", "0.5umars"]
    {
        let error = home.error(2, &["tx", "bank", "send", "--from", "minter", "--", "trader", amount]);
        assert_eq!(error["kind"], "usage", "{amount}");
    }
}

#[test]
fn any_asset_can_be_named_by_its_id_in_base_units() {
    let home = Home::with_network();
    home.error(
        4,
        &["tx", "bank", "send", "trader", "5native:ufoo,7native:ibc/00,1native:uusdc", "--from", "minter"],
    );
    home.error(4, &["tx", "token", "send", "trader", "5cw20:mars1other", "--from", "minter"]);
    for wrong in ["1.5native:ufoo", "5native:", "5ufoo", "1USDC,1native:uusdc"] {
        home.error(2, &["tx", "bank", "send", "trader", wrong, "--from", "minter"]);
    }
}
