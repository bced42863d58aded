//! Airdrops: lists, campaigns and claims.

use cosmwasm_std::{Addr, HexBinary, Uint128};
use cw_multi_test::AppResponse;
use mars_merkle::{Leaf, Tree};
use mars_types::airdrop::{
    CampaignResponse, CampaignsResponse, ClaimReceipt, Cw20HookMsg, ExecuteMsg, InstantiateMsg, QueryMsg,
};
use mars_types::vesting::Schedule;
use mars_types::{GuardianUnchecked, Refusal, Simulation};
use serde::de::DeserializeOwned;

use crate::actions::{agree, attribute, event, message};
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

/// A list of accounts, as it is published.
pub struct DropList {
    pub label: String,
    pub entries: Vec<(Addr, u128)>,
    tree: Tree,
}

impl DropList {
    pub fn new(mars: &Mars, label: &str, entries: &[(Addr, u128)]) -> Self {
        let leaf = |(index, (account, amount)): (u32, &(Addr, u128))| {
            let (contract, account) = (mars.airdrop.as_str(), account.as_str());
            Leaf { contract, label, index, account, amount: *amount }.hash().unwrap()
        };
        let tree = Tree::new((0..).zip(entries).map(leaf).collect()).unwrap();
        Self { label: label.into(), entries: entries.to_vec(), tree }
    }

    pub fn root(&self) -> HexBinary {
        self.tree.root().into()
    }

    pub fn leaves(&self) -> u32 {
        self.entries.len().try_into().unwrap()
    }

    pub fn sum(&self) -> u128 {
        self.entries.iter().map(|(_, amount)| amount).sum()
    }

    pub fn proof(&self, index: usize) -> Vec<HexBinary> {
        self.tree.proof(index).unwrap().into_iter().map(HexBinary::from).collect()
    }

    /// The claim for the entry at this index.
    pub fn claim(&self, index: usize) -> ExecuteMsg {
        ExecuteMsg::Claim {
            label: self.label.clone(),
            index: index.try_into().unwrap(),
            amount: self.entries[index].1.into(),
            proof: self.proof(index),
        }
    }

    /// The same claim in the form that anyone can send.
    pub fn claim_for(&self, index: usize) -> ExecuteMsg {
        let account = self.entries[index].0.to_string();
        let ExecuteMsg::Claim { label, index, amount, proof } = self.claim(index) else { unreachable!() };
        ExecuteMsg::ClaimFor { account, label, index, amount, proof }
    }
}

impl Mars {
    pub(crate) fn deploy_airdrop(&mut self, guardian: Option<GuardianUnchecked>) -> Addr {
        let (xms, vesting) = (self.xms.to_string(), self.vesting.to_string());
        let msg = InstantiateMsg { owner: Owner.addr().into_string(), guardian, xms, vesting };
        self.install(Contract::Airdrop, &msg)
    }

    pub fn ask_airdrop<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.airdrop, msg).unwrap()
    }

    pub fn tell_airdrop(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.airdrop, msg, vec![])])
    }

    /// Opens and funds a campaign that starts now, as the owner.
    pub fn open_drop(
        &mut self,
        drop: &DropList,
        uxms: u128,
        schedule: Option<Schedule>,
    ) -> Result<AppResponse, Refusal> {
        let open = Cw20HookMsg::Open {
            label: drop.label.clone(),
            root: drop.root(),
            leaves: drop.leaves(),
            start: None,
            end: None,
            schedule,
        };
        let airdrop = self.airdrop.clone();
        self.send_xms(Owner, &airdrop, uxms, &open)
    }

    /// Simulates and executes a list entry's claim as its recipient.
    pub fn claim_drop(&mut self, drop: &DropList, index: usize) -> Result<ClaimReceipt, Refusal> {
        let account = drop.entries[index].0.clone();
        self.claim_drop_as(account, &drop.claim(index))
    }

    /// Sends an arbitrary claim from any account.
    pub fn claim_drop_as(&mut self, who: impl Who, claim: &ExecuteMsg) -> Result<ClaimReceipt, Refusal> {
        let who = who.address();
        let ExecuteMsg::Claim { label, index, amount, proof } = claim.clone() else { panic!("{claim:?}") };
        let account = who.to_string();
        let simulated: Simulation<ClaimReceipt> =
            self.ask_airdrop(&QueryMsg::SimulateClaim { label, account, index, amount, proof });
        let owned = |mars: &Self| {
            let vesting = mars.vesting_account(&who);
            (mars.xms_of(&who), (vesting.claimable + vesting.locked).u128())
        };
        let before = owned(self);
        let executed = self.tell_airdrop(&who, claim);
        agree(simulated, executed, |receipt, response| {
            let paid = event(response, "mars_airdrop");
            assert_eq!(attribute(paid, "account"), who.as_str());
            assert_eq!(attribute(paid, "amount"), receipt.amount.to_string());
            let (now, later) =
                if receipt.vests { (0, receipt.amount) } else { (receipt.amount.u128(), Uint128::zero()) };
            assert_eq!(owned(self), (before.0 + now, before.1 + later.u128()));
        })
    }

    pub fn campaign(&self, label: &str) -> CampaignResponse {
        let all = self.campaigns();
        all.into_iter().find(|campaign| campaign.label == label).expect("a campaign")
    }

    pub fn campaigns(&self) -> Vec<CampaignResponse> {
        let page = QueryMsg::Campaigns { start_after: None, limit: Some(100) };
        self.ask_airdrop::<CampaignsResponse>(&page).campaigns
    }

    #[track_caller]
    pub fn assert_airdrop(&self) {
        if self.has(Contract::Airdrop) {
            assert_hold("airdrop", &self.ask_airdrop(&QueryMsg::Invariants {}));
            self.non_circulating(&self.airdrop);
        }
    }
}
