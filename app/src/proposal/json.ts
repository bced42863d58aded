// JSON as a contract reads it. `JSON.parse` will not do: in a field that it ignores, a contract accepts much that
// is not JSON, and elsewhere it refuses what the browser would round or drop.

import { MAX_JSON_DEPTH } from "mars-sdk";
import { t } from "../i18n";

/** A value that fits no type, so it can only stand in an ignored field. */
export class Irregular {
  readonly source: string;
  readonly problem: string;

  constructor(source: string, problem: string) {
    this.source = source;
    this.problem = problem;
  }

  toJSON = () => this.source;
}

export type Json = Record<string, unknown>;
export const isObject = (value: unknown): value is Json =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Irregular);

/** The value at a path of field names, if there is one. */
export const at = (value: unknown, ...path: string[]): unknown =>
  path.reduce((inner, name) => (isObject(inner) ? inner[name] : undefined), value);

export function listAt(value: unknown, ...path: string[]): unknown[] {
  const found = at(value, ...path);
  return Array.isArray(found) ? found : [];
}

/** Says why the app cannot tell how a contract reads a message. */
export class Undecodable extends Error {}

const SPACE = /[ \t\r\n]*/y;
const STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/sy;
/** A contract skips anything else up to the next delimiter, even quotes and opening brackets. */
const BARE = /[^",}\]][^,}\]]*/y;
const PLAIN = /^(true|false|null|0|-?[1-9]\d*)[ \t\r\n]*$/;
const UTF8 = new TextDecoder("utf-8", { fatal: true });

function stringOf(source: string): string | undefined {
  try {
    const quoted = UTF8.decode(Uint8Array.from(source, (byte) => byte.charCodeAt(0)));
    const text: string = quoted.includes("\\") ? JSON.parse(quoted) : quoted.slice(1, -1);
    return /\p{Cs}/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

function notJson(): never {
  throw new Undecodable(t("It is not JSON."));
}

/** Parses bytes, one per character, as `atob` gives them. */
export function parseBytes(
  bytes: string,
  irregular = (source: string, problem: string) => new Irregular(source, problem),
): unknown {
  let at = 0;

  function match(pattern: RegExp): string | undefined {
    pattern.lastIndex = at;
    const found = pattern.exec(bytes)?.[0];
    at += found?.length ?? 0;
    return found;
  }

  function take(pattern: RegExp): string | undefined {
    match(SPACE);
    return match(pattern);
  }

  function object(depth: number): Json {
    const fields = new Map<string, unknown>();
    while (!take(/}/y)) {
      if (fields.size > 0 && !take(/,/y)) notJson();
      const key = take(STRING) ?? notJson();
      const name = stringOf(key) ?? irregular(key, "is not valid text").source;
      if (!take(/:/y)) notJson();
      const from = at;
      const each = value(depth);
      fields.set(name, fields.has(name) ? irregular(bytes.slice(from, at), "is named twice") : each);
    }
    return Object.fromEntries(fields);
  }

  function list(depth: number): unknown {
    const from = at - 1;
    const items: unknown[] = [];
    let regular = true;
    while (!take(/]/y)) {
      const first = items.length === 0;
      if (Boolean(take(/,/y)) === first) regular = false;
      items.push(value(depth));
    }
    return regular ? items : irregular(bytes.slice(from, at), "has a misplaced comma");
  }

  function value(depth: number): unknown {
    if (depth > MAX_JSON_DEPTH) throw new Undecodable(t("It is nested too deeply."));
    if (take(/{/y)) return object(depth + 1);
    if (take(/\[/y)) return list(depth + 1);
    const string = take(STRING);
    if (string !== undefined) return stringOf(string) ?? irregular(string, "is not valid text");
    const bare = take(BARE) ?? notJson();
    const exact = PLAIN.test(bare) && Number.isSafeInteger(Number(JSON.parse(bare)));
    return exact ? JSON.parse(bare) : irregular(bare, "is neither text nor a plain whole number below 2^53");
  }

  const whole = value(0);
  return take(/./sy) ? notJson() : whole;
}

/** Like `JSON.parse`, but throws `Undecodable` where that would drop or change something. */
export const parseExact = (text: string) =>
  parseBytes(
    Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""),
    notJson,
  );

const STRING_OR_NUMBER = new RegExp(`${STRING.source}|-?\\d[\\d.eE+-]*`, "g");

/** Turns integers that `JSON.parse` would round into strings. */
export const quoteLargeIntegers = (text: string) =>
  text.replace(STRING_OR_NUMBER, (token) =>
    /^\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token,
  );
