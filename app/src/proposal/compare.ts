// Puts the old value beside each setting that a proposal changes.

import type { Network, Query } from "mars-sdk";
import type { Answer } from "../chain/live";
import { t } from "../i18n";
import { EMPTY_LIST, type Field, fieldsOf } from "./fields";
import { at, isObject, listAt, Undecodable } from "./json";
import { staysWhenOmitted } from "./omitted";
import { type Call, headingOf, labelOf, type Reading, type Row } from "./read";
import { type Setting, settingsOf } from "./settings";
import { shapeAt } from "./shapes";
import { formatText, type Path, type Place } from "./values";

type State = {
  network: Network;
  ask: (query: Query<unknown>) => Answer<unknown>;
  /** What the messages so far have set. `record` names a response, or one entry of its list. */
  writes: { record: string; path: string[]; value: unknown }[];
  /** Contracts that a message has called with an unknown effect. */
  unclear: string[];
};

const UNKNOWN = Symbol();
const LOADING = Symbol();
const wordFor = (missing: symbol) => (missing === LOADING ? "…" : t("unknown"));

/** The queries that `compare` asks, with repetitions. */
export const queriesFor = ({ call, undecoded, rows }: Reading): Query<unknown>[] => [
  ...(call && !undecoded ? settingsOf(call).map(({ query }) => query) : []),
  ...rows.flatMap(({ inner }) => (inner?.packed ? queriesFor(inner) : [])),
];

/** The same messages, with `before` in each row that changes a setting. */
export function compare(network: Network, readings: Reading[], ask: State["ask"]): Reading[] {
  const state = { network, ask, writes: [], unclear: [] };
  return readings.map((reading) => compareMessage(state, reading));
}

function compareMessage(state: State, reading: Reading): Reading {
  const { call, undecoded, submits } = reading;
  const within = submits ? { ...state, writes: [...state.writes], unclear: [...state.unclear] } : state;
  let rows = reading.rows.map((row) =>
    row.inner?.packed ? { ...row, inner: compareMessage(within, row.inner) } : row,
  );
  if (call && undecoded) state.unclear.push(call.address);
  else if (call) for (const setting of settingsOf(call)) rows = compareSetting(state, call, setting, rows);
  return { ...reading, rows };
}

function compareSetting(state: State, call: Call, setting: Setting, given: Row[]): Row[] {
  const { network } = state;
  const { rule, path, body } = setting;
  const { read, write } = recordOf(state, call, setting);
  if (rule.members !== undefined) {
    const old = read([rule.members]);
    const kept = addresses(old).filter((address) => !listAt(body, "remove").includes(address));
    const next = typeof old === "symbol" ? old : [...new Set([...kept, ...addresses(body.add)])];
    write([rule.members], next);
    const [before, text] = [formatMembers(network, old), formatMembers(network, next)];
    return [...given, { label: labelOf([rule.members]), path: [...path, rule.members], before, text }];
  }
  return Object.entries(rule.fields ?? {}).reduce((rows, [field, source]) => {
    const place = { network, contract: call.contract, path: [...path, ...field.split(".")], beside: body };
    const value = at(body, ...field.split("."));
    if (value == null && staysWhenOmitted(place)) return rows;
    const old = read(source.split("."));
    if (!rule.deferred) write(source.split("."), value);
    return withOld(rows, place, old, rule.identity === undefined ? [] : positions(rule.identity, old, value));
  }, given);
}

/** The position from 1 of each old entry among the new ones. Those that are dropped come after them. */
function positions(identity: string, old: unknown, next: unknown): number[] {
  const key = (entry: unknown) => JSON.stringify(at(entry, identity));
  const [before, after] = [listAt(old).map(key), listAt(next).map(key)];
  const order = [...after, ...before.filter((each) => !after.includes(each))];
  return before.map((each) => order.indexOf(each) + 1);
}

const addresses = (members: unknown) => listAt(members).map((each) => String(at(each, "address") ?? each));

function formatMembers(network: Network, members: unknown): string {
  if (typeof members === "symbol") return wordFor(members);
  const names = addresses(members).map((address) => formatText(network, address));
  return names.join(", ") || EMPTY_LIST;
}

const startsWith = (path: Path, prefix: Path) => prefix.every((part, index) => path[index] === part);

const withValue = (whole: unknown, [name, ...rest]: string[], value: unknown): unknown =>
  name === undefined
    ? value
    : { ...(isObject(whole) && whole), [name]: withValue(at(whole, name), rest, value) };

/** Access to a setting's values, as the earlier messages leave them. */
function recordOf({ ask, writes, unclear }: State, { address }: Call, { rule, body, query }: Setting) {
  if (unclear.includes(address)) return { read: () => UNKNOWN, write() {} };
  const keys = Object.entries(rule.keys ?? {});
  const key = JSON.stringify(keys.map(([field]) => body[field]));
  const matches = (entry: unknown) =>
    JSON.stringify(keys.map(([, path]) => at(entry, ...path.split(".")))) === key;
  const { value: response, error } = ask(query);
  const current = rule.list === undefined ? response : listAt(response, rule.list).find(matches);
  const record = query.key + key;
  return {
    read(path: string[]): unknown {
      const own = writes.filter((write) => write.record === record);
      const isWritten = own.some((write) => startsWith(path, write.path));
      if (!isWritten && error !== undefined) return UNKNOWN;
      if (!isWritten && response === undefined) return LOADING;
      const latest = own.reduce((whole, write) => withValue(whole, write.path, write.value), current);
      return at(latest, ...path);
    },
    write: (path: string[], value: unknown) => writes.push({ record, path, value }),
  };
}

/** A message that removes a value has no field for it. The type and label are those of the message that sets it. */
const SETTERS: Record<string, string> = { remove_source: "set_source", clear_admin: "update_admin" };

type Leaf = Pick<Field, "path" | "text">;

function leavesOf(old: unknown, place: Place): Leaf[] | symbol {
  if (typeof old === "symbol") return old;
  const shape = shapeAt(place.contract, place.path);
  // A parameter that is not stored has the meaning of an omitted one.
  if (old == null && !(place.path[0] === "update_params" && shape.optional)) return [];
  // A pool reports its amplification as a decimal.
  if (shape.kind === "integer" && typeof old === "string") return [{ path: place.path, text: old }];
  try {
    return fieldsOf(old, shape, place).filter(({ ignored }) => !ignored);
  } catch (error) {
    if (error instanceof Undecodable) return UNKNOWN;
    throw error;
  }
}

/** Gives the rows of one field their old values, and adds a row for each value that vanishes. `moves` reorders a list. */
function withOld(rows: Row[], place: Place, old: unknown, moves: number[]): Row[] {
  const root = place.path.map((part) => SETTERS[part] ?? part);
  const moved = ({ path, text }: Leaf): Leaf => ({
    path: path.map((part, depth) => (depth === root.length && moves[Number(part) - 1]) || part),
    text,
  });
  const found = leavesOf(old, { ...place, path: root });
  const leaves = typeof found === "symbol" ? found : found.map(moved);
  const own = rows.filter(({ path = [], ignored }) => !ignored && startsWith(path, root));
  const before = (path: Path) => {
    if (typeof leaves === "symbol") return wordFor(leaves);
    const leaf = leaves.find((each) => startsWith(each.path, path));
    if (leaf === undefined) return t("none");
    // The parts of a group that is removed have their own rows.
    return leaf.path.length === path.length ? leaf.text : undefined;
  };
  const all =
    typeof leaves === "symbol" || leaves.length === 0 ? [{ path: root, text: before(root) }] : leaves;
  const vanished = all.filter((leaf) => !own.some(({ path = [] }) => startsWith(path, leaf.path)));
  return [
    ...rows.map((row) => (own.includes(row) ? { ...row, before: before(row.path ?? []) } : row)),
    ...vanished.map(({ path, text }) => ({
      ...headingOf(place.contract, path, place.contract === "" ? 2 : 1),
      before: text,
      text: t("none"),
    })),
  ];
}
