import type { Asset } from "./network.js";
import { bankBalances, contractQuery, mapQuery, type Query } from "./query.js";
import { decodeFields, encodeFields, toText } from "./wire.js";

/** An account's cw20 balance. */
export const tokenBalance = (address: string, token: string): Query<bigint> =>
  mapQuery(contractQuery<{ balance: string }>(token, { balance: { address } }), (it) => BigInt(it.balance));

/** An account's spendable balance: tokens and coins together, where it has both. */
export function balance(address: string, { id, coin }: Asset): Query<bigint> {
  if ("native" in id) return mapQuery(bankBalances(address), (all) => all.get(id.native) ?? 0n);
  const tokens = tokenBalance(address, id.cw20);
  if (coin === undefined) return tokens;
  const { path, data, read, shownAs } = tokens;
  const key = `${tokens.key} and ${coin}`;
  // As a second page, the coins come from the same block, so a conversion is never counted twice.
  const more = (held: bigint): Query<bigint> => ({
    key,
    shownAs,
    path: "/cosmos.bank.v1beta1.Query/Balance",
    data: encodeFields(address, coin),
    read(bytes) {
      const found = decodeFields(bytes).get(1)?.[0];
      return held + BigInt(toText(found && decodeFields(found).get(2)?.[0]));
    },
  });
  return { key, path, data, read, shownAs, more };
}
