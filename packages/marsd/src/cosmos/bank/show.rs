use mars_client::proto::cosmos::base::v1beta1::Coin;

use crate::context::Context;
use crate::output::table::{Table, list};

pub fn table(context: &Context, coins: &[Coin]) -> Table {
    let rows =
        coins.iter().map(|c| [context.show_coin(&c.denom, &c.amount), c.denom.clone(), c.amount.clone()]);
    list(&[">amount", "denom", ">base units"], rows)
}
