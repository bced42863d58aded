// Whom an account has paid. This reads the messages that it signed, because others can cause events in its name.

import type { Network, Transaction } from "mars-sdk";
import { decodeFields, fromBase64, toText } from "mars-sdk/wire";

export type Payee = { address: string; memo: string };

/** Field numbers are those of the Cosmos SDK's protobuf. */
const repeated = (message: Uint8Array | undefined, number: number): Uint8Array[] =>
  (message && decodeFields(message).get(number)) ?? [];
const text = (message: Uint8Array | undefined, number: number): string =>
  toText(repeated(message, number)[0]);

function recipientOf(network: Network, packed: Uint8Array, payer: string): string | undefined {
  const [message] = repeated(packed, 2);
  const type = text(packed, 1);
  // The bank refuses to send nothing.
  if (type === "/cosmos.bank.v1beta1.MsgSend")
    return text(message, 1) === payer ? text(message, 2) : undefined;
  if (type !== "/cosmwasm.wasm.v1.MsgExecuteContract" || text(message, 1) !== payer) return undefined;
  if (!network.knownAsset({ cw20: text(message, 2) })) return undefined;
  const { transfer } = JSON.parse(text(message, 3));
  return Number(transfer?.amount) > 0 ? transfer.recipient : undefined;
}

/** `tx` has the signed bytes, in base64. */
export function payeesOf(
  network: Network,
  { tx = "", tx_result }: Transaction & { tx?: string },
  payer: string,
): Payee[] {
  if (tx_result.code) return [];
  const [body] = repeated(fromBase64(tx), 1);
  return repeated(body, 1)
    .flatMap((message) => recipientOf(network, message, payer)?.toLowerCase() ?? [])
    .filter((address) => address !== payer)
    .map((address) => ({ address, memo: text(body, 2) }));
}
