//! `marsd chain add-coin`: lists the voucher that a channel issues for a coin of another chain.

use mars_client::Error;
use mars_client::coins::Coins;
use mars_client::interchain::erc20;
use mars_client::interchain::ibc::TRANSFER_PORT;
use mars_client::network::amount::find_asset;
use mars_client::network::{Asset, Network};
use mars_codec::coin::is_denom;
use mars_deploy::mars_chain::network::fee_token;
use mars_deploy::mars_chain::{USDM, XMS, voucher};
use serde_json::{Value, json};

use super::AddCoin;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::fields;

impl AddCoin {
    pub async fn run(self, context: &Context) -> Outcome {
        let mut network = context.network_file()?.clone();
        let path = format!("{TRANSFER_PORT}/{}/{}", self.channel, self.denom);
        let denom = voucher(&path);
        let replaced = self.remove_misspelled(&mut network, &path);
        self.check_names(&network, &denom)?;
        let base =
            if self.denom.starts_with("transfer/") { voucher(&self.denom) } else { self.denom.clone() };
        let warning = self.list_origin(&mut network.mars.chains, &base)?;
        let other_end = self.other_end(context).await?;
        for warning in replaced.into_iter().chain(warning) {
            context.warn(warning);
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

    /// Removes the symbol's voucher if an earlier run misspelled its path, and returns a warning.
    fn remove_misspelled(&self, network: &mut Network, path: &str) -> Option<String> {
        let asset = find_asset(&self.symbol, &network.assets).ok()?.clone();
        let trace = |field| asset.other.get("traces")?.pointer(field).and_then(Value::as_str);
        let (old, base) = (trace("/0/chain/path")?, trace("/0/counterparty/base_denom"));
        // For other kinds of denom, only the registry can tell which case is right.
        let is_recased = self.origin_folder.is_some() && old != path && old.eq_ignore_ascii_case(path);
        if erc20::check(old).is_ok() && !is_recased {
            return None;
        }
        network.assets.retain(|other| other.base != asset.base);
        network.fees.fee_tokens.retain(|token| token.denom != asset.base);
        for origin in network.mars.chains.iter_mut().filter(|chain| chain.chain_id == self.origin_id) {
            origin.assets.retain(|other| Some(other.base.as_str()) != base);
        }
        Some(format!(
            "this removes {}, the voucher of the misspelled {old}, and any gas price for it; \
             contracts and nodes that name that voucher still do",
            asset.base
        ))
    }

    fn check_names(&self, network: &Network, voucher: &str) -> Result<(), Failure> {
        let Self { symbol, denom, .. } = self;
        if !is_denom(denom) || denom.starts_with("ibc/") {
            return Err(Failure::usage(format!(
                "--denom {denom:?} must be a denom like erc20:0x…, or a voucher's path like transfer/channel-7/uatom"
            )));
        }
        erc20::check(denom).map_err(|error| Failure::usage(format!("--denom {error}")))?;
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
        let id = &self.channel;
        context.checked_status().await?;
        let channels = context.chain().ibc_channels().await?;
        let other_end = channels
            .into_iter()
            .find(|one| one.port_id == TRANSFER_PORT && one.channel_id == *id && one.state() == "open")
            .and_then(|channel| channel.counterparty)
            .ok_or_else(|| Error::NotFound(format!("the chain has no open transfer channel {id}")))?;
        let client = context.chain().ibc_client(TRANSFER_PORT, id).await?;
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

#[cfg(test)]
mod tests {
    use super::*;

    const USDC: &str = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";

    /// What is left of a file that lists USDC as `stored`, before `denom` is added.
    fn left(stored: &str, denom: &str, origin_folder: Option<&str>) -> [usize; 3] {
        let path = |denom| format!("transfer/channel-0/{denom}");
        let mut asset = json!(Asset::native("ibc/AB", "USDC", 6));
        asset["traces"] = json!([{"counterparty": {"base_denom": stored}, "chain": {"path": path(stored)}}]);
        let origin =
            json!({"chain_id": "a-1", "bech32_prefix": "a", "assets": [Asset::native(stored, "USDC", 6)]});
        let mut network: Network = serde_json::from_value(json!({
            "chain_id": "mars-1", "bech32_prefix": "mars", "assets": [asset],
            "fees": {"fee_tokens": [{"denom": "ibc/AB"}]}, "mars": {"chains": [origin]},
        }))
        .unwrap();
        let command = AddCoin {
            symbol: "USDC".into(),
            channel: "channel-0".into(),
            denom: denom.into(),
            decimals: 6,
            origin: "a".into(),
            origin_id: "a-1".into(),
            origin_folder: origin_folder.map(Into::into),
            gas_price: None,
        };
        let is_removed = command.remove_misspelled(&mut network, &path(denom)).is_some();
        assert_eq!(command.check_names(&network, &voucher(&path(denom))).is_ok(), is_removed);
        [network.assets.len(), network.fees.fee_tokens.len(), network.mars.chains[0].assets.len()]
    }

    #[test]
    fn only_a_misspelled_coin_gives_up_its_symbol() {
        assert_eq!(left(&USDC.to_lowercase(), USDC, None), [0; 3]);
        assert_eq!(left(&USDC.replace("235a", "235"), USDC, None), [0; 3]);
        assert_eq!(left("uUSDC", "uusdc", Some("registry")), [0; 3]);
        assert_eq!(left("uusdc", "uUSDC", None), [1; 3]);
        assert_eq!(left("uusdc", USDC, Some("registry")), [1; 3]);
    }
}
