// A transfer from the current chain, followed to a receipt that says what arrived where.

import { type Asset, type Event, findEvents, Network, TRANSFER_PORT } from "mars-sdk";
import { useRef } from "preact/compat";
import { voucher } from "../../actions/channels";
import { explain, explainFailure } from "../../actions/explain";
import { invoiceAmount, invoiceName } from "../../actions/pay-invoice";
import { formatAmount } from "../../actions/preview";
import { chainName } from "../../chain/name";
import {
  deadlineOf,
  type Fate,
  fateOf,
  isBlockedByIssuer,
  orderOf,
  type Packet,
  packetsIn,
  refusalOf,
} from "../../chain/packets";
import { fileOf, withNode } from "../../chain/reach";
import { rich, t } from "../../i18n";
import { formatTime } from "../../money/time";
import { type Answered, type App, useAccount, useApp, useLoad, useNow } from "../../state/hooks";
import { useReach } from "../../state/use-reach";
import { Row } from "../../ui/row";
import { appOf, OnChain, useHome } from "../account/other-chains";
import { ErrorNote } from "../figures/error-note";
import { useFreezes } from "../treasury/use-freezes";

/** How often a transfer that is on its way is looked up, in milliseconds. */
const EVERY = 3_000;

/** `network` is known if the network file describes the chain, and `app` if it also names a node. */
type Destination = { name: string; network?: Network | undefined; app?: App | undefined };

function useDestination(packet: Packet | undefined): Destination | undefined {
  const app = useApp();
  const { home, network } = app;
  const { value, error } = useReach(home === undefined);
  if (home) return { name: chainName(home.network), network: home.network, app: home };
  if (value === undefined && error === undefined) return undefined;
  const id = value?.chains.find(({ channels }) =>
    channels.some(({ here }) => here.channel === packet?.channel),
  )?.chainId;
  if (id === undefined) return { name: t("the other chain") };
  const file = fileOf(network, value?.spendable ?? [], id);
  return {
    name: chainName(network, id),
    network: file && new Network(file),
    app: file && withNode(network, id) && appOf(app, file),
  };
}

export function useFate(packet: Packet | undefined): Answered<Fate> {
  const { live } = useApp();
  const to = useDestination(packet);
  const key = `${packet?.channel} ${packet?.sequence}`;
  const ended = useRef("");
  const fate = useLoad(
    ["fate", key],
    packet && to && (() => fateOf(packet, live, to.app?.live)),
    ended.current === key ? {} : { every: EVERY },
  );
  const { stage = "sent", events = [] } = fate.value ?? {};
  // Only the events of its arrival say what an order did.
  const complete = stage === "arrived" && (events.length > 0 || packet?.memo === "" || !to?.app);
  if (complete || stage === "refunded" || stage === "expired") ended.current = key;
  return fate;
}

/** The asset of a packet: one of the sending chain, or what came from the other one and returns. */
function assetOf(from: Network, to: Network | undefined, { denom, channel }: Packet): Asset {
  const base = denom.replace(new RegExp(`^transfer/${channel}/`), "");
  if (base === denom) return base.startsWith("cw20:") ? from.assetOf(base) : from.assetOfCoin(base);
  const listed = from.knownAsset({ native: voucher({ port: TRANSFER_PORT, channel }, base) });
  return listed ?? (to ?? from)[base.startsWith("cw20:") ? "assetOf" : "assetOfCoin"](base);
}

function whyRefunded(fate: Fate, to: string, now: number): string {
  if (fate.stage === "expired") return t("No relayer delivered it in time.");
  if (isBlockedByIssuer(fate)) return explainFailure({ kind: "blocked by issuer" }, now).problem;
  const refusal = refusalOf(fate);
  if (refusal?.code === "deadline_passed") return t("The order or its invoice had expired.");
  return refusal ? explain(refusal, now).problem : t("{to} rejected it.", { to });
}

/** Whether a freeze is known to hold the refund. Only a coin that is sent to the protocol's chain comes from a checked escrow. */
function useRefundFrozen({ denom, channel, farChannel }: Packet, isDue: boolean): boolean {
  const isEscrowed = useApp().home !== undefined && !denom.startsWith(`transfer/${channel}/`);
  const denoms = isDue && isEscrowed ? [voucher({ port: TRANSFER_PORT, channel: farChannel }, denom)] : [];
  return useFreezes(denoms).some(({ value }) => value?.transfer === "frozen");
}

export function Journey({ packet }: { packet: Packet }) {
  const { network, home } = useApp();
  const you = useAccount()?.address;
  const now = useNow();
  const to = useDestination(packet);
  const { value: fate, cause } = useFate(packet);
  const stage = fate?.stage ?? "sent";
  const deadline = deadlineOf(packet);
  const isFrozen = useRefundFrozen(packet, stage === "rejected" || (stage === "sent" && now >= deadline));
  if (to === undefined) return null;
  const amount = formatAmount({ asset: assetOf(network, to.network, packet), amount: packet.amount });
  const from = chainName(network);
  const isOrder = home?.network.contractAt(packet.receiver) === "gateway";
  const reason = fate && whyRefunded(fate, to.name, now);
  return (
    <div className="journey">
      <p className="dim">{t("{amount} to {to}, from {from}", { amount, from, to: to.name })}</p>
      {stage === "sent" && fate === undefined && (cause === undefined ? <p>…</p> : <ErrorNote of={cause} />)}
      {stage === "sent" && fate && (
        <p>
          {now < deadline ? (
            <>
              <b>{t("On its way")}</b>{" "}
              {deadline < Infinity &&
                t("Refunded unless it arrives by {time}", { time: formatTime(deadline, now) })}
            </>
          ) : isFrozen ? (
            rich("<b>Overdue</b> Unless it has arrived, your refund waits for the issuer to end a freeze.")
          ) : (
            rich("<b>Overdue</b> Unless it has arrived, it is refunded as soon as a relayer reports that.")
          )}
        </p>
      )}
      {stage === "arrived" &&
        (isOrder ? (
          <OrderResult packet={packet} events={fate?.events ?? []} />
        ) : (
          <Arrived amount={amount} to={to.name} />
        ))}
      {stage === "rejected" && (
        <p>
          <b>
            {isFrozen
              ? t("Your refund waits for the issuer to end a freeze.")
              : t("Your refund is on its way")}
          </b>{" "}
          {reason}
        </p>
      )}
      {(stage === "refunded" || stage === "expired") && (
        <p>
          <b>{t("Refunded")}</b> {reason} {t("{amount} went back to {from}.", { amount, from })}{" "}
          {you !== undefined &&
            packet.sender !== you &&
            t("If it is not in your balance yet, withdraw it in Portfolio.")}
        </p>
      )}
      {!isOrder && <Recipient address={packet.receiver} />}
    </div>
  );
}

const Arrived = ({ amount, to }: { amount: string; to: string }) => (
  <b>{t("{amount} arrived on {to}", { amount, to })}</b>
);

const Recipient = ({ address }: { address: string }) => (
  <dl className="facts-list">
    <Row name={t("Recipient")} value={address} />
  </dl>
);

/** What the gateway did with a transfer. */
function OrderResult({ packet, events }: { packet: Packet; events: Event[] }) {
  const { network } = useHome();
  const to = chainName(network);
  const found = orderOf(packet, events, network.address("gateway"));
  if (found === undefined) return <p>{t("It reached the gateway, but the node shows no order for it.")}</p>;
  const { order, before, after } = found;
  const onward = packetsIn(after).find(({ sender }) => sender === order.recipient);
  if (onward) {
    return (
      <OnChain file={network.file}>
        <Journey packet={onward} />
      </OnChain>
    );
  }
  const amount = formatAmount({ asset: network.assetOfCoin(order.denom), amount: BigInt(order.amount) });
  const [payment] = network.has("payments")
    ? findEvents(before, network.address("payments"), "mars_payment")
    : [];
  if (payment) {
    return (
      <p>
        <b>
          {t("You paid {amount} for invoice {id}", {
            amount: invoiceAmount(payment),
            id: invoiceName(payment.invoice),
          })}
        </b>{" "}
        {order.amount !== "0" && t("Your change of {amount} is on {to}.", { amount, to })}
      </p>
    );
  }
  return (
    <>
      <Arrived amount={amount} to={to} />
      <Recipient address={order.owner} />
    </>
  );
}
