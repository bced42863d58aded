import { findEvents } from "mars-sdk";
import { type RemoteRoute, showRemoteAddress } from "mars-sdk/hyperlane";
import type { Events } from "mars-sdk/schema/events";
import { useRef } from "preact/compat";
import { searchTransactions } from "../../chain/history";
import { chainName } from "../../chain/name";
import { titleCase } from "../../chain/words";
import { formatUsdm, inWords } from "../../hyperlane/words";
import { rich, t } from "../../i18n";
import { type App, useApp, useLoad } from "../../state/hooks";
import { Row } from "../../ui/row";
import { ErrorNote } from "../figures/error-note";
import { TransferList, useHistory } from "../transfers/transfers";
import { EVERY, type Evm } from "./use-evm";

type Sent = Events["mars_route_sent"] & { hash: string };
type Props = { route: RemoteRoute; evm: Evm };

async function sentOver({ live, network }: App, { domain }: RemoteRoute, sender: string): Promise<Sent[]> {
  const contract = network.address("hyperlane");
  const type = "wasm-mars_route_sent";
  const query =
    `${type}.sender='${sender}' AND ${type}.domain='${domain}' AND ${type}._contract_address='${contract}'` as const;
  return (await searchTransactions(live, query)).flatMap(({ hash, tx_result }) =>
    findEvents(tx_result.events, contract, "mars_route_sent")
      .filter((event) => event.sender === sender && Number(event.domain) === domain)
      .map((event) => ({ ...event, hash })),
  );
}

/** An account's transfers over a route. They come from the chain, so a reload or another device loses none. */
export function SentList({ route, evm, sender }: Props & { sender: string }) {
  const app = useApp();
  const sent = useHistory(["sent over", route.domain, sender], () => sentOver(app, route, sender));
  return (
    <TransferList of={sent} to={titleCase(route.name)}>
      {(each) => (
        <li key={each.message_id}>
          <Outbound route={route} evm={evm} sent={each} />
        </li>
      )}
    </TransferList>
  );
}

/** Hyperlane sends no acknowledgement, so only the other chain can say that a transfer has arrived. */
function Outbound({ route, evm: { chain }, sent }: Props & { sent: Sent }) {
  const { network } = useApp();
  const [amount, to] = [formatUsdm(sent.amount), titleCase(route.name)];
  const arrived = useRef(false);
  const { value, cause } = useLoad(
    ["delivered", sent.message_id],
    chain && !arrived.current ? () => chain.token.delivered(sent.message_id).catch(inWords(to)) : undefined,
    { every: EVERY },
  );
  arrived.current ||= value === true;
  return (
    <div className="journey">
      <p className="dim">{t("{amount} to {to}, from {from}", { amount, to, from: chainName(network) })}</p>
      <p>
        {arrived.current ? (
          <b>{t("{amount} arrived on {to}", { amount, to })}</b>
        ) : chain === undefined ? (
          rich("<b>Sent</b> Connect a wallet on {to} to see whether it has arrived.", { to })
        ) : (
          cause === undefined && (value === undefined ? "…" : <b>{t("On its way")}</b>)
        )}
      </p>
      <ErrorNote of={cause} />
      <dl className="facts-list">
        <Row name={t("Recipient")} value={showRemoteAddress(sent.recipient)} />
        <Row name={t("Transaction")} value={sent.hash} />
      </dl>
    </div>
  );
}
