use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use mars_format::percent::{Percent, slippage};
use mars_types::governance::Choice;

use super::choice::Chosen;
use crate::contracts::staking::tx::Delegate;
use crate::submit::flags::TxArgs;
use crate::submit::payroll::PayrollArgs;
use crate::submit::terms::LossArgs;

pub const EXAMPLE: &str = r#"Example, on the practice chain of marsd up. Its votes last only 12 seconds, so paste these together:
  marsd tx staking stake 100000000XMS --from voter
  marsd tx gov template params > proposal.toml
  marsd tx gov propose proposal.toml --from voter
  marsd tx gov vote mine yes --wait --from voter
  marsd tx gov queue mine --wait --from voter
  marsd tx gov execute mine --wait --from voter

That stake reaches the quorum alone. Stake first, because only earlier stake counts for a proposal.
Edit the file before you propose it, with values like "100000XMS", "7d" and "0.5%".
'template params treasury' lists all parameters of a contract, and 'marsd query gov proposal 1'
shows what a proposal does and what comes next.

The chain has its own governance, where marschaind submits proposals. To have the DAO's stake vote
on one, pass this file instead:
  marsd query gov chain-proposals
  marsd tx gov template delegator-vote ID > proposal.toml"#;

#[derive(Debug, Subcommand)]
pub enum Gov {
    /// Print a proposal template
    #[command(alias = "draft-proposal")]
    Template {
        kind: Kind,
        /// For params: the contract whose current parameters to fill in, like treasury. For foreign-asset: the coin, like
        /// ibc/HASH. For fees: the coin to pay, like USDC. For stage-2: the asset to add, like BTC. For guardian: its
        /// successor. For hyperlane: this network's permanent domain. For hyperlane-route: the chain whose route changes.
        /// For delegator-vote: the id of the proposal to vote on. For drop-list: allowlist files, like
        /// drop-1.json,drop-2.json. For drop-reward: drop ids, like 3,4. For payroll: a CSV file of addresses and
        /// amounts. For sell-xms: the minimum proceeds of the sale, like 30000USDM
        #[arg(value_name = "CONTRACT|COIN|ADDRESS")]
        about: Option<String>,
        #[command(flatten)]
        funds: Box<FundsArgs>,
    },
    /// Simulate a proposal as the DAO, and submit it
    #[command(alias = "submit-proposal")]
    Propose(Propose),
    /// Vote on a proposal; a vote is final
    Vote(VoteArgs),
    /// Queue a passed proposal, which starts its timelock
    Queue(StepArgs),
    /// Execute a proposal whose timelock has ended
    Execute(StepArgs),
    /// Guardian: veto a proposal before it is executed
    Veto {
        /// Proposal id
        proposal: u64,
        /// Public reason
        #[arg(long, value_name = "TEXT")]
        reason: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Cancel your own proposal, or one whose proposer has fallen below the proposal threshold
    #[command(alias = "cancel-proposal")]
    Cancel(ProposalArgs),
    /// Delegate the voting power of your stake
    Delegate(Delegate),
    /// Have the DAO accept ownership of a contract
    AcceptOwnership {
        /// Contract: an address or a contract name
        contract: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum Kind {
    /// Vote on a text, without executing any messages
    Text,
    /// Change a contract's parameters
    Params,
    /// Update a treasury asset
    Asset,
    /// Accept an IBC coin as backing
    ForeignAsset,
    /// Price XMS from its pool
    Price,
    /// Start recovery
    Recovery,
    /// Cast the treasury's vote in another DAO
    Vote,
    /// Cast the treasury's vote in chain governance
    ChainVote,
    /// Pay from the treasury's redemption reserve, or from USDM's backing
    Spend,
    /// Send coins or tokens that the DAO holds
    Send,
    /// Pay every account in a spreadsheet from the DAO's funds
    Payroll,
    /// Sell the DAO's XMS for a minimum of USDM
    SellXms,
    /// Add the DAO's stablecoins to the treasury's surplus
    Surplus,
    /// Pay the treasury's fee income to stakers, through the collector
    Fees,
    /// Migrate a contract to new code
    Migrate,
    /// Replace the guardian
    Guardian,
    /// Change the DAO's own parameters
    Dao,
    /// Add or remove sources of voting power
    Votes,
    /// Add or remove protocol contracts
    Contracts,
    /// Open a vesting plan
    Vesting,
    /// Open an airdrop campaign
    Airdrop,
    /// Cancel an airdrop campaign
    AirdropCancel,
    /// Top up an underfunded airdrop campaign
    AirdropFund,
    /// Set up liquidity and trading rewards
    Incentives,
    /// Return unspent rewards to the DAO
    IncentivesRecover,
    /// Authorize the genesis contract to launch USDM
    Launch,
    /// Create a drop of membership tokens
    Drop,
    /// Create the seven drops of the Mars collection
    Collection,
    /// Set the allowlists of drops, for example to give tokens to contributors
    DropList,
    /// Fund an XMS reward for the tokens of drops
    DropReward,
    /// Create a delegator, which stakes and votes on the chain or in another DAO
    Delegator,
    /// Stake treasury surplus through a delegator
    DelegatorStake,
    /// Unstake a delegator's funds
    DelegatorUnstake,
    /// Decide how the DAO's stake or another delegator votes
    DelegatorVote,
    /// Submit a proposal to another DAO through a delegator
    DelegatorPropose,
    /// Add XMS to the DAO's stake, or move it to other validators
    Bond,
    /// Submit a chain governance proposal through the delegator of the DAO's stake
    BondPropose,
    /// Return coins that reached the gateway without an order
    GatewaySweep,
    /// Let a second asset back USDM
    #[value(name = "stage-2")]
    Stage2,
    /// Limit the XMS that redemptions and exits take from the reserve
    ReserveLimits,
    /// Create the contract that sends USDM to chains outside Cosmos
    Hyperlane,
    /// Open or change a route to such a chain
    HyperlaneRoute,
}

/// The options of the templates that pay and sell.
#[derive(Debug, Default, PartialEq, Args)]
#[command(next_help_heading = "For payroll and sell-xms")]
pub struct FundsArgs {
    #[command(flatten)]
    pub payroll: PayrollArgs,
    /// First sell enough XMS to cover the payroll's USDM
    #[arg(long)]
    pub sell_xms: bool,
    #[command(flatten)]
    pub sale: SaleArgs,
}

#[derive(Debug, Default, PartialEq, Args)]
pub struct SaleArgs {
    /// How far the price of XMS may fall until the proposal is executed, in percent [default: 5]
    #[arg(long, value_name = "PERCENT", value_parser = slippage)]
    pub slippage: Option<Percent>,
    #[command(flatten)]
    pub loss: LossArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum VoteChoice {
    #[value(alias = "yes")]
    For,
    #[value(alias = "no")]
    Against,
    Abstain,
}

impl From<VoteChoice> for Choice {
    fn from(choice: VoteChoice) -> Self {
        match choice {
            VoteChoice::For => Self::For,
            VoteChoice::Against => Self::Against,
            VoteChoice::Abstain => Self::Abstain,
        }
    }
}

#[derive(Debug, Args)]
pub struct VoteArgs {
    /// Proposal id, or mine for your latest proposal
    pub proposal: Chosen,
    /// Your vote; yes and no are also accepted
    #[arg(ignore_case = true)]
    pub choice: VoteChoice,
    /// If voting has not begun, wait until it does
    #[arg(long)]
    pub wait: bool,
    #[command(flatten)]
    pub sources: SourceArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// Sources of voting power to leave out.
#[derive(Debug, Args)]
pub struct SourceArgs {
    /// Ignore the voting power from this source, for example because it uses up all gas
    #[arg(long, value_name = "SOURCE")]
    pub without: Vec<String>,
}

#[derive(Debug, Args)]
pub struct StepArgs {
    /// Proposal id, or mine for your latest proposal
    pub proposal: Chosen,
    /// Wait until this step is possible
    #[arg(long)]
    pub wait: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct ProposalArgs {
    /// Proposal id, or mine for your latest proposal
    pub proposal: Chosen,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Propose {
    /// Proposal file, TOML or JSON; marsd tx gov template prints a template
    pub file: PathBuf,
    /// Propose it even if its messages currently fail
    #[arg(long)]
    pub allow_failing: bool,
    #[command(flatten)]
    pub sources: SourceArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}
