// What the sender of a transaction signed. Unlike events, nobody else can add to it, and a failed one has it too.

import { type AssetAmount, memoOf, type Network, parseJson } from "mars-sdk";
import { decodeFields, fromBase64, toText } from "mars-sdk/wire";

export type SignedMessage = {
  sender: string;
  /** The recipient, or the contract that acts on it. */
  to: string;
  /** `transfer` for a plain one, and otherwise the name of the contract's message. */
  name: string;
  fields: Record<string, unknown>;
  /** The listed assets that go with it. */
  pays: AssetAmount[];
};

/** Field numbers are those of the Cosmos SDK's protobuf. */
const repeated = (message: Uint8Array | undefined, number: number): Uint8Array[] =>
  (message && decodeFields(message).get(number)) ?? [];
const text = (message: Uint8Array | undefined, number: number): string =>
  toText(repeated(message, number)[0]);

function variantOf(json: string): Pick<SignedMessage, "name" | "fields"> {
  const [name = "", fields] = Object.entries(parseJson<object>(json))[0] ?? [];
  return { name, fields: Object(fields) };
}

function messageOf(network: Network, packed: Uint8Array): SignedMessage {
  const [message] = repeated(packed, 2);
  const coins = (number: number) =>
    repeated(message, number)
      .map((coin) => ({ asset: network.assetOfCoin(text(coin, 1)), amount: BigInt(text(coin, 2)) }))
      .filter(({ asset }) => network.knownAsset(asset.id));
  const type = text(packed, 1);
  if (type === "/ibc.applications.transfer.v1.MsgTransfer")
    return {
      sender: text(message, 4),
      to: text(message, 5),
      name: "ibc_transfer",
      fields: {},
      pays: coins(3),
    };
  if (type === "/cosmos.bank.v1beta1.MsgSend")
    return { sender: text(message, 1), to: text(message, 2), name: "transfer", fields: {}, pays: coins(3) };
  if (type !== "/cosmwasm.wasm.v1.MsgExecuteContract")
    return { sender: "", to: "", name: "", fields: {}, pays: [] };
  const call = {
    sender: text(message, 1),
    to: text(message, 2),
    ...variantOf(text(message, 3)),
    pays: coins(5),
  };
  const asset = network.knownAsset({ cw20: call.to });
  const { amount, contract, recipient, msg } = call.fields;
  const pays = asset && amount ? [{ asset, amount: BigInt(String(amount)) }] : [];
  if (call.name === "send")
    return { ...call, to: String(contract), ...variantOf(toText(fromBase64(String(msg)))), pays };
  return call.name === "transfer" ? { ...call, to: String(recipient), pays } : call;
}

/** `tx` has the signed bytes, in base64. */
export function readSigned(network: Network, tx = ""): { messages: SignedMessage[]; memo: string } {
  let memo = "";
  try {
    const [body] = repeated(fromBase64(tx), 1);
    memo = memoOf(tx);
    return { messages: repeated(body, 1).map((each) => messageOf(network, each)), memo };
  } catch {
    // Blocks can also hold messages that are malformed, and bytes that are not a transaction.
    return { messages: [], memo };
  }
}
