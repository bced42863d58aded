use mars_types::AssetUnchecked;
use mars_types::bridge::{LaneResponse, OwedResponse};

use crate::context::Context;
use crate::output::table::{Table, list};

pub fn lanes(context: &Context, lanes: &[LaneResponse]) -> Table {
    let rows = lanes.iter().map(|lane| {
        let token = AssetUnchecked::cw20(&lane.token);
        let amounts =
            [lane.outstanding, lane.out.level, lane.out.capacity, lane.home.level, lane.home.capacity];
        let amounts = amounts.map(|amount| context.show_amount(&token, amount));
        [lane.channel.clone()].into_iter().chain(amounts)
    });
    let header =
        ["channel", ">outstanding", ">outbound available", ">per day", ">inbound available", ">per day"];
    list(&header, rows)
}

pub fn owed(context: &Context, token: &str, response: &OwedResponse) -> Table {
    let token = AssetUnchecked::cw20(token);
    let rows = response
        .owed
        .iter()
        .map(|entry| [context.name(entry.owner.as_str()), context.show_amount(&token, entry.amount)]);
    list(&["owner", ">owed"], rows)
}
