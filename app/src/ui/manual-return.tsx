import type { ConnectedChain } from "mars-sdk";

import type { Limit } from "../actions/limit";
import { useAccount, useApp } from "./hooks";
import { Rulers } from "./ruler";

/** How to bring tokens back with a wallet of the other chain, whose node the app does not know. */
export function ManualReturn({ chain, limits }: { chain: ConnectedChain; limits: Limit[] }) {
  const { network } = useApp();
  const address = useAccount()?.address;
  return (
    <div className="desk">
      <section className="slip stack">
        <p>
          Use a wallet that shows {chain.chainId}, such as Keplr. Choose its IBC transfer, and send the tokens
          over the channel that they came through:
        </p>
        <dl className="facts-list">
          <div>
            <dt>Channel on {chain.chainId}</dt>
            <dd>{[...new Set(chain.channels.map(({ there }) => there.channel))].join(" or ")}</dd>
          </div>
          <div>
            <dt>Receiver</dt>
            <dd className="address">{address ?? `your address on ${network.file.chain_id}`}</dd>
          </div>
        </dl>
        <p className="dim">Leave the memo empty. What cannot be paid out here is refunded there.</p>
      </section>
      <section className="limits">
        <Rulers limits={limits} used={{}} />
      </section>
    </div>
  );
}
