import { collateralTerms } from "mars-sdk";
import type { Params } from "mars-sdk/schema/fixed-income";
import type { Collateral } from "../../actions/loan-health";
import { type Answered, useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer, together } from "../figures/answer";

/** The assets that can secure a new loan on these terms. */
export function useCollateral(params: Params): Answered<Collateral[]> {
  const { network } = useApp();
  const accepted = useAnswer(network.query("fixed-income", { collateral: {} }));
  const open = (accepted.value?.collateral ?? []).flatMap((entry) => {
    const terms = collateralTerms(params, entry);
    return entry.open && terms ? { asset: network.assetOf(entry.asset), terms } : [];
  });
  const prices = usePrices(open.map(({ asset }) => asset));
  return mapAnswer(together(prices, accepted), ([prices]) => open.map((each) => ({ ...each, prices })));
}
