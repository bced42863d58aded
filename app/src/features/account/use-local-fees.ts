import { tokenBalance } from "mars-sdk";
import { useEffect, useState } from "preact/compat";

import { useAccount, useAnswer, useApp, useTestChain } from "../../state/hooks";

/**
 * A plain `scripts/start` keeps USDM as tokens, which cannot pay fees. So that a phone works there as on the Mars
 * chain, a passkey wallet with USDM gets MARS from the chain's controls. Returns whether that is under way.
 */
export function useLocalFees(unfunded: boolean): boolean {
  const { live, network } = useApp();
  const [account, isLocal] = [useAccount(), useTestChain()];
  const [failed, fail] = useState(false);
  const applies = unfunded && isLocal && !failed && network.has("usdm") && !network.file.mars.convert;
  const address = applies && account?.wallet === "Passkey" ? account.address : undefined;
  const tokens = useAnswer(address ? tokenBalance(address, network.address("usdm")) : undefined).value;
  const recipient = tokens ? address : undefined;
  useEffect(() => {
    if (recipient === undefined) return;
    import("../../chain/faucet")
      .then(({ createCoins }) => createCoins(live, network, recipient, ["MARS"]))
      .then(() => live.refresh())
      .catch(() => fail(true));
  }, [recipient, live, network]);
  return recipient !== undefined;
}
