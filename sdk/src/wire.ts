// The part of protobuf that queries need. Read-only pages then do not have to load CosmJS.

import { parseJson } from "./json.js";

const utf8 = new TextEncoder();
const text = new TextDecoder();

function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push((rest & 127) | 128);
  return [...bytes, rest];
}

export const toHex = (bytes: Iterable<number>) =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

/** A message of strings, bytes or numbers: field 1, field 2 and so on; in hexadecimal digits. */
export function encodeFields(...fields: (string | Uint8Array | number)[]): string {
  return toHex(
    fields.flatMap((field, index) => {
      if (typeof field === "number") return [(index + 1) << 3, ...varint(field)];
      const value = typeof field === "string" ? utf8.encode(field) : field;
      return [((index + 1) << 3) | 2, ...varint(value.length), ...value];
    }),
  );
}

const NUMBER = 0;
const FIXED_64 = 1;
const BYTES = 2;
const GROUP_START = 3;
const GROUP_END = 4;
const FIXED_32 = 5;

/**
 * The fields of a message by number, in order. No message that we read has groups or numbers of a fixed size, but the
 * chain lets a sender add them to a transaction, so they are skipped.
 */
function* fieldsOf(bytes: Uint8Array): Generator<[field: number, value: number | Uint8Array]> {
  let at = 0;
  const number = () => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = bytes[at++];
      if (byte === undefined) throw new Error("The node's answer ends too early.");
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  };
  for (let groups = 0; at < bytes.length; ) {
    const tag = number();
    const kind = tag & 7;
    let value: number | Uint8Array | undefined;
    if (kind === NUMBER) value = number();
    else if (kind === BYTES) {
      const size = number();
      value = bytes.subarray(at, at + size);
      at += size;
    } else if (kind === FIXED_64) at += 8;
    else if (kind === FIXED_32) at += 4;
    else if (kind === GROUP_START) groups++;
    else if (kind === GROUP_END && groups > 0) groups--;
    else throw new Error("The node's answer has a field of an unknown kind.");
    if (value !== undefined && groups === 0) yield [tag >>> 3, value];
  }
}

/** The string, bytes and message fields of a message, by number and in order. */
export function decodeFields(bytes: Uint8Array): Map<number, Uint8Array[]> {
  const fields = new Map<number, Uint8Array[]>();
  for (const [field, value] of fieldsOf(bytes)) {
    if (typeof value === "number") continue;
    const values = fields.get(field) ?? [];
    values.push(value);
    fields.set(field, values);
  }
  return fields;
}

/** A numeric field of a message; 0 if it is absent. */
export function decodeNumber(bytes: Uint8Array, wanted: number): number {
  for (const [field, value] of fieldsOf(bytes)) {
    if (field === wanted && typeof value === "number") return value;
  }
  return 0;
}

/** Decodes hex, which must have an even number of digits. */
export const fromHex = (digits: string) =>
  Uint8Array.from(digits.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
export const fromBase64 = (encoded: string) => Uint8Array.from(atob(encoded), (char) => char.charCodeAt(0));
export const toBase64 = (bytes: Uint8Array) =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
export const toText = (bytes?: Uint8Array) => text.decode(bytes);

/** JSON in the form in which contracts carry messages. */
export const encodeMessage = (message: object) => toBase64(utf8.encode(JSON.stringify(message)));
export const decodeMessage = (encoded: string): unknown => parseJson(toText(fromBase64(encoded)));
