// Where a voucher's coins are locked, according to this chain's own records.

import { toBech32 } from "@cosmjs/encoding";
import { sha256 } from "@noble/hashes/sha2.js";
import { originOf, type Querier, type Query, TRANSFER_PORT } from "mars-sdk";
import { decodeFields, encodeFields, toText } from "mars-sdk/wire";
import { voucher } from "../../actions/channels";

/** The other end of a voucher's last hop, and the coin's denom there. */
export type Source = { chainId: string; channel: string; denom: string };

const COMETBFT_CLIENT = "/ibc.lightclients.tendermint.v1.ClientState";

/** Reads a text of a response, by the numbers of the fields that lead to it. */
type TextAt = (...fields: number[]) => string;

export const textsOf = (path: string, ...request: string[]): Query<TextAt> => ({
  key: `${path} ${request}`,
  path,
  data: encodeFields(...request),
  read:
    (bytes) =>
    (...fields) =>
      toText(fields.reduce((outer, field) => decodeFields(outer).get(field)?.[0] ?? new Uint8Array(), bytes)),
  shownAs: { message: { [path]: request } },
});

/** Undefined unless that end is a channel of the transfer module, on a chain with CometBFT. */
export async function sourceOf(chain: Querier, denom: string): Promise<Source | undefined> {
  const { base, channels } = await originOf(chain, denom);
  const [last, before, ...earlier] = channels;
  if (!last?.channel.startsWith("channel-")) return undefined;
  const ask = (method: string): Promise<TextAt> =>
    chain.query(textsOf(`/ibc.core.channel.v1.Query/${method}`, last.port, last.channel));
  const [end, client] = await Promise.all([ask("Channel"), ask("ChannelClientState")]);
  const [port, channel, clientType] = [end(1, 3, 1), end(1, 3, 2), client(1, 2, 1)];
  if (port !== TRANSFER_PORT || clientType !== COMETBFT_CLIENT) return undefined;
  const path = [...earlier.flatMap((hop) => [hop.port, hop.channel]), base].join("/");
  return { chainId: client(1, 2, 2, 1), channel, denom: before ? voucher(before, path) : base };
}

/** Derived as in ibc-go, so that a node cannot name a richer account. */
export const escrowAccount = ({ channel }: Source, prefix: string): string =>
  toBech32(prefix, sha256(new TextEncoder().encode(`ics20-1\0${TRANSFER_PORT}/${channel}`)).slice(0, 20));
