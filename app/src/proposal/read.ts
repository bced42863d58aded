// A message of a proposal as it will execute, with the messages that it carries.

import type { Network } from "mars-sdk";
import { lossWarning } from "../actions/loss";
import { capitalize, humanize } from "../chain/words";
import { t } from "../i18n";
import { EMPTY_LIST, type Field, fieldsOf } from "./fields";
import { isObject, parseBytes, Undecodable } from "./json";
import { parameterAt } from "./parameters";
import { type Change, paramFields, paramName, paramsIn } from "./params";
import { CHAIN_MESSAGE, SHAPES, type Shape } from "./shapes";
import { quote, rawText } from "./text";
import type { Path } from "./values";

/** `pools` has the number of each pool by the address of its LP token. */
export type Known = { network: Network; pools: Map<string, number> };

export type Row = Pick<Field, "text" | "doc" | "ignored"> & {
  label: string;
  /** The field name, if `label` is that of a parameter. */
  name?: string;
  /** The parameter that it sets. */
  param?: string | undefined;
  warning?: string | undefined;
  /** The message that the field holds, which is shown instead of `text`. */
  inner?: Reading | undefined;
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

export function readMessage(known: Known, message: unknown): Reading {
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
      const migrated = fields.find((field) => field.path.join(".") === "wasm.migrate.contract_addr");
      return {
        migrates: migrated && normal(String(migrated.value)),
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

/** Bech32 is valid in upper case too, but not in mixed case. */
const normal = (address: string) => (address === address.toUpperCase() ? address.toLowerCase() : address);

const isDelegator = (name = "") => /^(bond$|delegator$|delegator-)/.test(name);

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
  const kind = isDelegator(contract) ? "delegator" : contract;
  const shape = SHAPES[kind]?.[entry];
  if (shape === undefined)
    return { ...undecoded(raw, t("The app does not recognize this message for this contract.")), target };
  return {
    ...orRaw(raw, () => readBody(known, { contract: kind, address, shape }, parseBytes(atob(encoded)))),
    target,
  };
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

const RECIPIENTS = ["recipient", "to_address", "payout", "refund_to"];

/**
 * The first `depth` parts of the path are in the title. `address` is the contract that reads the field, and `contract`
 * names the one that it configures.
 */
function rowOf(known: Known, field: Field, depth: number, address = "", contract = ""): Row {
  const { path, text, value, doc, ignored } = field;
  const param = paramName(field);
  const shown = path.slice(path[0] === "update_params" && param !== undefined ? 2 : depth);
  const label = labelOf(shown);
  if (ignored) return { label, text, ignored };
  const parameter = parameterAt(contract, path);
  if (parameter) return { label: parameter.label, name: shown.join("."), doc: parameter.effect, text, param };
  // The DAO funds a delegator by transfer, and providing liquidity for the incentives contract stakes it.
  const payee = known.network.contractAt(normal(String(value)));
  const stakes = isDelegator(payee) || (path[0] === "provide" && payee === "incentives");
  const warning =
    RECIPIENTS.includes(String(path.at(-1))) && !stakes
      ? lossWarning(known.network, String(value))
      : undefined;
  // The descriptions of the chain's own messages are written for programmers.
  return {
    label,
    text,
    doc: address === "" ? undefined : doc,
    param,
    warning,
    inner: innerOf(known, field, address),
  };
}

function innerOf(known: Known, { type, path, value, beside }: Field, address: string): Reading | undefined {
  if (type === "CosmosMsg") return readMessage(known, value);
  if (type !== "Binary" || typeof value !== "string") return undefined;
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

/** Whether a message, or one within it, goes to a contract that an earlier one migrates. */
export const followsMigration = ({ readers = [], rows }: Reading, earlier: Reading[]): boolean =>
  earlier.some(({ migrates }) => migrates !== undefined && readers.includes(migrates)) ||
  rows.some(({ inner }) => inner && followsMigration(inner, earlier));

/** What messages do to the parameters of one contract, in order. */
export const changesOf = (readings: Reading[], contract: string | undefined): Change[] =>
  readings.flatMap(({ change }) => (change !== undefined && change.contract === contract ? change : []));
