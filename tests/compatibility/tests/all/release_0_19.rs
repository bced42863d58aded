//! What release 0.19.0 offers beyond 0.18.0: the contracts' new messages, statements, and the additions to
//! `mars_client::trade`.

mod types {
    use cosmwasm_std::{Decimal, HexBinary, Uint128};
    use mars_types::bucket::TokenBucket;
    use mars_types::gateway::Action;
    use mars_types::payments::Invoice;
    use mars_types::swap::Hop;
    use mars_types::treasury::{self, ReserveLimits, ReserveLimitsResponse};

    constructs_variants! {
        Action {
            Buy { route: Vec<Hop>, min_out: Uint128 },
            BuyAndPay { route: Vec<Hop>, invoice: Invoice, signature: HexBinary }
        }
        treasury::ExecuteMsg { SetReserveLimits { per_day: Uint128, per_usdm: Decimal } }
        treasury::QueryMsg { ReserveLimits {} }
    }

    reads! {
        ReserveLimits { per_day: TokenBucket, per_usdm: Decimal }
        ReserveLimitsResponse { limits: Option<ReserveLimits> }
    }
}

mod routes {
    use cosmwasm_std::{Addr, HexBinary, Uint128};
    use mars_types::bucket::TokenBucket;
    use mars_types::contract::Contract;
    use mars_types::events::{
        LocationAnnounced, MailboxDispatch, MailboxDispatchId, MailboxProcessId, PostDispatch, RouteRefilled,
        RouteReturned, RouteSent,
    };
    use mars_types::guardian::{Guardian, GuardianUnchecked};
    use mars_types::hyperlane::agents::{
        IsmQuery, IsmResponse, MailboxQuery, MailboxResponse, MerkleHookQuery, MerkleHookResponse,
        NativeToken, StorageLocationsResponse, TokenQuery, TokenResponse, TokenType,
    };
    use mars_types::hyperlane::{
        ConfigResponse, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, RouteResponse, RouteTerms,
        RoutesResponse, Switch, TransferReceipt, UnpaidResponse,
    };
    use mars_types::refusal::RefusalCode;

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, domain: u32, denom: String }
        MigrateMsg {}
        RouteTerms { domain: u32, revision: u32, name: String, router: HexBinary, address_bytes: u8,
            tree: HexBinary, validators: Vec<HexBinary>, threshold: u8, cap: Uint128, out: Uint128, home: Uint128,
            fee: Uint128, fee_recipient: String }
    }

    constructs_variants! {
        RefusalCode { RouteLimit, RouteCap, EscrowEmpty, BadMessage, NoQuorum, Delivered }
        Contract { Hyperlane }
        ExecuteMsg {
            TransferRemote { dest_domain: u32, recipient: HexBinary, amount: Uint128 },
            Process { metadata: HexBinary, message: HexBinary },
            Announce { validator: HexBinary, storage_location: String, signature: HexBinary },
            Refill { domain: u32 }, SetRoute(RouteTerms), Pause { switch: Switch }, ConfirmPause { switch: Switch },
            Unpause { switch: Switch }, SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(cw_ownable::Action)
        }
        IsmQuery {
            ModuleType {}, VerifyInfo { message: HexBinary }, Verify { metadata: HexBinary, message: HexBinary }
        }
        MailboxQuery {
            Nonce {}, MessageDelivered { id: HexBinary }, DefaultIsm {}, RecipientIsm { recipient_addr: String }
        }
        MerkleHookQuery { Count {}, Tree {}, CheckPoint {} }
        QueryMsg {
            Config {}, Ownership {}, Routes {}, Unpaid { id: HexBinary },
            SimulateTransfer { dest_domain: u32, recipient: HexBinary, amount: Uint128 }, Pauses {}, Invariants {},
            Mailbox(MailboxQuery), MerkleHook(MerkleHookQuery), Ism(IsmQuery),
            GetAnnounceStorageLocations { validators: Vec<HexBinary> }, TokenDefault(TokenQuery)
        }
        Switch { Out(u32), Home(u32) }
        TokenQuery { TokenType {} }
    }

    matches_variants! {
        IsmResponse {
            ModuleType { r#type: String }, VerifyInfo { threshold: u8, validators: Vec<HexBinary> },
            Verify { verified: bool }
        }
        MailboxResponse { Nonce(u32), Delivered(bool), DefaultIsm(Addr), Ism(Addr) }
        MerkleHookResponse {
            Tree { branch: Vec<HexBinary>, count: u32 }, CheckPoint { root: HexBinary, count: u32 },
            Count { count: u32 }
        }
        NativeToken { Fungible { denom: String } }
        TokenType { Native(NativeToken) }
    }

    reads! {
        ConfigResponse { domain: u32, denom: String, guardian: Option<Guardian> }
        RouteResponse { terms: RouteTerms, sent: Uint128, returned: Uint128, escrow: Uint128, out: TokenBucket,
            home: TokenBucket, out_paused: bool, home_paused: bool }
        RoutesResponse { time: u64, routes: Vec<RouteResponse> }
        StorageLocationsResponse { storage_locations: Vec<(HexBinary, Vec<String>)> }
        TokenResponse { r#type: TokenType }
        TransferReceipt { fee: Uint128, total: Uint128 }
        UnpaidResponse { unpaid: Option<Uint128> }

        LocationAnnounced { validator: String }
        MailboxDispatch { message: String, destination: u32 }
        MailboxDispatchId { message_id: String }
        MailboxProcessId { message_id: String }
        PostDispatch { message_id: String, index: u32 }
        RouteRefilled { sender: Addr, domain: u32, amount: Uint128 }
        RouteReturned { domain: u32, recipient: Addr, amount: Uint128, unpaid: Uint128, message_id: String }
        RouteSent { sender: Addr, domain: u32, recipient: String, amount: Uint128, fee: Uint128, message_id: String }
    }
}

mod trade {
    use cosmwasm_std::{Decimal, Uint128};
    use mars_client::Error;
    use mars_client::amount::Amount;
    use mars_client::chain::Chain;
    use mars_client::checkout::Funding;
    use mars_client::invoice::SignedInvoice;
    use mars_client::network::{self, Network};
    use mars_client::trade::{
        Comparison, Coverage, Deal, Declined, Limits, Offer, Prices, Purpose, Quote, SwapQuote, WARN_LOSS,
        Way, appraise, compare_gateway_payments, compare_orders, compare_payments, gateway_buys,
        order_action, payment_action, with_margin,
    };
    use mars_types::gateway::Action;
    use mars_types::treasury::{BasketReceipt, BasketTerms, MintReceipt, RedeemReceipt};
    use mars_types::{Asset, AssetAmount, AssetUnchecked};

    constants! {
        WARN_LOSS: i64;
    }

    constructs_variants! {
        Purpose { Trade, Purchase, Sale, Payment, Direct }
    }

    matches_variants! {
        Coverage { Known(Uint128), Unknown(Vec<Asset>) }
        Declined { Impact { impact: i64, max_impact: i64 } }
    }

    reads! {
        Deal { pays: AssetAmount, offer: Offer }
        Limits { purpose: Purpose, way: Option<Way>, max_loss: Option<i64>, max_impact: Option<i64>,
            has_minimum: bool }
        Offer { forfeits: Vec<AssetAmount>, coverage: Option<Coverage> }
        Quote { fixed: Vec<Asset> }
    }

    calls! {
        appraise(&Chain, &Network, &AssetAmount, Offer).await -> Result<Quote, Error>;
        compare_gateway_payments(&Chain, &Network, &network::Asset, Uint128, Decimal).await
            -> Result<Comparison, Error>;
        compare_orders(&Chain, &Network, &Amount, &network::Asset, Option<Way>, Decimal).await
            -> Result<Comparison, Error>;
        compare_payments(&Chain, &Network, &AssetUnchecked, Uint128).await -> Result<Comparison, Error>;
        gateway_buys(&Chain, &Network).await -> Result<bool, Error>;
        order_action(&Network, &Quote, Uint128) -> Result<Action, Error>;
        payment_action(&SignedInvoice, Option<&Quote>) -> Action;
        with_margin(&Chain, &Network, &Quote, Decimal, Uint128).await -> Result<Uint128, Error>;
        Comparison::candidates(&Comparison, Option<Way>);
        Comparison::is_exit_in_doubt(&Comparison) -> bool;
        Comparison::on_this_chain(&Comparison) -> &Comparison;
        Comparison::within(&Comparison, &Limits) -> Result<&Quote, Declined>;
        Deal::at(Deal, &Prices) -> Quote;
        Deal::exit(&Network, &BasketTerms, &BasketReceipt) -> Result<Deal, Error>;
        Deal::mint(&Network, &MintReceipt) -> Result<Deal, Error>;
        Deal::redemption(&Network, &RedeemReceipt) -> Result<Deal, Error>;
        Funding::of(&Quote) -> Funding;
        Limits::of(Purpose) -> Limits;
        Limits::order_floor(&Limits, &Comparison, &Quote) -> Uint128;
        Offer::amount_of(&Offer, &Asset) -> Uint128;
        Offer::exit(&Network, &BasketReceipt) -> Result<Offer, Error>;
        SwapQuote::deal(&SwapQuote) -> Option<Deal>;
    }
}

mod statement {
    use std::collections::HashMap;

    use cosmwasm_std::Uint128;
    use mars_client::checkout::LocalPrice;
    use mars_client::statement::{Period, Request, Sale, Zone};

    constructs! {
        Request { merchant: u32, period: Period, time_zone: Zone, sales: HashMap<String, Sale> }
        Sale { usdm: Uint128, reference: Option<String>, price: Option<LocalPrice> }
    }
}
