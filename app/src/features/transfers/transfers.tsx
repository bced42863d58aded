import type { Asset, Channel, Network } from "mars-sdk";
import { useRef } from "react";
import { type Packet, type Stage, sentPackets, stageOf } from "../../chain/packets";
import { rich, t } from "../../i18n";
import { formatSignificant } from "../../money/amount";
import { formatTime } from "../../money/time";
import { type Answered, type App, useAccount, useApp, useLoad, useNow, useStore } from "../../state/hooks";
import { Steps } from "../../ui/steps";
import { Answer } from "../figures/answer";

/** Transfers shown, the newest ones. */
const SHOWN = 5;
/** How often transfers that are on their way are looked up, in milliseconds. */
const EVERY = 5_000;

type Sent = { packet: Packet; stage: Stage };
type Props = {
  channels: Channel[];
  /** Chain id of the other chain. */
  to: string;
  /** The other chain, where its node is known: it tells sooner what has arrived. */
  other: App | undefined;
  /** The other chain, for the names of its assets. */
  names: Network | undefined;
};

/** The account's transfers to the other chain, and how far they are. */
export function Transfers({ channels, to, other, names }: Props) {
  const account = useAccount();
  const answer = useTransfers(channels, other);
  if (account === undefined) return null;
  return (
    <section>
      <h2>{t("Your transfers")}</h2>
      <Answer
        of={answer}
        height="4rem"
        hasContent={(all) => all.length > 0}
        empty={t("You have not sent anything to {to} yet.", { to })}
      >
        {(all) => (
          <ul className="parts">
            {all.map((sent) => (
              <Row key={keyOf(sent.packet)} sent={sent} to={to} names={names} />
            ))}
          </ul>
        )}
      </Answer>
    </section>
  );
}

function useTransfers(channels: Channel[], other: App | undefined): Answered<Sent[]> {
  const { live, transactions } = useApp();
  const address = useAccount()?.address;
  const steps = [...useStore(transactions.watch, transactions.all).values()];
  const newest = useRef(0);
  newest.current = Math.max(
    newest.current,
    ...steps.map((step) => (step.stage === "done" ? step.height : 0)),
  );
  const list = async () => {
    const found = await Promise.all(
      channels.map(async (channel) =>
        (await sentPackets(live, address ?? "", channel)).map((packet) => ({ packet, channel })),
      ),
    );
    return found
      .flat()
      .sort((a, b) => b.packet.height - a.packet.height)
      .slice(0, SHOWN);
  };
  // The list is large, so it is read after each transaction from this browser, and otherwise rarely.
  const { value: sent, ...listed } = useLoad(
    ["packets", address, channels, newest.current],
    address ? list : undefined,
    { every: 60_000 },
  );
  const ended = useRef(new Map<string, Stage>());
  const follow = async ({ packet, channel }: { packet: Packet; channel: Channel }): Promise<Sent> => {
    const stage = ended.current.get(keyOf(packet)) ?? (await stageOf(packet, channel, live, other?.live));
    if (stage === "arrived" || stage === "refunded") ended.current.set(keyOf(packet), stage);
    return { packet, stage };
  };
  const keys = sent?.map(({ packet }) => keyOf(packet));
  const stages = useLoad(["stages", keys], sent && (() => Promise.all(sent.map(follow))), { every: EVERY });
  return sent === undefined ? listed : stages;
}

const keyOf = ({ channel, sequence }: Packet) => `${channel} ${sequence}`;

/** The asset of a packet: one of the sending chain, or what came from the other one and returns. */
function assetOf(network: Network, names: Network | undefined, denom: string): Asset {
  const [, , returning] = /^transfer\/(channel-\d+)\/(.+)$/.exec(denom) ?? [];
  const base = returning ?? denom;
  const origin = returning === undefined ? network : (names ?? network);
  return base.startsWith("cw20:") ? origin.assetOf(base) : origin.assetOfCoin(base);
}

function Row({ sent, to, names }: { sent: Sent; to: string; names: Network | undefined }) {
  const { network } = useApp();
  const now = useNow();
  const { packet, stage } = sent;
  const asset = assetOf(network, names, packet.denom);
  return (
    <li>
      <span>
        {rich("<b>{amount}</b> to …{receiver}", {
          amount: `${formatSignificant(packet.amount, asset.decimals)} ${asset.symbol}`,
          receiver: packet.receiver.slice(-5),
        })}{" "}
      </span>
      {stage === "arrived" && <span>{t("Arrived on {to}", { to })}</span>}
      {stage === "refunded" && <span>{t("Refunded")}</span>}
      {(stage === "sent" || stage === "delivered") && (
        <>
          <span className="dim">
            {t("Refunded unless it arrives by {time}", { time: formatTime(packet.timeout, now) })}
          </span>
          <Steps
            names={[t("Sent"), t("Delivered to {to}", { to }), t("Confirmed")]}
            at={stage === "sent" ? 0 : 1}
          />
        </>
      )}
    </li>
  );
}
