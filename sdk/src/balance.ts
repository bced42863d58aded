import type { Asset } from "./network.js";
import { contractQuery, mapQuery, type Query } from "./query.js";
import { decodeFields, encodeFields, toText } from "./wire.js";

/** An account's cw20 balance. */
export const tokenBalance = (address: string, token: string): Query<bigint> =>
  mapQuery(contractQuery<{ balance: string }>(token, { balance: { address } }), (it) => BigInt(it.balance));

const coinBalance = (address: string, denom: string, added = 0n): Query<bigint> => ({
  key: `coin ${address} ${denom}`,
  path: "/cosmos.bank.v1beta1.Query/Balance",
  data: encodeFields(address, denom),
  read(bytes) {
    const found = decodeFields(bytes).get(1)?.[0];
    return added + BigInt(toText(found && decodeFields(found).get(2)?.[0]));
  },
  shownAs: { message: { bank: { balance: { address, denom } } } },
});

/** An account's spendable balance: tokens and coins together, where it has both. */
export function balance(address: string, { id, coin }: Asset): Query<bigint> {
  if ("native" in id) return coinBalance(address, id.native);
  const tokens = tokenBalance(address, id.cw20);
  if (coin === undefined) return tokens;
  const { path, data, read, shownAs } = tokens;
  // As a second page, the coins come from the same block, so a conversion is never counted twice.
  const more = (held: bigint) => coinBalance(address, coin, held);
  return { key: `${tokens.key} and ${coin}`, path, data, read, shownAs, more };
}
