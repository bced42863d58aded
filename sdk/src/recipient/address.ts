// Addresses for which nobody has a key. Pages load this early, so it decodes them without a library.

const BECH32_DIGITS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const BASE58_DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
const SOLANA_INCINERATOR = "1nc1nerator11111111111111111111111111111111";
const SIXTEEN_ZERO_BYTES = /^(..)*0{32}/;

/** The first 20 bytes of each name's SHA-256. `gov` is not among them, because it can spend by proposal. */
const MODULES: Record<string, string> = {
  bonded_tokens_pool: "4fea76427b8345861e80a3540a8a9d936fd39391",
  distribution: "93354845030274cd4bf1686abd60ab28ec52e1a7",
  fee_collector: "f1829676db577682e944fc3493d451b67ff3e29f",
  interchainaccounts: "67d77474ca8e3a5812de323a28d7c6da6b3e4f29",
  mint: "dc6f17bbec824fff8f86587966b2047db6ab7367",
  nft: "b8cb100b12807bd8a8267800477ee5ba4bd387e8",
  not_bonded_tokens_pool: "5911b844d7bc224654fe0dcd16babd2d253f2fdf",
  protocolpool: "0f07373477457de1bf2cb40eba76fec1d7760e10",
  protocolpool_escrow: "896502eafc62cef7f5e308e7068072893726fddd",
  transfer: "27f576cafbb263ed44be8bd094f66114da268777",
  wasm: "336154bf67f765f8f75d16a0accee61b5ee5f6a7",
};

const numberOf = (text: string, digits: string): bigint =>
  [...text].reduce((sum, digit) => sum * BigInt(digits.length) + BigInt(digits.indexOf(digit)), 0n);

/** The 20 or 32 bytes of a bech32 address, in hex. The checksum is not verified. */
export function bech32Bytes(text: string): string | undefined {
  const data = /^.+1([02-9ac-hj-np-z]{32}|[02-9ac-hj-np-z]{52})[^1]{6}$/.exec(text.toLowerCase())?.[1];
  if (data === undefined) return undefined;
  const bits = 5 * data.length;
  const padding = bits % 8;
  return (numberOf(data, BECH32_DIGITS) >> BigInt(padding)).toString(16).padStart((bits - padding) / 4, "0");
}

/** Leaves out the twelve zero bytes with which Hyperlane pads an address of 20. Its messages have no `0x`. */
const hexBytes = (text: string): string | undefined =>
  /^(?:0x|(?=.{64}$))(?:0{24})?([\da-f]{40}|[\da-f]{64})$/.exec(text.toLowerCase())?.[1];

function base58Bytes(text: string): string | undefined {
  if (!/^[1-9A-HJ-NP-Za-km-z]{32,44}$/.test(text)) return undefined;
  return numberOf(text, BASE58_DIGITS).toString(16).padStart(64, "0");
}

/**
 * Whether an address in bech32, hex or base58 is one for which nobody can have a key: its bytes contain 16 zeros in a
 * row, as in `0x000…dEaD`, or it is Solana's incinerator.
 */
export function isBurnAddress(text: string): boolean {
  const address = text.trim();
  const bytes = hexBytes(address) ?? bech32Bytes(address) ?? base58Bytes(address) ?? "";
  return bytes === base58Bytes(SOLANA_INCINERATOR) || SIXTEEN_ZERO_BYTES.test(bytes);
}

/** The name of the chain's module that has this address, unless it can spend what it receives. */
export function moduleAt(address: string): string | undefined {
  const bytes = bech32Bytes(address);
  return Object.keys(MODULES).find((name) => MODULES[name] === bytes);
}
