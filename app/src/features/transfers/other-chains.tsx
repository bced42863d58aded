// The chains that this one is connected to, and how to act on them.

import { type ConnectedChain, connectedChains, type NetworkFile, originOf, unlessRefused } from "mars-sdk";
import { type ReactNode, useEffect, useMemo } from "react";
import { trusted } from "../../actions/channels";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { openApp } from "../../open-app";
import { type Answered, type App, AppContext, useAccount, useApp, useLoad } from "../../state/hooks";
import { Connect } from "../account/connect";

/** The other chains, and the channels over which this chain's assets came from them, by the assets' keys. */
export type Reach = { chains: ConnectedChain[]; came: Map<string, string> };

export function useReach(): Answered<Reach> {
  const { live, network } = useApp();
  const vouchers = network.assets.flatMap(({ id }) =>
    "native" in id && id.native.startsWith("ibc/") ? id.native : [],
  );
  return useLoad(["reach", vouchers], async () => {
    const [chains, origins] = await Promise.all([
      connectedChains(live),
      // A chain does not know a coin before the first one has arrived.
      Promise.all(vouchers.map((denom) => unlessRefused(originOf(live, denom)))),
    ]);
    const came = new Map<string, string>();
    for (const [at, origin] of origins.entries()) {
      const [last, before] = origin?.channels ?? [];
      // Coins that came over several chains have to go back the same way.
      if (last && !before) came.set(`native:${vouchers[at]}`, last.channel);
    }
    return { chains: trusted(network.file, chains, [...came.values()]), came };
  });
}

/** The apps of other chains. They stay open, so that transactions there are followed after leaving the page. */
const opened = new Map<string, App>();

export function appOf(file: NetworkFile): App {
  const app = opened.get(file.chain_id) ?? openApp(file);
  opened.set(file.chain_id, app);
  return app;
}

/**
 * Shows its children with another chain in place of this one, and the same wallet. That needs no fee coin here, but
 * the wallet's word that the account here, which receives what is sent, is still its own.
 */
export function Elsewhere({ file, children }: { file: NetworkFile; children: ReactNode }) {
  const home = useApp();
  const { link } = home;
  const account = useAccount();
  const app = useMemo(() => ({ ...appOf(file), home }), [file, home]);
  useEffect(() => {
    if (account !== undefined && link.enabled) void app.link.connect(account.wallet);
  }, [app.link, link, account]);
  if (account !== undefined && link.enabled) return <AppContext value={app}>{children}</AppContext>;
  return (
    <div className="narrow">
      {account === undefined ? (
        <Connect className="button main" />
      ) : (
        <button type="button" className="button main" onClick={() => void link.connect(account.wallet)}>
          {t("Continue with {wallet}", { wallet: account.wallet })}
        </button>
      )}
    </div>
  );
}

export function ChainChoice({
  ids,
  chosen,
  choose,
}: {
  ids: string[];
  chosen: string;
  choose: (id: string) => void;
}) {
  const { network } = useApp();
  if (ids.length < 2) return null;
  return (
    <select
      className="button quiet"
      aria-label={t("Other chain")}
      value={chosen}
      onChange={(event) => choose(event.target.value)}
    >
      {ids.map((id) => (
        <option key={id} value={id}>{`${chainName(network, id)} (${id})`}</option>
      ))}
    </select>
  );
}
