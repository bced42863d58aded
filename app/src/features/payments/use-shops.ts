import type { Query } from "mars-sdk";
import type { MerchantResponse } from "mars-sdk/schema/payments";
import { decodeFields, encodeFields, toText } from "mars-sdk/wire";
import { type Answered, useAnswer, useAnswers, useApp } from "../../state/hooks";
import { useOwnIds } from "../../state/use-own-ids";
import { mapAnswer } from "../figures/answer";

const PAGE = 30;

/** The number of shops, from the contract's storage, because no query returns it. */
const shopCount = (contract: string): Query<number> => ({
  key: `count ${contract}`,
  path: "/cosmwasm.wasm.v1.Query/RawContractState",
  data: encodeFields(contract, "count"),
  read: (bytes) => Number(toText(decodeFields(bytes).get(1)?.[0])),
  shownAs: { contract, message: { raw: "count" } },
});

/** Whether a result of `useShops` is certain to leave none out. */
export const isEveryShop = (shops: MerchantResponse[]): boolean =>
  shops.length !== PAGE && shops.every(({ merchant }, at) => merchant === at + 1);

/**
 * Anyone can open thousands of shops. These are the first, the newest, and those that the account has opened or
 * changed, in order.
 */
export function useShops(): Answered<MerchantResponse[]> {
  const { network } = useApp();
  const page = (start_after: number, limit = PAGE) =>
    network.query("payments", { merchants: { start_after, limit } });
  const first = useAnswer(page(0));
  const hasMore = first.value?.merchants.length === PAGE;
  const count = useAnswer(hasMore ? shopCount(network.address("payments")) : undefined).value;
  const named = new Set(useOwnIds("merchant"));
  const others = useAnswers([
    ...[...named].filter((id) => id > PAGE).map((id) => page(id - 1, 1)),
    // Whole pages, so that the queries do not change with each new shop.
    ...(count ? [page(count - (count % PAGE) - PAGE, 2 * PAGE)] : []),
  ]);
  return mapAnswer(first, () => {
    const all = [first, ...others].flatMap(({ value }) => value?.merchants ?? []);
    return [...new Map(all.map((shop) => [shop.merchant, shop])).values()].sort(
      (a, b) => a.merchant - b.merchant,
    );
  });
}
