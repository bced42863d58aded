use mars_format::figures::grouped;
use mars_inspect::oracle::reports::{price_age, sources, why_no_price};
use mars_types::oracle::PriceResponse;

use crate::context::Context;
use crate::failure::Failure;
use crate::output::table::{Table, list};

pub async fn price_table(context: &Context, prices: &[PriceResponse]) -> Result<Table, Failure> {
    let sources = sources(context).await?;
    let mut rows = Vec::new();
    for entry in prices {
        let symbol = context.symbol(&entry.asset);
        rows.push(match (&entry.price, &entry.refusal) {
            (Some(price), _) => {
                let [median, low, high] =
                    [price.median, price.band.low, price.band.high].map(|price| grouped(&price.to_string()));
                [symbol, median, low, high, price_age(&sources, &entry.asset, price)]
            }
            (None, refusal) => {
                let why = match refusal {
                    Some(refusal) => why_no_price(context, &entry.asset, refusal).await,
                    None => String::new(),
                };
                [symbol, "-".into(), "-".into(), "-".into(), why]
            }
        });
    }
    Ok(list(&["asset", ">median USD", ">low", ">high", "state"], rows))
}
