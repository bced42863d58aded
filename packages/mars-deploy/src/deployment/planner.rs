//! Compares a deployment file with a chain.

use std::collections::BTreeMap;
use std::path::Path;

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::interchain::hyperlane;
use mars_client::network::amount::Amount;
use mars_client::network::{self, Asset, Network};
use mars_client::proposal::backing_settings::Backing;
use mars_client::protocol::older::MIGRATED_TOGETHER;
use mars_client::protocol::{guardian, older};
use mars_client::{Error, Mars, Result};
use mars_types::Contract;
use serde_json::Value;

use super::changes::{Changes, Owners};
use super::coins::{self, TokenCoin};
use super::existing::{self, Existing};
use super::file::{ContractSpec, Deployment};
use super::plan::{Call, NewInstance, Plan, PlannedContract, SetupStep, Upload};
use super::resolved::{Codes, ResolvedContract};
use super::setup::SetupPlanner;
use super::{
    Accounts, CompiledCode, check, placeholder, requirements, safety, substitute, substitute_all,
    usable_codes,
};

const ATTEMPTS: usize = 3;

/// Plans again if a transaction of the deployer appears meanwhile: one that an interrupted run had sent, or that a
/// lagging node had not seen. Otherwise its steps would be paid for twice.
pub(super) async fn plan(
    file: &Deployment,
    mars: &Mars,
    accounts: &Accounts<'_>,
    new_contracts: bool,
) -> Result<Plan> {
    let deployer = accounts(&file.deployer)?;
    for _ in 0..ATTEMPTS {
        let before = sequence(mars.chain(), &deployer).await?;
        let plan = Planner::new(file.clone(), mars, accounts, new_contracts).await?.plan(before).await;
        if sequence(mars.chain(), &deployer).await? == before {
            return plan;
        }
    }
    Err(Error::Config(format!(
        "the deployer {deployer} keeps sending transactions; is another deployment running?"
    )))
}

impl Plan {
    /// Fails if the deployer has sent a transaction since the plan was made, which may have done some of its steps.
    pub async fn require_current(&self, chain: &Chain) -> Result<()> {
        if sequence(chain, &self.deployer).await? == self.sequence {
            return Ok(());
        }
        Err(Error::Config(
            "the deployer has sent another transaction since the plan was made; deploy again".into(),
        ))
    }
}

/// None for an account that does not exist, or whose type is unknown. The plan reports both cases more
/// clearly.
async fn sequence(chain: &Chain, address: &str) -> Result<Option<u64>> {
    match chain.account(address).await {
        Ok(account) => Ok(Some(account.sequence)),
        Err(Error::NotFound(_) | Error::Rejected(_) | Error::Protocol { .. }) => Ok(None),
        Err(error) => Err(error),
    }
}

/// A contract of the file.
struct Entry {
    planned: PlannedContract,
    code: CompiledCode,
    existing: Option<Existing>,
}

/// A file whose contracts have been looked up on a chain.
struct Planner<'a> {
    mars: &'a Mars,
    accounts: &'a Accounts<'a>,
    file: Deployment,
    deployer: String,
    /// In the order of the file.
    entries: Vec<Entry>,
    /// Checksums of all stored codes, by id.
    checksums: BTreeMap<u64, String>,
    /// Ids of the stored codes that the deployer can instantiate, by checksum.
    codes: BTreeMap<String, u64>,
    former: BTreeMap<String, network::Contract>,
    /// Contracts in the file that are not deployed on this chain.
    omitted: Vec<String>,
    warnings: Vec<String>,
}

impl<'a> Planner<'a> {
    /// With `new_contracts`, only those at the addresses that follow from this very file count as existing.
    async fn new(
        file: Deployment,
        mars: &'a Mars,
        accounts: &'a Accounts<'a>,
        new_contracts: bool,
    ) -> Result<Self> {
        let deployment = &file;
        let deployer = accounts(&deployment.deployer)?;
        let stored = mars.chain().codes().await?;
        let checksums: BTreeMap<u64, String> =
            stored.iter().map(|code| (code.code_id, hex::encode(&code.data_hash))).collect();
        let compiled = deployment.load_codes()?;
        let planned = deployment
            .plan_contracts(&compiled, &deployer, &|name| external(name, mars.network(), accounts))?;
        let predicted: Vec<&str> = planned.iter().map(|contract| contract.address.as_str()).collect();
        let (existing, former) = match new_contracts {
            true => (existing::at_each(mars.chain(), &predicted).await?, replaced(mars, &planned).await?),
            false => {
                (existing::find(mars, &deployment.contracts, &predicted, &deployer).await?, BTreeMap::new())
            }
        };
        let mut entries = vec![];
        for ((mut planned, code), existing) in planned.into_iter().zip(compiled).zip(existing) {
            if let Some(Existing { address, info }) = &existing {
                planned.address.clone_from(address);
                planned.code_id = Some(info.code_id);
                planned.checksum = checksums.get(&info.code_id).cloned().unwrap_or_default();
            }
            entries.push(Entry { planned, code, existing });
        }
        let (codes, omitted, warnings) = (usable_codes(stored, &deployer), vec![], vec![]);
        Ok(Self { mars, accounts, file, deployer, entries, checksums, codes, former, omitted, warnings })
    }

    async fn plan(mut self, sequence: Option<u64>) -> Result<Plan> {
        let tokens = self.tokens();
        let coins = self.coins(&tokens).await?;
        let reviewed = self.review().await?;
        self.warnings.extend(reviewed);

        let deployment = &self.file;
        let (mut uploads, mut named_codes) = (vec![], BTreeMap::new());
        for spec in &deployment.codes {
            let code = deployment.load_code(&spec.name, &spec.wasm)?;
            if !self.codes.contains_key(&code.checksum) {
                requirements::check_open_instantiation(self.mars.chain(), &spec.name).await?;
            }
            self.store(&mut uploads, &spec.wasm, &code);
            named_codes.insert(spec.name.clone(), code.checksum);
        }
        let resolve = |name: &str| self.resolve(name);
        // A file that only adds contracts, such as the bridge's, does not list the DAO.
        let listed_dao = || Some(self.mars.network().contract(deployment.dao()).ok()?.address.as_str());
        let dao = self.address(deployment.dao()).or_else(listed_dao);
        let mut owners = Owners::new(&self.deployer, dao);
        let (mut changes, mut instances) = (Changes::default(), vec![]);
        for (spec, Entry { planned, code, existing }) in self.contracts() {
            let admin = spec.admin.as_deref().map(|admin| substitute(admin, &resolve)).transpose()?;
            let mut init = spec.init.clone();
            if spec.kind() == Some(Contract::Sale) {
                older::add_treasury_to_sale(&mut init, "${treasury}".into());
            }
            let msg = substitute_all(&init, &resolve)?;
            if let Some(existing) = existing {
                owners.query(self.mars.chain(), &spec.name, &existing.address).await?;
                let file =
                    ResolvedContract { spec, checksum: &code.checksum, admin: admin.as_deref(), msg: &msg };
                let codes = Codes { named: &named_codes, checksums: &self.checksums };
                if file.compare(self.mars.chain(), existing, &codes, &owners, &mut changes).await? {
                    self.store(&mut uploads, &spec.wasm, code);
                }
            } else {
                check::instantiation(spec, &msg)?;
                if spec.kind() == Some(Contract::Hyperlane) {
                    self.check_locked_coin(&msg)?;
                }
                let written = check::written_addresses(spec, &self.mars.network().bech32_prefix)?;
                self.store(&mut uploads, &spec.wasm, code);
                let (name, label) = (spec.name.clone(), spec.label.clone());
                let (checksum, salt) = (code.checksum.clone(), planned.salt.clone());
                instances.push(NewInstance { name, checksum, salt, label, admin, msg, written });
            }
        }

        let mut known = self.mars.network().clone();
        tokens.iter().cloned().for_each(|token| known.put_asset(token));
        let contracts: Vec<PlannedContract> =
            self.entries.iter().map(|entry| entry.planned.clone()).collect();
        let planner = SetupPlanner {
            chain: self.mars.chain(),
            deployer: &self.deployer,
            is_for_tests: safety::is_for_tests(self.mars.network()),
            assets: &known.assets,
            addresses: contracts.iter().map(|contract| (&*contract.name, &*contract.address)).collect(),
            new: instances.iter().map(|instance| instance.name.as_str()).collect(),
            owners,
            changes,
            spending: Vec::new(),
        };
        let (Changes { setup, mut proposed, kept }, spending) =
            planner.plan(&self.file, &coins, &resolve).await?;
        let next_proposal = match dao.filter(|_| !proposed.is_empty()) {
            Some(dao) => self.arrange_proposals(dao, &mut proposed).await?,
            None => proposed.len(),
        };
        let risks = safety::unsafe_backing(deployment, self.backing().await?, &known.assets)?;
        self.warnings.extend(risks);
        let Self { deployer, codes, former, omitted, warnings, .. } = self;
        Ok(Plan {
            sequence,
            deployer,
            uploads,
            instances,
            setup,
            proposed,
            next_proposal,
            kept,
            spending,
            former,
            omitted,
            contracts,
            tokens,
            coins,
            codes,
            named_codes,
            warnings,
        })
    }

    fn contracts(&self) -> impl Iterator<Item = (&ContractSpec, &Entry)> {
        self.file.contracts.iter().zip(&self.entries)
    }

    fn address(&self, name: &str) -> Option<&str> {
        self.entries
            .iter()
            .find(|entry| entry.planned.name == name)
            .map(|entry| entry.planned.address.as_str())
    }

    /// Resolves `${NAME}`.
    fn resolve(&self, name: &str) -> Result<String> {
        match self.address(name) {
            Some(address) => Ok(address.into()),
            None if placeholder::is_late(name) => Ok(format!("${{{name}}}")),
            None => external(name, self.mars.network(), self.accounts),
        }
    }

    /// The file's tokens, as the network file will list them.
    fn tokens(&self) -> Vec<Asset> {
        let tokens = self.contracts().filter_map(|(spec, entry)| {
            let token = spec.token.as_ref()?;
            let asset = Asset::cw20(&entry.planned.address, &token.symbol, token.decimals);
            Some(Asset { name: token.name.clone(), ..asset })
        });
        tokens.collect()
    }

    /// The coins that the file names. If the chain cannot support them, drops the parts of the file that need
    /// them.
    async fn coins(&mut self, tokens: &[Asset]) -> Result<Vec<TokenCoin>> {
        let reserve = self.file.fee_reserve.as_deref().map(|text| Amount::parse(text, tokens)).transpose()?;
        let (mut found, mut obstacles) = (vec![], vec![]);
        for (spec, entry) in self.contracts() {
            let Some(denom) = spec.coin() else {
                continue;
            };
            let address = entry.planned.address.as_str();
            let reserve = reserve.as_ref().filter(|reserve| reserve.asset.cw20_address() == Some(address));
            let keep = reserve.map_or(Uint128::zero(), |reserve| reserve.value);
            let existing = entry.existing.is_some().then_some(address);
            match coins::find(self.mars.chain(), &self.deployer, spec, existing, denom, keep).await? {
                Ok(coin) => found.push(coin),
                Err(obstacle) => obstacles.push(obstacle),
            }
        }
        if obstacles.is_empty() {
            return Ok(found);
        }
        let reasons = obstacles.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
        if self.file.bond.is_some() {
            return Err(Error::Config(format!("[bond] needs the coins of the Mars chain, but {reasons}")));
        }
        if !coins::are_dispensable(&found, &obstacles, safety::is_for_tests(self.mars.network())) {
            return Err(Error::Config(format!(
                "the coins of the deployment file cannot be opened: {reasons}"
            )));
        }
        self.warnings.push(format!("USDM and XMS stay cw20 tokens, without coins or a gateway: {reasons}"));
        self.omit_coins();
        Ok(vec![])
    }

    fn omit_coins(&mut self) {
        let deployment = &mut self.file;
        let tokens = deployment.contracts.iter_mut().filter(|spec| spec.coin().is_some());
        for init in tokens.filter_map(|spec| spec.init.as_object_mut()) {
            init.remove(coins::FIELD);
        }
        let gateway = Contract::Gateway.info().key;
        if self.entries.iter().any(|entry| entry.planned.name == gateway && entry.existing.is_none()) {
            self.entries.retain(|entry| entry.planned.name != gateway);
            deployment.remove(gateway);
            deployment.remove(Contract::Outbox.info().key);
            self.omitted.push(gateway.into());
        }
    }

    /// Rejects new contracts that do not suit the network, or cannot work on its chain. Returns warnings.
    async fn review(&self) -> Result<Vec<String>> {
        let new: Vec<&ContractSpec> =
            self.contracts().filter(|(_, entry)| entry.existing.is_none()).map(|(spec, _)| spec).collect();
        let mut warnings = requirements::check(self.mars.chain(), &self.deployer, &new).await?;
        warnings.extend(safety::review(&self.file, &new, self.mars.network())?);
        self.require_reserve_limits().await?;
        Ok(warnings)
    }

    /// Outside test networks, the treasury must get limits from the file, or have them already.
    async fn require_reserve_limits(&self) -> Result<()> {
        let Some(treasury) = self.entries.iter().find(|entry| entry.planned.name == "treasury") else {
            return Ok(());
        };
        if self.file.reserve_limits.is_some() || safety::is_for_tests(self.mars.network()) {
            return Ok(());
        }
        if let Some(Existing { address, .. }) = &treasury.existing
            && older::reserve_limits(self.mars.chain(), address).await?.is_some_and(|it| it.limits.is_some())
        {
            return Ok(());
        }
        Err(Error::Config(
            "without reserve_limits, a false price can drain the XMS reserve; add them to the deployment file, as \
             in deploy/mainnet.toml"
                .into(),
        ))
    }

    /// Sorts the DAO's changes by urgency, and returns how many of them make up the next proposal.
    async fn arrange_proposals(&self, dao: &str, proposed: &mut [SetupStep]) -> Result<usize> {
        let mut beyond_veto = vec![];
        for SetupStep { step, .. } in proposed.iter().filter(|setup| sets_guardian(setup)) {
            if let Some(address) = self.address(&step.subject)
                && guardian::is_replaced_beyond_veto(self.mars.chain(), dao, address).await?
            {
                beyond_veto.push(step.subject.clone());
            }
        }
        Ok(sort_by_urgency(proposed, &beyond_veto).min(older::max_messages(self.mars.chain(), dao).await?))
    }

    /// The coin of a Hyperlane contract is permanent, and clients refuse any but USDM's.
    fn check_locked_coin(&self, init: &Value) -> Result<()> {
        let own = self.contracts().find(|(spec, _)| spec.name == Contract::Usdm.info().key);
        let usdm = match own.and_then(|(spec, _)| spec.coin()) {
            Some(denom) => denom.to_string(),
            None => hyperlane::usdm_denom(self.mars.network())?,
        };
        match init.get("denom").filter(|denom| **denom != usdm) {
            Some(denom) => {
                Err(Error::Config(format!("the denom of hyperlane is {denom}, but USDM's coin is {usdm:?}")))
            }
            None => Ok(()),
        }
    }

    /// What backs USDM before this deployment.
    async fn backing(&self) -> Result<Backing> {
        let existing =
            |name: &str| self.entries.iter().find(|entry| entry.planned.name == name)?.existing.as_ref();
        match existing("treasury").zip(existing("oracle")) {
            Some((treasury, oracle)) => {
                Backing::query(self.mars.chain(), &treasury.address, &oracle.address).await
            }
            None => Ok(Backing::default()),
        }
    }

    /// Adds a code to the uploads, unless it is among them or on the chain.
    fn store(&self, uploads: &mut Vec<Upload>, file: &Path, code: &CompiledCode) {
        let CompiledCode { checksum, wasm } = code;
        if !self.codes.contains_key(checksum) && uploads.iter().all(|upload| upload.checksum != *checksum) {
            uploads.push(Upload { file: file.into(), checksum: checksum.clone(), wasm: wasm.clone() });
        }
    }
}

/// The kinds of changes, the most urgent first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    /// Gets a proposal to itself, because the old guardian could veto any other message.
    GuardianBeyondVeto,
    /// In a contract that the DAO has not registered.
    Guardian,
    /// The contracts that migrate together never part, and the reserve's limits follow them, so that no proposal
    /// widens a redemption budget before the limits apply.
    Joint,
    Other,
}

fn sets_guardian(setup: &SetupStep) -> bool {
    matches!(&setup.call, Call::Execute(msg) if msg.get("set_guardian").is_some())
}

/// Orders the changes, and returns how many of the first may share a proposal. `beyond_veto` names the contracts whose
/// guardian cannot veto its replacement.
fn sort_by_urgency(proposed: &mut [SetupStep], beyond_veto: &[String]) -> usize {
    let urgency = |setup: &SetupStep| match &setup.call {
        _ if sets_guardian(setup) && beyond_veto.contains(&setup.step.subject) => Urgency::GuardianBeyondVeto,
        _ if sets_guardian(setup) => Urgency::Guardian,
        Call::Migrate(_) if MIGRATED_TOGETHER.contains(&setup.step.subject.as_str()) => Urgency::Joint,
        Call::Execute(msg) if msg.get("set_reserve_limits").is_some() => Urgency::Joint,
        _ => Urgency::Other,
    };
    proposed.sort_by_key(|setup| {
        let rank = guardian::contracts().position(|name| name == setup.step.subject);
        (urgency(setup), rank.filter(|_| sets_guardian(setup)).unwrap_or(usize::MAX))
    });
    match proposed.first().map(urgency) {
        Some(first) if first < Urgency::Joint => proposed.iter().filter(|it| urgency(it) == first).count(),
        _ => proposed.len(),
    }
}

/// What `${NAME}` stands for if it does not depend on the deployment: a denom or an account.
fn external(name: &str, network: &Network, accounts: &Accounts<'_>) -> Result<String> {
    placeholder::denom(name, &network.assets).unwrap_or_else(|| accounts(name))
}

/// The contracts of the network file whose names the planned ones take.
async fn replaced(mars: &Mars, planned: &[PlannedContract]) -> Result<BTreeMap<String, network::Contract>> {
    let mut former = BTreeMap::new();
    for PlannedContract { name, address, .. } in planned {
        if let Some(listed) = mars.network().mars.contracts.get(name)
            && listed.address != *address
            && existing::at(mars.chain(), &listed.address).await?.is_some()
        {
            former.insert(name.clone(), listed.clone());
        }
    }
    Ok(former)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::deployment::plan::Step;

    /// The subjects of the next proposal, if the DAO has registered all contracts but Hyperlane's.
    fn next(changes: &[(&str, &str)]) -> Vec<String> {
        let change = |&(subject, name): &(&str, &str)| SetupStep {
            step: Step { action: "propose", subject: subject.into(), detail: String::new() },
            call: match name {
                "migrate" => Call::Migrate(String::new()),
                _ => Call::Execute(json!({name: {}})),
            },
        };
        let mut proposed: Vec<_> = changes.iter().map(change).collect();
        let count = sort_by_urgency(&mut proposed, &["sale".into(), "governance".into()]);
        proposed.into_iter().take(count).map(|setup| setup.step.subject).collect()
    }

    #[test]
    fn a_new_guardian_shares_its_proposal_with_nothing_that_allows_a_veto() {
        let changes = [
            ("staking", "update_params"),
            ("oracle", "migrate"),
            ("hyperlane", "set_guardian"),
            ("sale", "set_guardian"),
            ("governance", "set_guardian"),
        ];
        assert_eq!(next(&changes), ["governance", "sale"]);
        assert_eq!(next(&changes[..3]), ["hyperlane"]);
        assert_eq!(next(&changes[..2]), ["oracle", "staking"]);
    }
}
