pub mod show;

use std::panic::resume_unwind;
use std::path::PathBuf;
use std::thread;

use clap::Args;
use mars_client::chain::Status;
use mars_client::io::atomic_file;
use mars_client::io::json::json_of;
use mars_client::keyring::Backend;
use mars_client::network::Network;
use mars_client::plan::Reason;
use mars_client::tx::{FeeChoice, Signer};
use mars_client::{AccountId, Error, Mars};
use mars_deploy::deployment::{ApplyOptions, Deployment, Event, Plan, Upload, is_for_tests};
use mars_deploy::test_accounts;
use mars_format::figures::utc;

use self::show::{Comparison, report_event, table};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::{Output, print_tx};
use crate::receipt::tx::fee_text;
use crate::submit::account;
use crate::submit::flags::TxFlags;
use crate::wasm_rules;

/// Compares the file with the chain and applies only what is missing or different, so a second run changes
/// nothing. Changes that only the MarsDAO can make are written to a proposal file. Saves the addresses in the
/// network file.
///
/// With --generate-only, prints the next transaction. Sign and broadcast it, and repeat until none are left.
#[derive(Debug, Args)]
pub struct Deploy {
    /// Deployment file (TOML)
    pub file: PathBuf,
    /// Key of the file's deployer; can be any address with --generate-only or --dry-run
    #[arg(long, value_name = "KEY")]
    pub from: Option<String>,
    /// If the contracts in the file have changed, instantiate new ones; the old ones keep their funds
    #[arg(long)]
    pub new_contracts: bool,
    /// Where to write the proposal [default: deployment-proposal.toml next to the network file]
    #[arg(long, value_name = "FILE")]
    pub proposal: Option<PathBuf>,
    #[command(flatten)]
    pub flags: TxFlags,
}

/// Default file name of the proposal, next to the network file.
const PROPOSAL: &str = "deployment-proposal.toml";

/// Shows the progress of a deployment.
type Report<'a> = dyn Fn(Event) + Sync + 'a;

/// A plan, and what is needed to show and to send it.
struct Planned {
    plan: Plan,
    comparison: Comparison,
    status: Status,
    /// With the coin that pays the fees.
    flags: TxFlags,
}

impl Deploy {
    pub async fn run(self, context: &Context) -> Outcome {
        if self.flags.generate_only {
            return self.generate(context).await;
        }
        let (comparison, network) =
            self.deploy(context, &|event| report_event(context, event), |_| {}).await?;
        if self.flags.dry_run { comparison.planned(&network) } else { comparison.applied(&network) }
    }

    /// Deploys what is missing, unless this is a dry run. Also returns the network as it is afterwards.
    /// `announce` gets the codes before the first one is sent.
    pub async fn deploy(
        &self,
        context: &Context,
        report: &Report<'_>,
        announce: impl FnOnce(&[Upload]),
    ) -> Result<(Comparison, Network), Failure> {
        let Planned { mut plan, mut comparison, status, flags } = self.plan(context).await?;
        let mut network = context.network_file()?.clone();
        if self.flags.dry_run {
            return Ok((comparison, network));
        }
        self.preflight(context, &plan, &comparison)?;
        if plan.is_empty() {
            network = record(context, &plan)?;
        } else {
            let options = flags.options(context)?;
            let signer = self.signer(context, &status.chain_id, &plan, &options.fee)?;
            plan.require_current(context.chain()).await?;
            announce(plan.uploads());
            let apply =
                ApplyOptions { signer: &signer, options: &options, limit: self.flags.timeout, report };
            plan.apply(&apply, &mut network, &|network| network.save(context.network_path())).await?;
        }
        comparison.proposal = self.write_proposal(context, &plan)?;
        Ok((comparison, network))
    }

    /// Prints the next transaction, or nothing if the deployer is done.
    async fn generate(&self, context: &Context) -> Outcome {
        let Planned { plan, mut comparison, flags, .. } = self.plan(context).await?;
        self.preflight(context, &plan, &comparison)?;
        let network =
            if plan.is_instantiated() { record(context, &plan)? } else { context.network_file()?.clone() };
        let Some(next) = plan.next_transaction(context.now().await?)? else {
            comparison.proposal = self.write_proposal(context, &plan)?;
            context.say(format!("{}\nThere is nothing left to sign.", comparison.applied(&network)?.text()));
            return Ok(Output::nothing());
        };
        let deployer = account(context, plan.deployer())?;
        print_tx(&flags.unsigned(context, deployer, &next.messages).await?)?;
        context.say(table(&next.steps));
        let (steps, all) = (next.steps.len(), comparison.steps.len());
        context.say(format!(
            "This is {steps} of {all} remaining steps. Sign and broadcast it, then run this command again."
        ));
        if let Some(time) = next.send_by {
            context.warn(format!("broadcast it before {}, which the file sets with ${{in …}}", utc(time)));
        }
        Ok(Output::nothing())
    }

    /// Compares the file with the chain.
    async fn plan(&self, context: &Context) -> Result<Planned, Failure> {
        let file = Deployment::load(&self.file)?;
        let network = context.network_file()?;
        let deployer = file.deployer.as_str();
        let from = self.from.as_deref().map(|from| context.address(from)).transpose()?;
        let from = from.as_deref().unwrap_or(deployer);
        if deployer.parse::<AccountId>().is_ok() && !deployer.eq_ignore_ascii_case(from) {
            return Err(Failure::usage(format!("--from is {from}, but the file's deployer is {deployer}")));
        }
        let status = context.checked_status().await?;
        let accounts = |name: &str| match context.address(if name == deployer { from } else { name }) {
            Ok(address) => test_accounts::require_unpublished(network, name, &address).map(|()| address),
            Err(Failure::Client(error)) => Err(*error),
            Err(_) => Err(Error::Config(format!("{name:?} is not an account"))),
        };
        let plan = match self.new_contracts {
            true => file.plan_new_contracts(context, &accounts).await?,
            false => file.plan(context, &accounts).await?,
        };
        for address in plan.written_addresses() {
            test_accounts::require_unpublished(network, address, address)?;
        }
        for warning in plan.warnings() {
            context.warn(warning);
        }
        let flags = self.paying_flags(context, &plan).await?;
        let own_fee = match self.flags.fee_granter {
            Some(_) => FeeChoice::Coins(vec![]),
            None => flags.options(context)?.fee,
        };
        let missing_funds = plan.missing_funds(context.chain(), &network.assets, &own_fee).await?;
        if missing_funds.is_empty() && self.simulates_uploads(network) {
            let deployer = account(context, plan.deployer())?;
            plan.simulate_uploads(&Signer::for_address(context.chain().clone(), &status.chain_id, deployer))
                .await?;
        }
        let (steps, left, warnings) = (plan.steps(), plan.left(), plan.warnings().to_vec());
        let comparison = Comparison { steps, left, missing_funds, warnings, proposal: None };
        Ok(Planned { plan, comparison, status, flags })
    }

    /// Whether the chain itself checks all codes in advance. Its limits may differ from those of our engines.
    fn simulates_uploads(&self, network: &Network) -> bool {
        self.flags.simulates() && !is_for_tests(network)
    }

    /// Runs the chain's checks before the first transaction, so that the deployment does not fail halfway.
    fn preflight(&self, context: &Context, plan: &Plan, comparison: &Comparison) -> Result<(), Failure> {
        if !comparison.missing_funds.is_empty() {
            return Err(context.declined(Reason::DeployerFunds(comparison.missing_funds.clone())));
        }
        if self.simulates_uploads(context.network_file()?) {
            return Ok(());
        }
        thread::scope(|scope| {
            let checks: Vec<_> = plan
                .uploads()
                .iter()
                .map(|upload| (upload, scope.spawn(move || wasm_rules::check(&upload.wasm))))
                .collect();
            for (upload, check) in checks {
                let outcome = check.join().unwrap_or_else(|panic| resume_unwind(panic));
                outcome.map_err(|error| Failure::Wasm { file: upload.file.clone(), error })?;
            }
            Ok(())
        })
    }

    /// Chooses the first fee coin that the deployer can spend, unless the user has chosen how to pay.
    async fn paying_flags(&self, mars: &Mars, plan: &Plan) -> Result<TxFlags, Failure> {
        let flags = self.flags.clone();
        if flags.fees.is_some() || flags.gas_prices.is_some() {
            return Ok(flags);
        }
        for token in &mars.network().fees.fee_tokens {
            if let Ok(price) = token.gas_price()
                && (flags.fee_granter.is_some()
                    || !plan.spendable(mars.chain(), &token.denom).await?.is_zero())
            {
                return Ok(TxFlags { gas_prices: Some(mars.chain().gas_price(price).await?), ..flags });
            }
        }
        Ok(flags)
    }

    /// Shows the plan, asks for confirmation if the key is a real one, and opens the key.
    fn signer(
        &self,
        context: &Context,
        chain_id: &str,
        plan: &Plan,
        fee: &FeeChoice,
    ) -> Result<Signer, Failure> {
        let key = context.key(plan.deployer())?;
        let steps = table(&plan.steps());
        if !self.flags.yes && context.keyring()?.backend() == Backend::File {
            context.printer.before_asking(steps);
            context.printer.before_asking(match fee {
                FeeChoice::AtPrice(price) => format!("gas price: {}{}", price.amount, price.denom),
                FeeChoice::Coins(fee) => format!("fee of each transaction: {}", fee_text(context, fee)),
            });
            context.confirm("Sign and send?", false)?;
        } else {
            context.say(steps);
        }
        Ok(context.signer(chain_id, &key)?.with_fee_granter(self.flags.fee_granter(context)?))
    }

    /// Writes a proposal for the changes that only the MarsDAO can make. Returns its path, or none if there
    /// are no such changes.
    fn write_proposal(&self, context: &Context, plan: &Plan) -> Result<Option<PathBuf>, Failure> {
        let Some(proposal) = plan.proposal()? else {
            return Ok(None);
        };
        let default = || context.network_path().with_file_name(PROPOSAL);
        let path = self.proposal.clone().unwrap_or_else(default);
        atomic_file::replace(&path, proposal.to_toml()?.as_bytes(), atomic_file::PUBLIC)
            .map_err(|error| Failure::config(format!("proposal {}: {error}", path.display())))?;
        Ok(Some(path))
    }
}

/// Brings the network file up to date with contracts that exist already.
fn record(context: &Context, plan: &Plan) -> Result<Network, Failure> {
    let mut network = context.network_file()?.clone();
    plan.record(&mut network)?;
    if json_of(&network)? != json_of(context.network_file()?)? {
        network.save(context.network_path())?;
    }
    Ok(network)
}
