use std::path::PathBuf;

use mars_client::network::Network;
use mars_deploy::deployment::{Event, Step};
use serde_json::json;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::table::{Table, list};
use crate::output::{Output, OutputFormat, say, say_json};
use crate::receipt::tx::report_progress;

pub fn report_event(context: &Context, event: Event) {
    match event {
        Event::Tx(progress) => report_progress(context, progress),
        Event::Done { steps, txhash, height } if context.globals.output == OutputFormat::Json => {
            say_json(&json!({"progress": "done", "steps": steps, "txhash": txhash, "height": height}));
        }
        Event::Done { steps, height, .. } => {
            for step in steps {
                let Step { action, subject, detail } = step;
                say(format_args!("done in block {height}: {action} {subject}: {detail}"));
            }
        }
    }
}

/// How a chain differs from a deployment file.
pub struct Comparison {
    /// Changes that the deployer makes.
    pub steps: Vec<Step>,
    /// Differences that the deployer cannot change.
    pub left: Vec<Step>,
    /// Funds that the deployer lacks, one text per asset.
    pub missing_funds: Vec<String>,
    pub warnings: Vec<String>,
    /// File with the proposal for changes that only the MarsDAO can make.
    pub proposal: Option<PathBuf>,
}

impl Comparison {
    /// The result of a dry run.
    pub fn planned(&self, network: &Network) -> Outcome {
        let mut text = match (self.steps.is_empty(), self.left.is_empty()) {
            (true, true) => "nothing to do: the chain matches the file".into(),
            (true, false) => "the deployer has nothing to do".into(),
            (false, _) => table(&self.steps).to_string(),
        };
        text.push_str(&self.differences());
        for missing in &self.missing_funds {
            text.push_str(&format!("\nnot enough funds: {missing}"));
        }
        let shown = self.output(network, false, text);
        match self.missing_funds.len() {
            0 => Ok(shown),
            found => Err(Failure::Problems { found, shown: Box::new(shown) }),
        }
    }

    /// The result after all changes of the deployer.
    pub fn applied(&self, network: &Network) -> Outcome {
        let contracts = list(&["contract", "address", ">code id"], contract_rows(network));
        Ok(self.output(network, true, format!("{contracts}{}", self.remarks())))
    }

    /// What is still different after a deployment, and how to change it. Empty if nothing is.
    pub fn remarks(&self) -> String {
        let mut text = self.differences();
        if let Some(path) = &self.proposal {
            text.push_str(&format!(
                "\nThe MarsDAO can make these changes: marsd tx gov propose {} --from KEY",
                path.display()
            ));
        }
        text
    }

    fn differences(&self) -> String {
        match self.left.is_empty() {
            true => String::new(),
            false => format!("\nStill different from the file:\n{}", table(&self.left)),
        }
    }

    fn output(&self, network: &Network, applied: bool, text: String) -> Output {
        let json = json!({"steps": self.steps, "applied": applied, "left": self.left, "warnings": self.warnings,
            "missing_funds": self.missing_funds, "proposal": self.proposal, "contracts": network.mars.contracts});
        Output::new(json, text)
    }
}

pub fn table(steps: &[Step]) -> Table {
    list(
        &["step", "what", "detail"],
        steps.iter().map(|s| [s.action.into(), s.subject.clone(), s.detail.clone()]),
    )
}

/// Name, address and code id of every contract in the network file.
pub fn contract_rows(network: &Network) -> impl Iterator<Item = [String; 3]> {
    let contracts = network.mars.contracts.iter();
    contracts.map(|(name, contract)| [name.clone(), contract.address.clone(), contract.code_id.to_string()])
}
