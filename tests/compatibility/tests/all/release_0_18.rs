//! What release 0.18.0 offers beyond 0.17.0: the contracts' new messages, and `mars_client::checkout`.

mod types {
    use cosmwasm_std::{Addr, Decimal, HexBinary, Uint128};
    use mars_types::gateway::{self, Action, Order, PaymentsResponse};
    use mars_types::oracle::{InspectResponse, Market, PriceResponse};
    use mars_types::payments::{self, Invoice, RefundResponse, RefundsResponse};
    use mars_types::{AssetUnchecked, Price};

    constructs_variants! {
        Action { Exit { asset: AssetUnchecked, min_out: Uint128 }, Pay { invoice: Invoice, signature: HexBinary } }
        gateway::ExecuteMsg { Order(Order), SetPayments { contract: String } }
        gateway::QueryMsg { Payments {} }
        payments::QueryMsg { Refunds { merchant: u32, start_after: Option<u64>, limit: Option<u32> } }
    }

    reads! {
        InspectResponse { anchor: Option<Decimal> }
        PaymentsResponse { contract: Option<Addr> }
        PriceResponse { anchor: Option<Decimal> }
        RefundResponse { refund: u64, payment: u64, invoice: String, refund_to: Addr, usdm: Uint128,
            refunded: Uint128, time: u64 }
        RefundsResponse { refunds: Vec<RefundResponse> }
    }

    calls! {
        Market::payout_price(&Market) -> Decimal;
        Price::at_least(Price, Option<Decimal>) -> Price;
    }
}

mod checkout {
    use std::fmt::{Debug, Display};
    use std::str::FromStr;

    use cosmrs::Any;
    use cosmwasm_std::{HexBinary, Uint128};
    use mars_client::Error;
    use mars_client::chain::Chain;
    use mars_client::checkout::{
        CheckoutError, Currency, DETAILS_MARK, Details, Funding, Issued, LocalPrice, Payment, Rate,
        cheaper_mint,
    };
    use mars_client::invoice::SignedInvoice;
    use mars_client::keyring::Key;
    use mars_client::network::Network;
    use mars_types::payments::Invoice;
    use mars_types::swap::Hop;
    use mars_types::treasury::MintReceipt;
    use mars_types::{AssetUnchecked, Simulation};
    use serde::Serialize;
    use serde::de::DeserializeOwned;
    use serde_json::Value;

    constants! {
        DETAILS_MARK: &str;
    }

    constructs! {
        Details { description: Option<String>, reference: Option<String>, return_url: Option<String>,
            price: Option<LocalPrice> }
        LocalPrice { currency: String, amount: String, rate: String }
        Payment { funding: Funding, asset: AssetUnchecked, amount: Uint128, refund_to: Option<String> }
    }

    constructs_variants! {
        Funding { Usdm, Mint, Swap(Vec<Hop>) }
    }

    matches_variants! {
        CheckoutError {
            Currency(String), Number(String), Ambiguous { typed: String, large: String, small: String },
            Decimals { typed: String, max: usize }, Range(String), Source(String), OldRate { rate: String, time: u64 },
            Length { field: &'static str, length: usize, max: usize }, Character { field: &'static str, code: u32 },
            ReturnUrl(String), Id { id: String, max: usize }, Mismatch { local: Uint128, asked: Uint128 },
            Stripped, Altered
        }
    }

    reads! {
        Issued { signed: SignedInvoice, details: Details }
        Rate { currency: Currency, value: String, time: Option<u64> }
    }

    implements! {
        [Debug + Clone + PartialEq] Funding, Issued, Payment;
        [Debug + Clone + Eq] CheckoutError, Currency, Details, LocalPrice, Rate;
        [Serialize + DeserializeOwned] Details, LocalPrice;
        [Display] Currency, LocalPrice;
        [Default] Details;
        [FromStr<Err = CheckoutError>] Currency;
        [std::error::Error] CheckoutError;
    }

    converts! {
        CheckoutError => Error;
    }

    calls! {
        cheaper_mint(&Chain, &Network, &AssetUnchecked, Uint128).await
            -> Result<Option<Simulation<MintReceipt>>, Error>;
        Details::is_empty(&Details) -> bool;
        Details::issue(Details, &Key, &str, &str, Invoice) -> Result<Issued, CheckoutError>;
        Details::verify(&str, &SignedInvoice, &[HexBinary]) -> Result<Details, CheckoutError>;
        Issued::link(&Issued, &str) -> String;
        LocalPrice::new(&str, &Rate) -> Result<LocalPrice, CheckoutError>;
        LocalPrice::usdm(&LocalPrice) -> Result<Uint128, CheckoutError>;
        Payment::messages(Payment, &Network, &str, &SignedInvoice) -> Result<Vec<Any>, Error>;
        Rate::typed(&str, Currency) -> Result<Rate, CheckoutError>;
        Rate::fetch(&str, Currency, u64).await -> Result<Rate, CheckoutError>;
        Rate::read(&Value, Currency, u64) -> Result<Rate, CheckoutError>;
    }
}
