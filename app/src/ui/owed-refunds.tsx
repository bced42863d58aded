import { allOwed, type Network } from "mars-sdk";
import { useEffect, useState } from "react";

import type { Live } from "../chain/live";
import { formatExact } from "../money/amount";
import { ActionButton, ActionStatus } from "./action-button";
import { useAccount, useApp, useLive } from "./hooks";

/** What the bridge owes an account in a token. The contract lists debts by owner. */
async function owedTo(live: Live, network: Network, token: string, owner: string): Promise<bigint> {
  const { owed } = await live.query(allOwed(network, token));
  return BigInt(owed.find((entry) => entry.owner === owner)?.amount ?? 0);
}

/** Refunds of this account that could not be paid. */
export function OwedRefunds({ tokens }: { tokens: string[] }) {
  const { live, network } = useApp();
  const owner = useAccount()?.address;
  const height = useLive().block?.height;
  const [owed, set] = useState<{ token: string; amount: bigint }[]>([]);
  const asked = tokens.join();
  useEffect(() => {
    if (owner === undefined || height === undefined || asked === "") return;
    Promise.all(
      asked.split(",").map(async (token) => ({ token, amount: await owedTo(live, network, token, owner) })),
    ).then(
      (all) => set(all.filter(({ amount }) => amount > 0n)),
      () => {},
    );
  }, [live, network, owner, height, asked]);
  return (
    <>
      {owed.map(({ token, amount }) => {
        const { symbol, decimals } = network.assetOf({ cw20: token });
        return (
          <section key={token} className="stack">
            <p className="note">
              <b>
                {formatExact(amount, decimals)} {symbol} are owed to you.
              </b>{" "}
              A transfer did not arrive, and its refund could not be paid at once.
            </p>
            <ActionButton
              place="claim refund"
              statusElsewhere
              quiet
              calls={[{ contract: network.address("bridge"), msg: { claim: { token } } }]}
            >
              Claim {formatExact(amount, decimals)} {symbol}
            </ActionButton>
          </section>
        );
      })}
      <ActionStatus place="claim refund" />
    </>
  );
}
