// Finds who receives value in messages, by packages/mars-types/meanings/messages.json.

import type { Message } from "../message.js";
import type { Network } from "../network.js";
import { RECIPIENT_FIELDS } from "../schema/recipients.js";
import { decodeFields, fromBase64, toText } from "../wire.js";
import { contractKind, type RecipientRole } from "./loss.js";

export type Recipient = {
  /** In lower case, unless it is `remote`. */
  address: string;
  role: RecipientRole;
  /** Whether a DAO would pay it, once a proposal has passed. */
  proposed: boolean;
};

export type Recipients = {
  recipients: Recipient[];
  /** Set if there may be more, in a message that cannot be read. */
  unread?: "nested too deeply" | "malformed";
};

type FieldRole = RecipientRole | "target" | "hook" | "call" | "proposal" | "memo";
type Entry = { fields: Record<string, FieldRole>; accepts?: string[] };

/** `depth` counts the messages and memos that enclose the one being read. */
type Place = {
  network: Network | undefined;
  sender: string;
  depth: number;
  proposed: boolean;
  found: Recipients;
};

const MAX_DEPTH = 8;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;

const own = <T>(record: Record<string, T> | undefined, key: string): T | undefined =>
  record && Object.hasOwn(record, key) ? record[key] : undefined;

/** The values at a dotted path, which passes through lists. */
const valuesAt = (value: unknown, path: string): unknown[] =>
  path
    .split(".")
    .reduce((all, name) => all.flatMap((each) => (isObject(each) ? (own(each, name) ?? []) : [])), [value]);

const textsAt = (value: unknown, path: string): string[] =>
  valuesAt(value, path).filter((each) => typeof each === "string");

const TABLE = RECIPIENT_FIELDS as Record<string, Record<string, Entry>>;

/** The table's entries for a contract, by its name in the network file. */
const entriesFor = (name: string): Record<string, Entry> => ({
  ...TABLE["*"],
  ...own(TABLE, name === "usdm" || name === "xms" ? "token" : contractKind(name)),
});

/** A contract that the network file does not name may be a token, such as a pool's. */
const entriesOf = (network: Network | undefined, contract: string): Record<string, Entry> =>
  entriesFor(network?.contractAt(contract.toLowerCase()) ?? "token");

/** Whether the field at a dotted path of a contract's message receives something on this chain. */
export function isLocalRecipient(contractName: string, message: string, path: string): boolean {
  const role = own(own(entriesFor(contractName), message)?.fields, path);
  return role === "payee" || role === "holder" || role === "coin_holder";
}

function add(at: Place, role: RecipientRole, text: string, accepts: string[] = []): void {
  const lower = text.toLowerCase();
  if (lower === "" || lower === at.sender.toLowerCase()) return;
  if (accepts.includes(at.network?.contractAt(lower) ?? "")) return;
  at.found.recipients.push({ address: role === "remote" ? text : lower, role, proposed: at.proposed });
}

/** Reads what a message encloses. */
function within(at: Place, read: (inner: Place) => void): void {
  if (at.depth >= MAX_DEPTH) {
    at.found.unread = "nested too deeply";
    return;
  }
  try {
    read({ ...at, depth: at.depth + 1 });
  } catch {
    at.found.unread ??= "malformed";
  }
}

/** Only the table's paths are followed, so the depth of the JSON itself does no harm. */
const decode = (base64: string): unknown => JSON.parse(toText(fromBase64(base64)));

function walkCall(at: Place, contract: string, message: unknown, prefix = ""): void {
  const entries = entriesOf(at.network, contract);
  for (const [name, body] of Object.entries(isObject(message) ? message : {}))
    walkBody(at, contract, own(entries, prefix + name), body);
}

function walkHook(at: Place, contract: string, base64: string): void {
  // Somebody else's contract may take any bytes.
  if (at.network?.contractAt(contract.toLowerCase()) === undefined) return;
  within(at, (inner) => {
    const hook = decode(base64);
    walkBody(inner, contract, entriesOf(at.network, contract).hook, hook);
    walkCall(inner, contract, hook, "hook.");
  });
}

function walkBody(at: Place, contract: string, entry: Entry | undefined, body: unknown): void {
  const fields = Object.entries(entry?.fields ?? {});
  const [target = contract] = fields.flatMap(([path, role]) =>
    role === "target" ? textsAt(body, path) : [],
  );
  for (const [path, role] of fields) {
    if (role === "proposal") {
      // A delegator proposes to another DAO, whose address the message does not have.
      const sender = at.network?.contractAt(contract.toLowerCase()) === "governance" ? contract : "";
      for (const message of valuesAt(body, path))
        within({ ...at, sender, proposed: true }, (inner) => walkCosmos(inner, message));
      continue;
    }
    for (const text of textsAt(body, path)) {
      if (role === "hook") walkHook(at, target, text);
      else if (role === "call")
        within({ ...at, sender: contract }, (inner) => walkCall(inner, target, decode(text)));
      else if (role === "memo") walkMemo(at, text);
      else if (role !== "target") add(at, role, text, entry?.accepts);
    }
  }
}

function jsonOf(memo: unknown): unknown {
  try {
    return typeof memo === "string" ? JSON.parse(memo) : memo;
  } catch {
    return undefined;
  }
}

/** The memo of an ICS-20 transfer can have the next chain forward it, or place an order with the gateway. */
function walkMemo(at: Place, memo: unknown): void {
  const json = jsonOf(memo);
  if (!isObject(json)) return;
  within(at, (inner) => {
    for (const owner of textsAt(json, "mars.owner")) add(inner, "holder", owner);
    for (const path of ["forward.receiver", "mars.forward.receiver"])
      for (const address of textsAt(json, path)) add(inner, "remote", address);
    for (const path of ["forward.next", "mars.forward.memo"])
      for (const next of valuesAt(json, path)) walkMemo(inner, next);
  });
}

const COSMOS_FIELDS: Entry = {
  fields: {
    "bank.send.to_address": "payee",
    "ibc.transfer.to_address": "remote",
    "ibc.transfer.memo": "memo",
    "wasm.instantiate.admin": "holder",
    "wasm.instantiate2.admin": "holder",
    "wasm.update_admin.admin": "holder",
  },
};

/** A `CosmosMsg`, as proposals hold them. */
function walkCosmos(at: Place, message: unknown): void {
  const text = (value: unknown, name: string) => textsAt(value, name)[0] ?? "";
  walkBody(at, "", COSMOS_FIELDS, message);
  for (const call of valuesAt(message, "wasm.execute"))
    walkCall(at, text(call, "contract_addr"), decode(text(call, "msg")));
  for (const packed of [...valuesAt(message, "any"), ...valuesAt(message, "stargate")])
    walkPacked(at, text(packed, "type_url"), fromBase64(text(packed, "value")));
}

/** Of a protobuf field that is given twice, the last counts. */
const bytesIn = (message: Uint8Array, field: number): Uint8Array =>
  decodeFields(message).get(field)?.at(-1) ?? new Uint8Array();
const textIn = (message: Uint8Array, field: number): string => toText(bytesIn(message, field));

/** A message of the chain in protobuf, which names its own sender. */
function walkPacked(at: Place, type: string, value: Uint8Array): void {
  const from = (field: number, message = value): Place => ({ ...at, sender: textIn(message, field) });
  const repeated = (field: number) => decodeFields(value).get(field) ?? [];
  switch (type) {
    case "/cosmos.bank.v1beta1.MsgSend":
      add(from(1), "payee", textIn(value, 2));
      break;
    case "/cosmos.bank.v1beta1.MsgMultiSend": {
      const input = from(1, bytesIn(value, 1));
      for (const output of repeated(2)) add(input, "payee", textIn(output, 1));
      break;
    }
    case "/cosmwasm.wasm.v1.MsgExecuteContract":
      walkCall(from(1), textIn(value, 2), JSON.parse(textIn(value, 3)));
      break;
    case "/cosmwasm.wasm.v1.MsgInstantiateContract":
    case "/cosmwasm.wasm.v1.MsgInstantiateContract2":
    case "/cosmwasm.wasm.v1.MsgUpdateAdmin":
      add(from(1), "holder", textIn(value, 2));
      break;
    case "/ibc.applications.transfer.v1.MsgTransfer":
      add(from(4), "remote", textIn(value, 5));
      walkMemo(from(4), textIn(value, 8));
      break;
    case "/cosmos.authz.v1beta1.MsgExec":
      for (const any of repeated(2))
        within(at, (inner) => walkPacked(inner, textIn(any, 1), bytesIn(any, 2)));
  }
}

function walk(network: Network | undefined, sender: string, read: (at: Place) => void): Recipients {
  const found: Recipients = { recipients: [] };
  within({ network, sender, depth: -1, proposed: false, found }, read);
  return found;
}

/** Who else receives value or ownership by a message of `sender`, including through its hooks, memos and proposals. */
export const recipientsOf = (network: Network | undefined, sender: string, message: Message): Recipients =>
  walk(network, sender, (at) => {
    if ("coins" in message) add(at, "payee", message.to);
    else if ("coin" in message) {
      add(at, "remote", message.receiver);
      walkMemo(at, message.memo);
    }
    // As it will be signed: a field may have a `toJSON`.
    else walkCall(at, message.contract, JSON.parse(JSON.stringify(message.msg)));
  });

/** Like `recipientsOf`, for a `CosmosMsg` in a proposal of the DAO `sender`. */
export const proposedRecipients = (network: Network, sender: string, message: unknown): Recipients =>
  walk(network, sender, (at) => walkCosmos({ ...at, proposed: true }, message));
