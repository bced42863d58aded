// Everything that needs no key. It loads no dependencies; signing is in `mars-sdk/signing`.
// docs/operate/upgrade.md#compatibility says which names must stay.

export { type AssetAmount, formatUnits, maxIn, minOut, parseUnits, showAmount } from "./amount.js";
export { balance, tokenBalance } from "./balance.js";
export {
  ANY_BASKET,
  basketTerms,
  exitCall,
  exitMinimums,
  mintCall,
  payCall,
  readAmount,
  redeemCall,
  stakeCall,
  swapCall,
  type Terms,
  type Trade,
  unstakeCall,
  voteCall,
} from "./calls.js";
export {
  hasDetails,
  type InvoiceDetails,
  type IssuedInvoice,
  invoiceDetails,
  issueInvoice,
  tidyDetails,
  verifyDetails,
} from "./checkout/details.js";
export { CheckoutError, type CheckoutReason } from "./checkout/error.js";
export {
  type GatewayPayment,
  type GatewayPurchase,
  gatewayPaymentWays,
  type PaymentQuote,
  paymentRefusal,
  paymentWays,
  quoteGatewayPayment,
  quotePayment,
} from "./checkout/payment.js";
export { currencyCodes, type LocalPrice, localPrice, plainPrice, usdmOf } from "./checkout/price.js";
export {
  fetchRate,
  fetchRates,
  isCurrentRate,
  parseRate,
  type Rate,
  readRate,
  sourceHost,
} from "./checkout/rate.js";
export { settles, verifyPayment } from "./checkout/settlement.js";
export { toCsv } from "./csv.js";
export { type Explained, type ExplainOptions, explainRefusal } from "./explain.js";
export {
  feeFor,
  feeReserve,
  type GasPrice,
  gasPrices,
  listedGasPrices,
  maxBid,
  maxListedPrice,
} from "./fees.js";
export { type GatewayAction, type GatewayOrder, gatewayCall, gatewayOrder } from "./gateway.js";
export { hasChannels } from "./has-channels.js";
export {
  type Channel,
  type ConnectedChain,
  connectedChains,
  type End,
  ibcTransfer,
  type Origin,
  openChannels,
  originOf,
  TRANSFER_PORT,
} from "./ibc.js";
export {
  DETAILS_MARK,
  type Invoice,
  invoiceText,
  isPaymentLink,
  newKey,
  parseLink,
  paymentLink,
  publicKey,
  type SignedInvoice,
  signedLink,
} from "./invoice.js";
export { MAX_JSON_DEPTH, parseJson } from "./json.js";
export { ethereumKeyType } from "./keys.js";
export {
  allCampaigns,
  allDates,
  allLoans,
  allOwed,
  allPauses,
  allPools,
  allProposals,
  allSources,
  claimsOf,
  tokensOf,
} from "./lists.js";
export {
  type Amount,
  Mars,
  type Quote,
  type QuoteOptions,
  type TradeOptions,
} from "./mars.js";
export {
  type BankSend,
  type Call,
  type Calls,
  type Coin,
  type CoinTransfer,
  coinsSpent,
  type Message,
  pay,
} from "./message.js";
export {
  type Asset,
  type AssetId,
  assetKey,
  type ContractName,
  type FeeCoin,
  type Listed,
  Network,
  type NetworkFile,
} from "./network.js";
export { latestBlock, nextTime, type Querier, QueryFailed, runQuery, unlessRefused } from "./node.js";
export {
  OLDEST_SUPPORTED,
  type OlderContract,
  olderContracts,
  saleIgnoresPauses,
  voteOf,
} from "./older.js";
export { knownPools } from "./pools.js";
export { bankBalances, contractQuery, mapQuery, type Query } from "./query.js";
export { isBurnAddress } from "./recipient/address.js";
export { lookUpLoss, mayBeUnlisted } from "./recipient/look-up.js";
export {
  contractKind,
  type GiftOptions,
  type Loss,
  lossAt,
  type RecipientRole,
  UnsafeRecipient,
} from "./recipient/loss.js";
export { isLocalRecipient, proposedRecipients, type Recipient, type Recipients } from "./recipient/walk.js";
export {
  findRefusal,
  type Refusal,
  type RefusalCode,
  Refused,
  receiptOf,
  type Simulation,
} from "./refusal.js";
export { BATCH, lacksIndex, NodeError, Rpc, type RpcCall, type RpcOptions, Unreachable } from "./rpc.js";
export {
  InvalidPeriod,
  readStatement,
  type Statement,
  type StatementAmounts,
  type StatementFormat,
  type StatementRequest,
  type StatementRow,
  type StatementSale,
  statementFile,
} from "./statement/index.js";
export {
  type GatewayComparison,
  type GatewayQuote,
  gatewayFeatures,
  quoteGateway,
} from "./trade/gateway.js";
export {
  type Appraisal,
  type Appraised,
  appraiseAlone,
  type Comparison,
  chooseWay,
  compareWays,
  type Deal,
  isUncovered,
  lossLimit,
  lossOf,
  MAX_LOSS,
  NoRoute,
  needsConsent,
  type Policy,
  PoorPrice,
  quoteSwap,
  quoteTrade,
  redemptionDeal,
  smallerHelps,
  type TradeQuote,
  type TradeRequest,
  treasuryRefusal,
  type Unavailable,
  WARN_LOSS,
  type Warning,
  type Way,
  type Ways,
  warningsOf,
} from "./trade/index.js";
export type { Route } from "./trade/router.js";
export {
  attributesOf,
  type Event,
  findEvents,
  memoOf,
  protocolEvents,
  type Transaction,
  type TxResult,
  usedItsSequence,
} from "./transaction.js";
export { send } from "./transfer.js";
export {
  type Backing,
  backingOf,
  type Coverage,
  coverageOf,
  queryBacking,
  type Reserves,
  reservesOf,
} from "./value/backing.js";
export { collateralTerms, type LoanHealth, loanHealth } from "./value/loan.js";
export {
  dollarValue,
  isStale,
  type LastPrice,
  type LastPrices,
  lastPrice,
  oraclePrices,
  type PriceStatus,
  type Prices,
  reliability,
  totalValue,
  USDM_PRICE,
} from "./value/prices.js";
export type { ReserveLimits } from "./value/reserve.js";
