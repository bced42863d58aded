//! `marsd chain add-coin`: lists the voucher that a channel issues for a coin of another chain.

use mars_client::Error;
use mars_client::coins::Coins;
use mars_client::interchain::ibc::TRANSFER_PORT;
use mars_client::network::amount::find_asset;
use mars_client::network::{Asset, Network};
use mars_codec::coin::is_denom;
use mars_deploy::mars_chain::network::fee_token;
use mars_deploy::mars_chain::{USDM, XMS, voucher};
use serde_json::json;

use super::AddCoin;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::fields;

impl AddCoin {
    pub async fn run(self, context: &Context) -> Outcome {
        let mut network = context.network()?.clone();
        let path = format!("{TRANSFER_PORT}/{}/{}", self.channel, self.denom);
        let denom = voucher(&path);
        self.check_names(&network, &denom)?;
        let base =
            if self.denom.starts_with("transfer/") { voucher(&self.denom) } else { self.denom.clone() };
        let warning = self.list_origin(&mut network.mars.chains, &base)?;
        let other_end = self.other_end(context).await?;
        if let Some(warning) = warning {
            context.say_before_asking(format!("warning: {warning}"));
        }

        let traces = json!([{
            "type": "ibc",
            "counterparty": {"chain_name": self.origin, "base_denom": base, "channel_id": other_end},
            "chain": {"channel_id": self.channel, "path": path},
        }]);
        let other = [("traces".to_owned(), traces)].into_iter().collect();
        let asset = Asset::native(&denom, &self.symbol, self.decimals);
        network.update_asset(Asset { type_asset: "ics20".into(), other, ..asset });
        if let Some(price) = self.gas_price {
            network.fees.fee_tokens.retain(|token| token.denom != denom);
            network.fees.fee_tokens.push(fee_token(&denom, price)?);
            Coins::of(&network).check_listed_gas_prices()?;
        }
        network.save(context.network_path())?;

        let text = fields([
            (self.symbol.as_str(), denom.clone()),
            ("sent over", format!("{other_end} of {}", self.origin_id)),
            ("written to", context.network_path().display().to_string()),
        ]);
        let json = json!({"denom": denom, "path": path, "counterparty_channel": other_end});
        Ok(Output::new(json, text).with_brief(denom))
    }

    fn check_names(&self, network: &Network, voucher: &str) -> Result<(), Failure> {
        let Self { symbol, denom, .. } = self;
        if !is_denom(denom) || denom.starts_with("ibc/") {
            return Err(Failure::usage(format!(
                "--denom {denom:?} must be a denom like erc20:0x…, or a voucher's path like transfer/channel-7/uatom"
            )));
        }
        if !symbol.starts_with(|c: char| c.is_ascii_alphabetic())
            || !symbol.chars().all(|c| c.is_ascii_alphanumeric() || c == '.')
        {
            return Err(Failure::usage(format!("{symbol:?} is not a symbol like USDC")));
        }
        let own = [USDM.asset(), XMS.asset()];
        let mut others = network.assets.iter().chain(&own).filter(|asset| asset.base != voucher);
        match others.find(|asset| find_asset(symbol, std::slice::from_ref(asset)).is_ok()) {
            Some(taken) => Err(Failure::usage(format!("{symbol} already stands for {}", taken.base))),
            None => Ok(()),
        }
    }

    /// The channel's id on the other chain. Fails unless it is open and leads to the expected chain.
    async fn other_end(&self, context: &Context) -> Result<String, Failure> {
        let (chain, id) = (context.chain()?, &self.channel);
        context.checked_status(&chain).await?;
        let channels = chain.ibc_channels().await?;
        let other_end = channels
            .into_iter()
            .find(|one| one.port_id == TRANSFER_PORT && one.channel_id == *id && one.state() == "open")
            .and_then(|channel| channel.counterparty)
            .ok_or_else(|| Error::NotFound(format!("the chain has no open transfer channel {id}")))?;
        let client = chain.ibc_client(TRANSFER_PORT, id).await?;
        if client.chain_id != self.origin_id {
            return Err(Failure::usage(format!(
                "{id} leads to {:?}, not {}",
                client.chain_id, self.origin_id
            )));
        }
        if other_end.port_id != TRANSFER_PORT {
            return Err(Failure::usage(format!(
                "{id} ends at the port {}, not {TRANSFER_PORT}",
                other_end.port_id
            )));
        }
        if !client.is_active() {
            return Err(Failure::usage(format!("the client of {id} is {}", client.status)));
        }
        Ok(other_end.channel_id)
    }
}
