import type { Asset, Channel, Network } from "mars-sdk";
import { useEffect, useRef, useState } from "react";

import { type Packet, type Stage, sentPackets, stageOf } from "../chain/packets";
import { formatSignificant } from "../money/amount";
import { formatTime } from "../money/time";
import { Answer } from "./answer";
import { type Answered, type App, useAccount, useApp, useLive, useNow } from "./hooks";
import { Steps } from "./steps";

/** Transfers shown, the newest ones. */
const SHOWN = 5;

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
      <h2>Your transfers</h2>
      <Answer
        of={answer}
        height="4rem"
        hasContent={(all) => all.length > 0}
        empty={`You have not sent anything to ${to} yet.`}
      >
        {(all) => (
          <ul className="parts">
            {all.map((sent) => (
              <Row key={`${sent.packet.channel} ${sent.packet.sequence}`} sent={sent} to={to} names={names} />
            ))}
          </ul>
        )}
      </Answer>
    </section>
  );
}

function useTransfers(channels: Channel[], other: App | undefined): Answered<Sent[]> {
  const { live } = useApp();
  const address = useAccount()?.address;
  const height = useLive().block?.height;
  const [answer, set] = useState<Answered<Sent[]>>({});
  const ended = useRef(new Map<string, Stage>());
  // biome-ignore lint/correctness/useExhaustiveDependencies: the channels of a chain do not change while it is shown
  useEffect(() => {
    if (address === undefined || height === undefined) return;
    const follow = async (packet: Packet, channel: Channel): Promise<Sent> => {
      const key = `${packet.channel} ${packet.sequence}`;
      const stage = ended.current.get(key) ?? (await stageOf(packet, channel, live, other?.live));
      if (stage === "arrived" || stage === "refunded") ended.current.set(key, stage);
      return { packet, stage };
    };
    const read = async () => {
      const found = await Promise.all(
        channels.map(async (channel) =>
          (await sentPackets(live, address, channel)).map((packet) => ({ packet, channel })),
        ),
      );
      const newest = found.flat().sort((a, b) => b.packet.height - a.packet.height);
      return Promise.all(newest.slice(0, SHOWN).map(({ packet, channel }) => follow(packet, channel)));
    };
    read().then(
      (value) => set({ value }),
      (error: Error) => set((last) => ({ ...last, error: error.message })),
    );
  }, [live, other, address, height]);
  return answer;
}

/** The asset of a packet: one of the sending chain, or what came from the other one and returns. */
function assetOf(network: Network, names: Network | undefined, denom: string): Asset {
  const [, , returning] = /^transfer\/(channel-\d+)\/(.+)$/.exec(denom) ?? [];
  const base = returning ?? denom;
  const key = base.startsWith("cw20:") ? base : `native:${base}`;
  return (returning === undefined ? network : (names ?? network)).assetOf(key);
}

function Row({ sent, to, names }: { sent: Sent; to: string; names: Network | undefined }) {
  const { network } = useApp();
  const now = useNow();
  const { packet, stage } = sent;
  const asset = assetOf(network, names, packet.denom);
  return (
    <li>
      <span>
        <b>
          {formatSignificant(packet.amount, asset.decimals)} {asset.symbol}
        </b>{" "}
        to …{packet.receiver.slice(-5)}
      </span>
      {stage === "arrived" && <span>Arrived on {to}</span>}
      {stage === "refunded" && <span>Refunded</span>}
      {(stage === "sent" || stage === "delivered") && (
        <>
          <span className="dim">Refunded unless it arrives by {formatTime(packet.timeout, now)}</span>
          <Steps names={["Sent", `Delivered to ${to}`, "Confirmed"]} at={stage === "sent" ? 0 : 1} />
        </>
      )}
    </li>
  );
}
