import type { Channel } from "mars-sdk";
import { Fragment, type ReactNode } from "preact/compat";
import { turned } from "../../actions/channels";
import type { Packet } from "../../chain/packets";
import { useForeignAssets } from "../../state/use-reach";
import { OnChain } from "../account/other-chains";
import { Journey, useFate } from "../forms/journey";
import { useSent } from "./transfers";

/** Each transfer takes three searches, so only the newest in each direction are looked up. */
const CHECKED = 5;

/** The account's transfers from and to the issuers' chains, while the money is in neither balance. */
export default function InFlight(): ReactNode {
  const routes = new Map(useForeignAssets()?.map((asset) => [asset.channel.here.channel, asset]));
  return [...routes].map(([name, { chain, channel }]) => (
    <Fragment key={name}>
      <OnChain file={chain.file}>
        <SentOver channel={turned(channel)} />
      </OnChain>
      <SentOver channel={channel} />
    </Fragment>
  ));
}

function SentOver({ channel }: { channel: Channel }): ReactNode {
  const packets = useSent([channel]).value ?? [];
  return packets.slice(0, CHECKED).map((packet) => <Unsettled key={packet.sequence} packet={packet} />);
}

function Unsettled({ packet }: { packet: Packet }): ReactNode {
  const stage = useFate(packet).value?.stage;
  if (stage !== "sent" && stage !== "rejected") return null;
  return (
    <div className="note" role="status">
      <Journey packet={packet} />
    </div>
  );
}
