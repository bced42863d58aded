// Writes protobuf messages, as nodes answer.

type Value = number | string | Uint8Array;

const varint = (value: number): number[] =>
  value < 128 ? [value] : [(value & 127) | 128, ...varint(value >> 7)];

/** A message of numbers, texts and other messages, each with the number of its field. */
export const message = (...fields: [field: number, value: Value][]): Uint8Array =>
  Uint8Array.from(
    fields.flatMap(([field, value]) => {
      if (typeof value === "number") return [field << 3, ...varint(value)];
      const bytes = typeof value === "string" ? new TextEncoder().encode(value) : value;
      return [(field << 3) | 2, ...varint(bytes.length), ...bytes];
    }),
  );

const OPEN = 3;

/** An open channel between these ends, as `port/channel`. */
export const channel = (here: string, there: string, state = OPEN) => {
  const [[port, id], [otherPort, otherId]] = [here, there].map((end) => end.split("/")) as [
    string[],
    string[],
  ];
  const other = message([1, otherPort ?? ""], [2, otherId ?? ""]);
  return message([1, state], [2, 1], [3, other], [4, "connection-0"], [6, port ?? ""], [7, id ?? ""]);
};

/** The answer to `ChannelClientState` for a client of this chain. */
export const clientOf = (chainId: string) => {
  const state = message([1, chainId], [2, message([1, 1], [2, 3])]);
  const any = message([1, "/ibc.lightclients.tendermint.v1.ClientState"], [2, state]);
  return message([1, message([1, "07-tendermint-0"], [2, any])]);
};
