//! The protocol's contracts. Each has a module with its typed queries and its actions, and a method of
//! [`Mars`](crate::Mars) that leads there. The other modules read several contracts together.

/// Declares a contract's handle and its queries. `Pool => fn pool(pool: u32) -> PoolResponse` sends
/// `QueryMsg::Pool { pool }`.
macro_rules! contract {
    (
        $(#[$doc:meta])* $handle:ident = $accessor:ident($name:expr);
        $($variant:ident => fn $query:ident($($field:ident: $type:ty),*) -> $response:ty;)*
    ) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy)]
        pub struct $handle<'a> {
            mars: &'a crate::Mars,
        }

        impl crate::Mars {
            $(#[$doc])*
            pub fn $accessor(&self) -> $handle<'_> {
                $handle { mars: self }
            }
        }

        impl $handle<'_> {
            /// Sends any of its queries.
            pub async fn query<T: serde::de::DeserializeOwned>(self, query: &QueryMsg) -> crate::Result<T> {
                self.mars.ask($name, query).await
            }

            $(
                #[doc = concat!("See [`QueryMsg::", stringify!($variant), "`].")]
                pub async fn $query(self, $($field: $type),*) -> crate::Result<$response> {
                    self.query(&QueryMsg::$variant { $($field),* }).await
                }
            )*
        }
    };
}

pub mod airdrop;
pub mod bridge;
pub mod collector;
pub mod decode;
pub mod delegations;
pub mod delegator;
pub mod drop_list;
pub mod gateway;
pub mod genesis;
pub mod governance;
pub mod guardian;
pub mod hyperlane;
pub mod incentives;
pub mod invariants;
pub mod list;
pub mod listed_assets;
pub mod loans;
pub mod membership;
pub mod older;
pub mod oracle;
pub mod pauses;
pub mod payments;
pub mod pools;
pub mod queue;
pub mod reserve_risk;
pub mod sale;
pub mod staking;
pub mod swap;
pub mod treasury;
pub mod units;
pub mod value;
pub mod vesting;
