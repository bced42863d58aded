//! Plans the opening of the coins, and the MarsDAO's bond.

use mars_client::Result;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use mars_types::delegator::{self, BOND, HoldingsResponse};
use mars_types::token;

use super::SetupPlanner;
use crate::deployment::changes::Authority;
use crate::deployment::coins::{Opening, TokenCoin};
use crate::deployment::file::BondSpec;
use crate::deployment::{bond, unless_unsupported};

const XMS: &str = "xms";

impl SetupPlanner<'_> {
    pub(super) fn open_coins(&mut self, coins: &[TokenCoin]) -> Result<()> {
        for TokenCoin { token, denom, opening } in coins {
            let Some(Opening { attached, max_locked, .. }) = *opening else {
                continue;
            };
            let address = self.address(token)?;
            let listed = self.assets.iter().find(|asset| asset.cw20_address() == Some(address.as_str()));
            let asset =
                listed.cloned().unwrap_or_else(|| Asset::cw20(&address, token, token::DECIMALS.into()));
            let locked = Amount { value: max_locked, asset };
            let unissued = vec![Coin { denom: denom.clone(), amount: attached.to_string() }];
            let open = message::execute(
                self.deployer,
                &address,
                &token::ExecuteMsg::OpenCoins { max_locked },
                unissued,
            )?;
            let detail = format!("open the coins with {attached} {denom}, and back the others with {locked}");
            self.changes.push(token, detail, open);
            self.spending.push(locked);
        }
        Ok(())
    }

    /// Refuses to open the chain's staking coin. Without a bond, a little of it could overrule the DAO.
    async fn require_unstaked(&self, coins: &[TokenCoin]) -> Result<()> {
        for TokenCoin { denom, .. } in coins.iter().filter(|coin| coin.opening.is_some()) {
            if unless_unsupported(bond::staking_denom(self.chain).await)?.as_ref() == Some(denom) {
                return Err(bond::refusal(&format!("this chain stakes {denom}, so the file needs a [bond]")));
            }
        }
        Ok(())
    }

    /// Funds and stakes the bond, once. After the hand-over its size and validators are for the DAO to decide.
    pub(super) async fn bond(&mut self, spec: Option<&BondSpec>, coins: &[TokenCoin]) -> Result<()> {
        if spec.is_none() && !self.is_for_tests {
            return self.require_unstaked(coins).await;
        }
        let Some(spec) = spec.filter(|_| self.owners.owner_of(BOND) == Authority::Deployer) else {
            return Ok(());
        };
        let holdings: Option<HoldingsResponse> = self.query(BOND, &delegator::QueryMsg::Holdings {}).await?;
        if holdings.is_some_and(|holdings| !holdings.staked.is_zero() || !holdings.returning.is_zero()) {
            return Ok(());
        }
        let (xms, total) = (self.address(XMS)?, Amount::parse(&spec.amount, self.assets)?);
        if total.asset.cw20_address() != Some(xms.as_str()) {
            return Err(bond::refusal(&format!("its amount is {total}, not XMS")));
        }
        let coin =
            coins.iter().find(|coin| coin.token == XMS).ok_or_else(|| bond::refusal("XMS has no coin"))?;
        let bonded = bond::bonded_validators(self.chain, &coin.denom).await?;
        // Anyone can become a validator, so only a test may trust them all.
        let validators =
            if spec.validators.is_empty() && self.is_for_tests { &bonded } else { &spec.validators };

        let (listed, minimum) = (validators.len(), spec.min_validators.unwrap_or(bond::MIN_VALIDATORS));
        if listed < minimum && !self.is_for_tests {
            return Err(bond::refusal(&format!(
                "validators lists {listed}, fewer than {minimum}; so few could take the treasury with the DAO's stake"
            )));
        }

        let fund = token::ExecuteMsg::Transfer { recipient: self.address(BOND)?, amount: total.value };
        let fund = message::execute(self.deployer, &xms, &fund, vec![])?;
        self.changes.push(BOND, format!("fund the bond with {total}"), fund);
        for (validator, amount) in bond::shares(total.value, validators, &bonded)? {
            let detail =
                format!("stake {} with {validator}", Amount { value: amount, asset: total.asset.clone() });
            self.decide(
                BOND,
                "set up",
                detail,
                &delegator::ExecuteMsg::Stake { amount, validator: Some(validator) },
            )?;
        }
        self.spending.push(total);
        Ok(())
    }
}
