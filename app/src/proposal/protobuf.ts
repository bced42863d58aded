// Decodes untrusted protobuf. The decoder in mars-sdk trusts its input: it rounds large numbers, and reads the
// first of two values where the chain reads the last.

import { t } from "../i18n";
import { Undecodable } from "./json";

const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return UTF8.decode(bytes);
  } catch {
    return undefined;
  }
}

function malformed(): never {
  throw new Undecodable(t("Its encoding is invalid or ambiguous."));
}

/** The fields of a message, by number. Throws `Undecodable` rather than guess. */
export class Protobuf {
  private readonly fields: { number: number; value: bigint | Uint8Array }[] = [];

  /** `last` is the highest field number of the message's type. */
  constructor(bytes: Uint8Array, last = Number.POSITIVE_INFINITY) {
    let at = 0;
    const varint = (): bigint => {
      for (let value = 0n, shift = 0n; shift < 64n; shift += 7n) {
        const byte = bytes[at++] ?? malformed();
        value |= BigInt(byte & 127) << shift;
        if (byte < 128) return value < 2n ** 64n ? value : malformed();
      }
      return malformed();
    };
    const take = (size: number): Uint8Array => {
      at += size;
      return at > bytes.length ? malformed() : bytes.subarray(at - size, at);
    };
    while (at < bytes.length) {
      const tag = varint();
      const [number, kind] = [Number(tag >> 3n), tag & 7n];
      if (number === 0 || number > last || (kind !== 0n && kind !== 2n)) malformed();
      this.fields.push({ number, value: kind === 0n ? varint() : take(Number(varint())) });
    }
  }

  private values(number: number) {
    return this.fields.filter((field) => field.number === number).map(({ value }) => value);
  }

  repeated(number: number): Uint8Array[] {
    return this.values(number).map((value) => (typeof value === "bigint" ? malformed() : value));
  }

  bytes(number: number): Uint8Array {
    const [value = new Uint8Array(), second] = this.repeated(number);
    return second === undefined ? value : malformed();
  }

  text(number: number): string {
    return textOf(this.bytes(number)) ?? malformed();
  }

  integer(number: number): bigint {
    const [value = 0n, second] = this.values(number);
    return typeof value === "bigint" && second === undefined ? value : malformed();
  }
}
