import { useState } from "react";

import { acceptedAssets } from "../actions/exchange";
import { type Entrance, entrances, type Order, throughGateway } from "../actions/gateway";
import { turned } from "../actions/transfer";
import { chainName } from "../chain/name";
import { Funding } from "../features/account/funding";
import { Answer, together } from "../features/figures/answer";
import { ExchangeForm } from "../features/forms/exchange";
import { ChainChoice, Elsewhere, useReach } from "../features/transfers/other-chains";
import { Outbox } from "../features/transfers/outbox";
import { Transfers } from "../features/transfers/transfers";
import { t } from "../i18n";
import { type App, useAccount, useAnswer, useApp, useTitle } from "../state/hooks";
import { Tabs } from "../ui/tabs";

const WAYS = { mint: t("Mint"), sell: t("Sell") };

export default function Gateway() {
  useTitle(t("USDM from another chain"));
  const { network } = useApp();
  const answer = together(useReach(), useAnswer(network.query("treasury", { assets: {} })));
  return (
    <>
      <Answer of={answer} height="30rem">
        {([{ chains }, { assets }]) => (
          <Desk all={entrances(network, chains, acceptedAssets(network, assets))} />
        )}
      </Answer>
      <Outbox />
    </>
  );
}

function Desk({ all }: { all: Entrance[] }) {
  const home = useApp();
  const owner = useAccount()?.address;
  const [way, setWay] = useState<Order["way"]>("mint");
  const [chosen, choose] = useState("");
  const ids = all.map(({ other }) => other.file.chain_id);
  const entrance = all[ids.indexOf(chosen)] ?? all[0];
  if (entrance === undefined) {
    return (
      <div className="empty">
        <h1>{t("USDM from another chain")}</h1>
        <p>{t("No other chain is configured for minting yet.")}</p>
        <div className="narrow">
          <Funding />
        </div>
      </div>
    );
  }
  const { file } = entrance.other;
  const chain = chainName(entrance.other);
  return (
    <>
      <div className="lead">
        <h1>
          {way === "mint" ? t("Mint USDM from {chain}", { chain }) : t("Sell USDM from {chain}", { chain })}
        </h1>
        <div className="row">
          <ChainChoice ids={ids} chosen={file.chain_id} choose={choose} />
          <Tabs name={t("Direction")} of={WAYS} chosen={way} choose={setWay} />
        </div>
      </div>
      <Elsewhere file={file}>
        {owner && <Form key={file.chain_id + way} home={home} entrance={entrance} way={way} owner={owner} />}
      </Elsewhere>
    </>
  );
}

type Props = Omit<Order, "receiver"> & { home: App; entrance: Entrance };

/** Runs on the other chain. */
function Form({ home, entrance, way, owner }: Props) {
  const sender = useAccount()?.address;
  const [back, setBack] = useState(way === "sell");
  const chains = { here: chainName(home.network), there: chainName(entrance.other) };
  const exchange = throughGateway(home.network, entrance, {
    way,
    owner,
    receiver: back ? sender : undefined,
  });
  return (
    <div className="desk">
      <ExchangeForm exchange={{ ...exchange, quotedBy: home.live }} place="gateway" secondary>
        <div className="field">
          <label className="tick">
            <input type="checkbox" checked={back} onChange={(event) => setBack(event.target.checked)} />{" "}
            {t("Receive it on {there} instead of {here}", chains)}
          </label>
          <div className="under address">{back ? sender : owner}</div>
        </div>
      </ExchangeForm>
      <section className="limits">
        <p>
          {t(
            "You sign one transfer on {there}, and need no coins on {here}. If the order fails, you are refunded in full on {there}.",
            chains,
          )}
        </p>
        <Transfers channels={[turned(entrance.channel)]} to={chains.here} other={home} names={home.network} />
      </section>
    </div>
  );
}
