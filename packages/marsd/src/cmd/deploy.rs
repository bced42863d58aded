use std::panic::resume_unwind;
use std::path::PathBuf;
use std::thread;

use mars_client::chain::Chain;
use mars_client::deploy::{ApplyOptions, DeploymentFile, Event, Plan};
use mars_client::keyring::Backend;
use mars_client::network::Network;
use mars_client::tx::Signer;
use mars_client::{Error, atomic_file};

use crate::args::deploy::Deploy;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::json_of;
use crate::render::deploy::{Comparison, report_event, table};
use crate::{test_accounts, wasm_check};

/// Default file name of the proposal, next to the network file.
const PROPOSAL: &str = "deployment-proposal.toml";

/// Shows the progress of a deployment.
type Report<'a> = dyn Fn(Event) + Sync + 'a;

impl Deploy {
    pub async fn run(self, context: &Context) -> Outcome {
        let (comparison, network) = self.deploy(context, &|event| report_event(context, event)).await?;
        if self.flags.dry_run { comparison.planned(&network) } else { comparison.applied(&network) }
    }

    /// Deploys what is missing, unless this is a dry run. Also returns the network as it is afterwards.
    pub async fn deploy(
        &self,
        context: &Context,
        report: &Report<'_>,
    ) -> Result<(Comparison, Network), Failure> {
        let deployment = DeploymentFile::load(&self.file)?;
        let chain = context.chain()?;
        let mut network = context.network()?.clone();
        let chain_id = context.checked_status(&chain).await?.chain_id;
        let accounts = |name: &str| match context.address(name) {
            Ok(address) => test_accounts::require_unpublished(&network, name, &address).map(|()| address),
            Err(Failure::Client(error)) => Err(*error),
            Err(_) => Err(Error::Config(format!("{name:?} is not an account"))),
        };
        let mut plan = match self.new_contracts {
            true => deployment.plan_new_contracts(&chain, &network, &accounts).await?,
            false => deployment.plan(&chain, &network, &accounts).await?,
        };
        let missing_funds =
            plan.missing_funds(&chain, &network.assets, &self.flags.options(context)?.fee).await?;
        let mut comparison =
            Comparison { steps: plan.steps(), left: plan.left(), missing_funds, proposal: None };
        if self.flags.dry_run {
            return Ok((comparison, network));
        }
        preflight(&plan, &comparison)?;
        if plan.is_empty() {
            // The deployment can be complete although the local network file is not up to date.
            plan.record(&mut network)?;
            if json_of(&network)? != json_of(context.network()?)? {
                network.save(context.network_path())?;
            }
        } else {
            let signer = self.signer(context, chain, &chain_id, &plan)?;
            let options = self.flags.options(context)?;
            let apply =
                ApplyOptions { signer: &signer, options: &options, limit: self.flags.timeout, report };
            plan.apply_mut(&apply, &mut network, &|network| network.save(context.network_path())).await?;
        }
        comparison.proposal = self.write_proposal(context, &plan)?;
        Ok((comparison, network))
    }

    /// Shows the plan, asks for confirmation if the key is a real one, and opens the key.
    fn signer(
        &self,
        context: &Context,
        chain: Chain,
        chain_id: &str,
        plan: &Plan,
    ) -> Result<Signer, Failure> {
        let key = context.key(plan.deployer())?;
        let steps = table(&plan.steps());
        if !self.flags.yes && context.keyring()?.backend() == Backend::File {
            context.say_before_asking(steps);
            context.confirm("Sign and send?", false)?;
        } else {
            context.say(steps);
        }
        context.signer(chain, chain_id, &key)
    }

    /// Writes a proposal for the changes that only the MarsDAO can make. Returns its path, or none if there
    /// are no such changes.
    fn write_proposal(&self, context: &Context, plan: &Plan) -> Result<Option<PathBuf>, Failure> {
        let Some(proposal) = plan.proposal()? else {
            return Ok(None);
        };
        let default = || context.network_path().with_file_name(PROPOSAL);
        let path = self.proposal.clone().unwrap_or_else(default);
        atomic_file::replace(&path, proposal.to_toml()?.as_bytes(), 0o644)
            .map_err(|error| Failure::config(format!("proposal {}: {error}", path.display())))?;
        Ok(Some(path))
    }
}

/// Runs the chain's checks before the first transaction, so that the deployment does not fail halfway.
fn preflight(plan: &Plan, comparison: &Comparison) -> Result<(), Failure> {
    if !comparison.missing_funds.is_empty() {
        return Err(Failure::Guarded {
            message: format!("the deployer has insufficient funds: {}", comparison.missing_funds.join("; ")),
            hint: "nothing was sent; --dry-run shows the whole plan".into(),
        });
    }
    // At the same time, because compiling takes most of the time of a deployment.
    thread::scope(|scope| {
        let checks: Vec<_> = plan
            .uploads()
            .iter()
            .map(|upload| (upload, scope.spawn(|| wasm_check::check(&upload.wasm))))
            .collect();
        for (upload, check) in checks {
            let outcome = check.join().unwrap_or_else(|panic| resume_unwind(panic));
            outcome.map_err(|error| Failure::Wasm { file: upload.file.clone(), error })?;
        }
        Ok(())
    })
}
