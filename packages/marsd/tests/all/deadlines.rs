//! Durations count from the chain's present, however old its latest block is.

use crate::bench::Home;
use crate::start::Running;

#[test]
fn a_duration_counts_from_the_next_block() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory"]);
    home.exits(0, &["dev", "time", "next", "2100-01-01T00:00:00Z", "--node", &chain.rpc]);
    let command =
        "tx token increase-allowance trader 1USDM --expires 60s --from minter --gas 500000 --dry-run --node";
    let shown = home.result(&command.split(' ').chain([chain.rpc.as_str()]).collect::<Vec<_>>());
    assert_eq!(
        shown["messages"][0]["msg"]["increase_allowance"]["expires"]["at_time"],
        "4102444860000000000"
    );
    chain.stop();
}
