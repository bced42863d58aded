// JSON that a contract and the browser read alike.

export type Json = Record<string, unknown>;
export const isObject = (value: unknown): value is Json =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Says why the app cannot tell how a contract reads a message. */
export class Undecodable extends Error {}

/** Strings, brackets, colons and numbers of valid JSON. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]:]|-?\d[\d.eE+-]*/g;
const MAX_DEPTH = 64;

/** Like `JSON.parse`, but throws `Undecodable` where that would drop or change something. */
export function parseExact(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new Undecodable("It is not JSON.");
  }
  const open: Set<string>[] = [];
  let string = "";
  for (const [token] of text.matchAll(TOKEN)) {
    if (token === "{" || token === "[") {
      if (open.push(new Set()) > MAX_DEPTH) throw new Undecodable("It is nested too deeply.");
    } else if (token === "}" || token === "]") open.pop();
    else if (token === ":") {
      if (open.at(-1)?.has(string)) throw new Undecodable("It names a field twice.");
      open.at(-1)?.add(string);
    } else if (token.startsWith('"')) {
      string = JSON.parse(token);
      if (/\p{Cs}/u.test(string)) throw new Undecodable("It has text that is not Unicode.");
    } else if (!Number.isSafeInteger(Number(token)) || String(Number(token)) !== token) {
      throw new Undecodable(`${token} is not a plain whole number below 2^53.`);
    }
  }
  return value;
}

/** Turns integers that `JSON.parse` would round into strings. */
export const quoteLargeIntegers = (text: string) =>
  text.replace(TOKEN, (token) =>
    /^\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token,
  );
