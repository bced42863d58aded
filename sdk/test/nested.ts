// Messages that are nested as deeply as a number of bytes allows.

/** The most that the chain takes in a proposal's messages, and about the most in a transaction, in bytes. */
export const PROPOSAL_BYTES = 60_000;
export const TRANSACTION_BYTES = 900_000;

const around = (open: string, close: string, depth: number): string =>
  `${open.repeat(depth)}1${close.repeat(depth)}`;
export const arrays = (depth: number): string => around("[", "]", depth);
export const objects = (depth: number): string => around('{"":', "}", depth);

/** Wraps a text again and again, as long as the result has at most `bytes` characters. */
export function wrapped(core: string, wrap: (inner: string) => string, bytes: number): string {
  let text = core;
  for (let next = wrap(text); next.length <= bytes; next = wrap(text)) text = next;
  return text;
}

/** A cw20 hook that carries another. */
const hook = (inner: string): string =>
  JSON.stringify({ receive: { sender: "mars1eve", amount: "1", msg: btoa(inner) } });

/** JSON of up to this many bytes. Each layer of the last two is shallow by itself. */
export const nestedJson = (bytes: number): Record<"arrays" | "objects" | "base64" | "strings", string> => ({
  arrays: arrays(Math.floor((bytes - 1) / 2)),
  objects: objects(Math.floor((bytes - 1) / 5)),
  base64: wrapped("{}", hook, bytes),
  strings: wrapped(arrays(100), (inner) => arrays(100).replace("1", () => JSON.stringify(inner)), bytes),
});

/** Unknown protobuf groups within one another. The chain ignores field 1025 of a transaction's body. */
export const groups = (depth: number): Uint8Array =>
  Uint8Array.from({ length: 4 * depth }, (_, at) => (at % 2 === 1 ? 0x40 : at < 2 * depth ? 0x8b : 0x8c));
