import { attributesOf, type Event, type Network } from "mars-sdk";
import { describe } from "../../chain/describe";
import { packetsIn } from "../../chain/packets";
import { t } from "../../i18n";
import { formatCount } from "../../money/amount";
import { useAccount, useApp } from "../../state/hooks";
import type { Progress } from "../../wallet/transactions";
import { ShowToken } from "../account/show-token";
import { useDropNames } from "../distribution/use-drops";
import { Journey } from "./journey";
import { Receipt } from "./receipt";
import { Reference } from "./reference";

/** What a transaction did. One that sent something to another chain is not over until that arrives. */
export default function Done({ step: { events, hash, height } }: { step: Progress & { stage: "done" } }) {
  const { network } = useApp();
  const you = useAccount()?.address;
  const drops = useDropNames(events);
  const block = <Reference hash={hash}>{t("Block {height}", { height: formatCount(height) })}</Reference>;
  const [packet] = packetsIn(events);
  if (packet) {
    return (
      <div className="note" role="status">
        <Journey packet={packet} />
        <Receipt events={events.filter(({ type }) => type === "tx")} />
        <span className="row">{block}</span>
      </div>
    );
  }
  const told = describe(network, events, you, drops);
  return (
    <div className="note good" role="status">
      <b>{told.length > 0 ? `${told.join(". ")}.` : t("Done.")}</b>
      <Receipt events={events} />
      <span className="row">
        {block}
        {received(network, events, you).map(({ token, symbol }) => (
          <ShowToken key={token} token={token} name={symbol} />
        ))}
      </span>
    </div>
  );
}

/** The tokens of the protocol that the account got. */
function received(network: Network, events: Event[], you: string | undefined) {
  return network.assets.flatMap(({ id, symbol }) => {
    if (!("cw20" in id)) return [];
    const got = events.some((event) => {
      const { _contract_address, to } = attributesOf(event);
      return event.type === "wasm" && _contract_address === id.cw20 && to === you;
    });
    return got ? { token: id.cw20, symbol } : [];
  });
}
