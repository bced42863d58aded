// USDM on chains outside Cosmos. Bytes are returned as lowercase hex without `0x`, as the contract writes them.

export { localAddress, localWord, parseRemoteAddress, showRemoteAddress } from "./address.js";
export { HyperlaneError, type HyperlaneErrorCode } from "./error.js";
export { type EvmLog, type EvmProvider, EvmToken, type EvmTransaction, type ReturnRequest } from "./evm.js";
export { decodeMessage, sentMessages, type TransferMessage } from "./message.js";
export {
  checkReturnRecipient,
  isModule,
  type ReturnOutlook,
  type ReturnState,
  returnOutlook,
  returnState,
} from "./return.js";
export { type RemoteRoute, type RouteLimit, remoteRoute, remoteRoutes } from "./routes.js";
export { quoteSend, type SendQuote, type SendRequest, simulateSend } from "./send.js";
