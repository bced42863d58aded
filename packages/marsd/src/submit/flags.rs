//! The options of every transaction.

use std::str::FromStr;
use std::time::Duration;

use clap::Args;
use cosmwasm_std::Decimal;
use mars_client::io::moment::duration;
use mars_client::network::GasPrice;
use mars_client::recipient::Gifts;
use mars_client::tx::GAS_ADJUSTMENT;

#[derive(Debug, Clone, Args)]
pub struct TxArgs {
    /// Key to sign with, by name or address; any address with --generate-only or --dry-run
    #[arg(
        long,
        env = "MARSD_FROM",
        hide_env_values = true,
        value_name = "KEY",
        help_heading = "Transaction"
    )]
    pub from: String,
    /// Act for this account, which has given --from an authz grant
    #[arg(long, value_name = "ACCOUNT", help_heading = "Transaction")]
    pub on_behalf_of: Option<String>,
    /// Send without a signature, as the account or contract in --from; only works with marsd start
    #[arg(long, conflicts_with_all = ["no_wait", "generate_only"], help_heading = "Transaction")]
    pub impersonate: bool,
    #[command(flatten)]
    pub flags: TxFlags,
    /// Return once the node has accepted the transaction, before it is in a block
    #[arg(long, conflicts_with_all = ["dry_run", "generate_only"], help_heading = "Transaction")]
    pub no_wait: bool,
    /// See [`TxArgs::accepting`].
    #[arg(skip)]
    pub gifts: Gifts,
    /// See [`mars_client::tx::Signer::up_to_sequence`].
    #[arg(skip)]
    pub max_sequence: Option<u64>,
}

#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Transaction")]
pub struct TxFlags {
    /// Gas limit; auto simulates the transaction first, a number sends it without simulation
    #[arg(long, default_value = "auto", value_name = "auto|N")]
    pub gas: GasFlag,
    /// Factor to multiply simulated gas by
    #[arg(long, default_value_t = GAS_ADJUSTMENT, value_name = "FACTOR")]
    pub gas_adjustment: Decimal,
    /// Fixed gas price, like 0.025umars or 0.000000025MARS [default: the fee market's or the network file's, in a coin that the payer has]
    #[arg(long, value_name = "PRICE", conflicts_with = "fees")]
    pub gas_prices: Option<GasPrice>,
    /// Fixed fee, like 5000umars
    #[arg(long, value_name = "AMOUNT")]
    pub fees: Option<String>,
    /// Pay the fee from an allowance of this account
    #[arg(long, value_name = "ACCOUNT")]
    pub fee_granter: Option<String>,
    /// Public note to add to the transaction
    #[arg(long, visible_alias = "memo", default_value = "", hide_default_value = true, value_name = "TEXT")]
    pub note: String,
    /// Do not ask for confirmation
    #[arg(short, long)]
    pub yes: bool,
    /// Show messages, expected result, gas and fee without signing or sending
    #[arg(long)]
    pub dry_run: bool,
    /// Print the unsigned transaction as JSON for wasmd tx sign; default deadlines leave a day to sign it
    #[arg(long, conflicts_with = "dry_run")]
    pub generate_only: bool,
    /// How long to wait for the transaction to be included in a block
    #[arg(long, default_value = "60s", value_name = "DURATION", value_parser = duration)]
    pub timeout: Duration,
}

#[derive(Debug, Clone, Copy)]
pub enum GasFlag {
    Auto,
    Exactly(u64),
}

impl FromStr for GasFlag {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "auto" => Ok(Self::Auto),
            number => number.parse().map(Self::Exactly).map_err(|_| "expected auto or a whole number".into()),
        }
    }
}
