// A message of a proposal as it will execute, with the messages that it carries.

import { contractKind, lossAt, type Network, proposedRecipients, type Recipients } from "mars-sdk";
import { fromBase64, toBase64 } from "mars-sdk/wire";
import { capitalize, humanize } from "../chain/words";
import { t } from "../i18n";
import { EMPTY_LIST, type Field, fieldsOf } from "./fields";
import { at, isObject, parseBytes, Undecodable } from "./json";
import { decodePacked, type Packed } from "./packed";
import { parameterAt } from "./parameters";
import { type Change, paramFields, paramsIn } from "./params";
import { CHAIN_MESSAGE, SHAPES, type Shape } from "./shapes";
import { quote, rawText } from "./text";
import { formatText, type Path } from "./values";

export type Known = {
  network: Network;
  /** The number of each pool by the address of its LP token. */
  pools: Map<string, number>;
  /** Who sends the message, if not the DAO. */
  sender?: string;
  /** How many messages carry this one in a field. */
  enclosing?: number;
  /** Within protobuf messages: how many enclose this one, and how many more will be read. */
  nesting?: { depth: number; budget: { left: number } };
};

/**
 * A message with the contract that it changes. `contract` is a key of `SHAPES`, or empty if the chain reads the
 * message. A `patch_params` is given as a partial `update_params` of the contract that it names.
 */
export type Call = { address: string; contract: string; message: unknown; patch?: boolean };

/** A vote in the chain's governance, or at the venue of the delegator with this address. */
export type Ballot = { proposal: number; delegator?: string };

export type Row = Pick<Field, "text" | "doc" | "ignored"> & {
  label: string;
  /** The field name, if `label` is that of a parameter. */
  name?: string;
  path?: Path;
  /** The value that it replaces, in words. */
  before?: string | undefined;
  warning?: string | undefined;
  /** The message that the field holds, which is shown instead of `text`. */
  inner?: Reading | undefined;
  /** The SVG of a drop, which can be shown as a picture. */
  art?: string;
};

export type Reading = {
  title: string;
  /** The contract that is called. */
  target?: string;
  doc?: string | undefined;
  rows: Row[];
  /** `invalid`: its type is known, and it does not fit. */
  undecoded?: { reason: string; invalid: boolean };
  raw: string;
  change?: Change | undefined;
  /** Addresses of the contracts whose types it was decoded with. */
  readers?: string[];
  /** Address of the contract whose code it replaces. */
  migrates?: string | undefined;
  /** The id of the code that it migrates to or instantiates. */
  code?: number | undefined;
  /** Its message may be malformed if `undecoded` is set. */
  call?: Call | undefined;
  ballot?: Ballot | undefined;
  /** Whether it submits the messages within it as a chain proposal, instead of executing them. */
  submits?: boolean;
  /** Whether it was read from protobuf. */
  packed?: boolean;
  /** Who receives something by it. */
  pays?: Recipients;
};

type Entry = "execute" | "receive";

const undecoded = (raw: string, reason: string, invalid = false): Reading => ({
  title: t("Raw message"),
  rows: [],
  undecoded: { reason, invalid },
  raw,
});

function orRaw(raw: string, read: () => Omit<Reading, "raw">): Reading {
  try {
    return { raw, ...read() };
  } catch (error) {
    if (error instanceof Undecodable) return undecoded(raw, error.message, true);
    throw error;
  }
}

export const labelOf = (path: Path) =>
  capitalize(
    path
      .map(String)
      .map((part) => (part.startsWith('"') ? part : humanize(part)))
      .join(", "),
  ) || t("Value");

const EFFECTS: Record<string, string> = {
  "wasm.clear_admin": t("Removes the contract's admin."),
  "wasm.migrate": t(
    "Replaces the contract's code. The new code controls everything that the contract holds.",
  ),
  "wasm.update_admin": t(
    "Changes the contract's admin, who can replace its code and take everything that it holds.",
  ),
};

export function readMessage(known: Known, message: unknown): Reading {
  const { network, sender = network.address("governance") } = known;
  return { ...readFields(known, message), pays: proposedRecipients(network, sender, message) };
}

function readFields(known: Known, message: unknown): Reading {
  return orRaw(quote(message), () => {
    const fields = fieldsOf(message, CHAIN_MESSAGE, {
      network: known.network,
      contract: "",
      path: [],
      beside: {},
    });
    const call = fields.find(({ path }) => path.join(".") === "wasm.execute.msg");
    if (call === undefined) {
      const path = fields[0]?.path ?? [];
      const depth = CHAIN_MESSAGE.fields?.[String(path[0])]?.kind === "choice" ? 2 : 1;
      const kind = path.slice(0, depth).join(".");
      const { contract_addr, proposal_id, code_id, new_code_id } = Object.fromEntries(
        fields.map((field) => [field.path.slice(depth).join("."), field.value]),
      );
      const address = typeof contract_addr === "string" ? normal(contract_addr) : undefined;
      const code = kind === "wasm.migrate" ? new_code_id : kind.startsWith("wasm.instantiate") && code_id;
      return {
        migrates: kind === "wasm.migrate" ? address : undefined,
        code: typeof code === "number" ? code : undefined,
        call: address === undefined ? undefined : { address, contract: "", message },
        ballot: typeof proposal_id === "number" ? { proposal: proposal_id } : undefined,
        doc: EFFECTS[kind],
        title: labelOf(path.slice(0, depth)).replace(",", ":"),
        rows: fields.map((field) => rowOf(known, field, depth)),
      };
    }
    const reading = readCall(known, String(call.beside.contract_addr), "execute", String(call.value));
    const envelope = fields
      .filter(({ path, text, ignored }) => ignored || (path[2] === "funds" && text !== EMPTY_LIST))
      .map((field): Row => {
        const label = field.ignored
          ? labelOf(field.path)
          : t("Attached coin {number}", { number: field.path[3] });
        return { ...rowOf(known, field, 0), label };
      });
    return { ...reading, rows: [...envelope, ...reading.rows] };
  });
}

const MAX_PACKED = { messages: 100, depth: 4, rawBytes: 4_096 };
const leftOut = (reason: string): Reading => ({ ...undecoded("", reason), packed: true });

/** Messages of the Cosmos SDK. One last reading stands for all that exceed the limits. */
export function readPacked(known: Known, messages: Packed[]): Reading[] {
  const { depth, budget } = known.nesting ?? { depth: 0, budget: { left: MAX_PACKED.messages } };
  if (depth > MAX_PACKED.depth) return [leftOut(t("It is nested too deeply."))];
  const shown = messages.slice(0, budget.left);
  budget.left -= shown.length;
  const within = { ...known, nesting: { depth: depth + 1, budget } };
  const readings = shown.map((each) => ({ ...readOnePacked(within, each), packed: true }));
  const count = messages.length - shown.length;
  if (count === 0) return readings;
  return [...readings, leftOut(t("There are too many messages, so the app leaves out {count}.", { count }))];
}

function readOnePacked(known: Known, packed: Packed): Reading {
  const start = packed.value.subarray(0, MAX_PACKED.rawBytes);
  const raw = rawText(toBase64(start)) + (start.length < packed.value.length ? "…" : "");
  return orRaw(raw, () => {
    const content = decodePacked(packed);
    if (content === undefined)
      return undecoded(raw, t("The app does not know the type {type}.", { type: quote(packed.type) }));
    const { sender, title, equivalent, rows = [], messages, spends } = content;
    const warning = spends
      ? t(
          "This spends the sender's coins. If that is the chain's governance, they are the deposits of open proposals, and the chain halts when it cannot refund one.",
        )
      : undefined;
    const reading = equivalent
      ? readMessage({ ...known, sender }, equivalent)
      : { title: "", rows: messages ? rowsFor(readPacked(known, messages)) : rows };
    return {
      ...reading,
      title: title ?? reading.title,
      rows: [{ label: t("Sender"), text: formatText(known.network, sender), warning }, ...reading.rows],
    };
  });
}

/** A numbered row for each message. */
export const rowsFor = (messages: Reading[]): Row[] =>
  messages.map((inner, index) => ({ label: t("Message {number}", { number: index + 1 }), text: "", inner }));

/** Bech32 is valid in upper case too, but not in mixed case. */
const normal = (address: string) => (address === address.toUpperCase() ? address.toLowerCase() : address);

function readCall(known: Known, address: string, entry: Entry, encoded: string): Reading {
  const pool = known.pools.get(normal(address));
  const contract = pool === undefined ? known.network.contractAt(normal(address)) : "lp";
  const raw = rawText(encoded);
  if (contract === undefined)
    return { ...undecoded(raw, t("The app does not know this contract.")), target: quote(address) };
  const target =
    pool === undefined
      ? t("the {contract} contract", { contract })
      : t("the LP token of pool {pool}", { pool });
  const kind = contractKind(contract);
  const shape = SHAPES[kind]?.[entry];
  if (shape === undefined)
    return { ...undecoded(raw, t("The app does not recognize this message for this contract.")), target };
  const callee = { contract: kind, address: normal(address), shape };
  let body: unknown;
  const reading = orRaw(raw, () => {
    body = parseBytes(atob(encoded));
    return readBody(known, callee, body);
  });
  const call = callOf(known.network, callee, body);
  return { ...reading, target, call, ...(call.patch && !reading.undecoded && asChange(reading, call)) };
}

/** A patch is headed by the contract that it changes. That governance passes it on is of no concern to a voter. */
const asChange = ({ rows }: Reading, { contract }: Call): Partial<Reading> => ({
  title: t("Change parameters"),
  target: t("the {contract} contract", { contract }),
  doc: undefined,
  rows: rows.filter(({ path }) => path?.join(".") !== "patch_params.contract"),
});

function callOf(network: Network, { contract, address }: Callee, message: unknown): Call {
  const patch = contract === "governance" && at(message, "patch_params");
  if (!isObject(patch) || typeof patch.contract !== "string") return { address, contract, message };
  return {
    address: normal(patch.contract),
    contract: network.contractAt(normal(patch.contract)) ?? "",
    message: { update_params: { params: patch.params } },
    patch: true,
  };
}

function ballotOf({ contract, address }: Callee, name: string, body: unknown): Ballot | undefined {
  const proposal = at(body, name, "proposal");
  if (typeof proposal !== "number") return undefined;
  if (contract === "delegator" && ["decide", "vote"].includes(name)) return { proposal, delegator: address };
  return name === "vote_chain" ? { proposal } : undefined;
}

type Callee = { contract: string; address: string; shape: Shape };

function readBody(known: Known, callee: Callee, body: unknown): Omit<Reading, "raw"> {
  const { shape, address } = callee;
  const { contract, fields } = fieldsOfBody(known.network, callee, body);
  // The bridge has only one message for tokens, which has no name.
  const name = shape.kind === "choice" ? String(fields[0]?.path[0]) : undefined;
  const variant = name === undefined ? undefined : shape.fields?.[name];
  const values = paramsIn(fields);
  const patched = fields.filter(({ path }) => path.join(".") === "patch_params.contract");
  return {
    title: labelOf([name ?? "transfer"]),
    doc: variant?.doc,
    ballot: ballotOf(callee, name ?? "", body),
    submits: name === "propose_chain",
    readers: [address, ...patched.map(({ value }) => String(value))].map(normal),
    rows: fields
      .filter(({ path }) => path.length > 1 || variant?.kind !== "object")
      .map((field) => rowOf(known, field, name === undefined ? 0 : 1, address, contract)),
    change:
      values.size > 0 || name === "patch_params"
        ? { contract, whole: name === "update_params", values }
        : undefined,
  };
}

/** The fields of a message, and the contract that they are about: a patch has the types of the one that it names. */
function fieldsOfBody(network: Network, { contract, shape }: Callee, body: unknown) {
  const place = { network, contract, path: [], beside: {} };
  const patch =
    contract === "governance" && isObject(body) && Object.keys(body).length === 1 && body.patch_params;
  if (!isObject(patch)) return { contract, fields: fieldsOf(body, shape, place) };
  const { params, ...rest } = patch;
  const own = fieldsOf(
    rest,
    { kind: "object", fields: { contract: { kind: "string" } } },
    { ...place, path: ["patch_params"] },
  );
  const patched = network.contractAt(normal(String(rest.contract))) ?? "";
  return { contract: patched, fields: [...own, ...paramFields(network, patched, params, true)] };
}

/** How a row names its field. The first `depth` parts of the path are in the title. */
export function headingOf(contract: string, path: Path, depth: number): Omit<Row, "text"> {
  const shown = path.slice(path[0] === "update_params" ? 2 : depth);
  const parameter = parameterAt(contract, path);
  return parameter
    ? { path, label: parameter.label, name: shown.join("."), doc: parameter.effect }
    : { path, label: labelOf(shown) };
}

/** `address` is the contract that reads the field, and `contract` names the one that it configures. */
function rowOf(known: Known, field: Field, depth: number, address = "", contract = ""): Row {
  const { path, text, value, doc, ignored } = field;
  if (ignored) return { label: labelOf(path.slice(depth)), text, ignored };
  const heading = headingOf(contract, path, depth);
  if (contract === "membership" && path.join(".") === "create_drop.drop.art")
    return { ...heading, text, art: String(value) };
  if (heading.name !== undefined) return { ...heading, text };
  // The descriptions of the chain's own messages are written for programmers.
  return {
    ...heading,
    text,
    doc: address === "" ? undefined : doc,
    inner: innerOf(known, field, address),
  };
}

/** Base64 starts the count of JSON's depth afresh, so messages within messages have a limit of their own. */
const MAX_ENCLOSING = 8;

/** The message that a field holds, if any. */
function innerOf(known: Known, field: Field, address: string): Reading | undefined {
  const { type, value } = field;
  const isBinary = type === "Binary" && typeof value === "string";
  if (!isBinary && type !== "CosmosMsg") return undefined;
  const enclosing = (known.enclosing ?? 0) + 1;
  if (enclosing > MAX_ENCLOSING)
    return undecoded(isBinary ? rawText(value) : quote(value), t("It is nested too deeply."));
  const within = { ...known, enclosing };
  return isBinary ? readBinary(within, field, value, address) : readMessage(within, value);
}

function readBinary(
  known: Known,
  { path, beside }: Field,
  value: string,
  address: string,
): Reading | undefined {
  if (typeof beside.type_url === "string")
    return readPacked(known, [{ type: beside.type_url, value: fromBase64(value) }])[0];
  switch (path.join(".")) {
    case "send.msg":
    case "send_from.msg":
      return readCall(known, String(beside.contract), "receive", value);
    case "call_dao.msg":
      return readCall(known, String(beside.contract), "execute", value);
    case "receive.msg":
      return readCall(known, address, "receive", value);
  }
  const raw = rawText(value);
  return raw === "{}"
    ? { title: t("Empty message"), rows: [], raw }
    : undecoded(raw, t("The app does not know the code that reads it."));
}

/** Whether a message, or one within it, does not fit its type or has a field that would be ignored. */
export const isFaulty = ({ undecoded, rows }: Reading): boolean =>
  undecoded?.invalid === true || rows.some(({ ignored, inner }) => ignored || (inner && isFaulty(inner)));

/** The recipients of messages and of those within them, each once. */
export function recipientsIn(readings: Reading[]): Recipients {
  const within = ({ pays, rows }: Reading): Recipients[] => [
    ...(pays ? [pays] : []),
    ...rows.flatMap(({ inner }) => (inner ? within(inner) : [])),
  ];
  const all = readings.flatMap(within);
  const recipients = all.flatMap((each) => each.recipients);
  return {
    ...all.find(({ unread }) => unread),
    recipients: [...new Map(recipients.map((each) => [`${each.role} ${each.address}`, each])).values()],
  };
}

/** Whether a message pays an address that is known to lose it, without asking the chain. */
export const losesFunds = (network: Network, reading: Reading): boolean =>
  recipientsIn([reading]).recipients.some(({ address, role }) => lossAt(network, address, role));

/** Whether a message, or one within it, goes to a contract that an earlier one migrates. */
export const followsMigration = ({ readers = [], rows }: Reading, earlier: Reading[]): boolean =>
  earlier.flatMap(executedBy).some(({ migrates }) => migrates !== undefined && readers.includes(migrates)) ||
  rows.some(({ inner }) => inner && followsMigration(inner, earlier));

/** A message, and the protobuf messages that it executes. */
export const executedBy = (reading: Reading): Reading[] => [
  reading,
  ...reading.rows.flatMap(({ inner }) => (inner?.packed && !reading.submits ? executedBy(inner) : [])),
];

/** Whether a message submits a chain proposal or votes on one, whose messages no simulation reaches. */
export const defersToChain = (reading: Reading): boolean =>
  executedBy(reading).some(({ ballot, submits }) => ballot || submits);

/** What messages do to the parameters of one contract, in order. */
export const changesOf = (readings: Reading[], contract: string | undefined): Change[] =>
  readings
    .flatMap(executedBy)
    .flatMap(({ change }) => (change !== undefined && change.contract === contract ? change : []));
