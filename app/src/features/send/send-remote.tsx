import { type Asset, Network } from "mars-sdk";
import { type ReactNode, useMemo } from "preact/compat";
import { located } from "../../chain/reach";
import { t } from "../../i18n";
import type { Foreign } from "../../money/located";
import { AppContext, useApp, useLive } from "../../state/hooks";
import { appOf, useAddressOn } from "../account/other-chains";
import { SendForm } from "./send-form";

type Props = { asset: Foreign; assets: Asset[]; scanner: ReactNode };

/** The form for sending, on the chain of an asset that is not on the protocol's. */
export default function SendRemote({ asset, assets, scanner }: Props) {
  const home = useApp();
  const { gate } = useAddressOn(asset.chain.file, "sign");
  const there = useMemo(() => {
    const app = appOf(home, asset.chain.file);
    // That chain's entry does not list USDM, which a receipt must name.
    return app.network.knownAsset(asset.id)
      ? app
      : { ...app, network: new Network(asset.chain.file, [asset]) };
  }, [home, asset]);
  return (
    <AppContext value={there}>
      <SendForm
        assets={assets.map((each) => located(home.network, each))}
        scanner={
          <>
            <Outage chain={asset.chain.name} />
            {scanner}
          </>
        }
        gate={gate}
      />
    </AppContext>
  );
}

function Outage({ chain }: { chain: string }) {
  if (!["lost", "wrong chain"].includes(useLive().connection)) return null;
  return (
    <p className="note bad" role="alert">
      {t("{chain} cannot be reached, so your balance there is unknown.", { chain })}
    </p>
  );
}
