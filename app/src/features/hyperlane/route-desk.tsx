import { type RemoteRoute, remoteRoute } from "mars-sdk/hyperlane";
import { useApp, useClosePace, useLoad } from "../../state/hooks";
import { Answer } from "../figures/answer";
import { ReturnDesk } from "./return-desk";
import { SendDesk } from "./send-desk";
import { EVERY, useEvm } from "./use-evm";

type Way = { way: "out" | "back" };

/** Transfers to or from the EVM chain of the route `name`. */
export default function RouteDesk({ name, way }: Way & { name: string }) {
  useClosePace();
  const { live, network } = useApp();
  const route = useLoad(["route", name], () => remoteRoute(live, network, name), { every: EVERY });
  return (
    <Answer of={route} height="30rem">
      {(found) => <Desk route={found} way={way} />}
    </Answer>
  );
}

function Desk({ route, way }: Way & { route: RemoteRoute }) {
  const evm = useEvm(route);
  return way === "out" ? <SendDesk route={route} evm={evm} /> : <ReturnDesk route={route} evm={evm} />;
}
