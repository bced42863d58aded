// Messages of the Cosmos SDK, as the chain's own proposals carry them. Field numbers are those of their protobuf.

import { toBase64 } from "mars-sdk/wire";
import { t } from "../i18n";
import type { ChainMessage } from "./proposal";
import { Protobuf } from "./protobuf";
import { quote } from "./text";

/** A protobuf `Any`. */
export type Packed = { type: string; value: Uint8Array };

export function unpack(bytes: Uint8Array): Packed {
  const any = new Protobuf(bytes, 2);
  return { type: any.text(1), value: any.bytes(2) };
}

type Content = {
  title?: string;
  /** The message with which a contract would do the same. */
  equivalent?: ChainMessage;
  rows?: { label: string; text: string }[];
  /** Whether it takes coins from its sender. */
  spends?: boolean;
  /** The messages that it executes. */
  messages?: Packed[];
};

const coins = (entries: Uint8Array[]) =>
  entries
    .map((entry) => new Protobuf(entry, 2))
    .map((coin) => ({ denom: coin.text(1), amount: coin.text(2) }));

const send = (fields: Protobuf): Content => ({
  equivalent: { bank: { send: { to_address: fields.text(2), amount: coins(fields.repeated(3)) } } },
  spends: true,
});

const spend = (fields: Protobuf): Content => ({
  ...send(fields),
  spends: false,
  title: t("Spend from the community pool"),
});

function execute(fields: Protobuf): Content {
  const [contract_addr, msg] = [fields.text(2), toBase64(fields.bytes(3))];
  const funds = coins(fields.repeated(5));
  return { equivalent: { wasm: { execute: { contract_addr, msg, funds } } }, spends: funds.length > 0 };
}

function migrate(fields: Protobuf): Content {
  const [contract_addr, msg] = [fields.text(2), toBase64(fields.bytes(4))];
  return {
    equivalent: { wasm: { migrate: { contract_addr, msg, new_code_id: Number(fields.integer(3)) } } },
  };
}

const updateAdmin = (fields: Protobuf): Content => ({
  equivalent: { wasm: { update_admin: { admin: fields.text(2), contract_addr: fields.text(3) } } },
});

const clearAdmin = (fields: Protobuf): Content => ({
  equivalent: { wasm: { clear_admin: { contract_addr: fields.text(3) } } },
});

function upgrade(fields: Protobuf): Content {
  const plan = new Protobuf(fields.bytes(2), 4);
  return {
    title: t("Upgrade the chain's software"),
    rows: [
      { label: t("Name"), text: quote(plan.text(1)) },
      { label: t("Block height"), text: String(BigInt.asIntN(64, plan.integer(3))) },
      { label: t("Details"), text: quote(plan.text(4)) },
    ],
  };
}

const onBehalf = (fields: Protobuf): Content => ({
  title: t("Execute on behalf of other accounts"),
  messages: fields.repeated(2).map(unpack),
});

const TYPES = new Map<string, [lastField: number, read: (fields: Protobuf) => Content]>([
  ["/cosmos.authz.v1beta1.MsgExec", [2, onBehalf]],
  ["/cosmos.bank.v1beta1.MsgSend", [3, send]],
  ["/cosmos.distribution.v1beta1.MsgCommunityPoolSpend", [3, spend]],
  ["/cosmos.protocolpool.v1.MsgCommunityPoolSpend", [3, spend]],
  ["/cosmos.upgrade.v1beta1.MsgCancelUpgrade", [1, () => ({ title: t("Cancel the planned chain upgrade") })]],
  ["/cosmos.upgrade.v1beta1.MsgSoftwareUpgrade", [2, upgrade]],
  ["/cosmwasm.wasm.v1.MsgClearAdmin", [3, clearAdmin]],
  ["/cosmwasm.wasm.v1.MsgExecuteContract", [5, execute]],
  ["/cosmwasm.wasm.v1.MsgMigrateContract", [4, migrate]],
  ["/cosmwasm.wasm.v1.MsgUpdateAdmin", [3, updateAdmin]],
]);

/** Undefined for an unknown type. Throws `Undecodable` if the bytes do not fit it. */
export function decodePacked({ type, value }: Packed): (Content & { sender: string }) | undefined {
  const [lastField, read] = TYPES.get(type) ?? [];
  if (read === undefined) return undefined;
  const fields = new Protobuf(value, lastField);
  return { ...read(fields), sender: fields.text(1) };
}
