// How to act on another chain with the same wallet.

import { ethereumKeyType, type NetworkFile } from "mars-sdk";
import { type ReactNode, useEffect, useMemo } from "preact/compat";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { openApp } from "../../open-app";
import { type App, AppContext, useApp, useStore } from "../../state/hooks";
import { rescueFocus } from "../../ui/focus";
import { ErrorNote } from "../figures/error-note";
import { Connect } from "./connect";

/** The apps of other chains. They stay open, so that transactions there are followed after leaving the page. */
const opened = new Map<string, App>();

export function appOf(home: App, file: NetworkFile): App {
  if (file.chain_id === home.network.file.chain_id) return home;
  let app = opened.get(file.chain_id);
  if (app === undefined) {
    app = openApp(file);
    app.live.isRemote = true;
    app.link.follow(home.link);
    opened.set(file.chain_id, app);
  }
  return { ...app, home };
}

/** The app of the protocol's chain, on whichever chain the component is. */
export function useHome(): App {
  const app = useApp();
  return app.home ?? app;
}

/** With `connects`, it asks the wallet for its account there, unless the wallet may be locked or has refused. */
function useAppOf(file: NetworkFile, connects: boolean): App {
  const home = useHome();
  const app = useMemo(() => appOf(home, file), [home, file]);
  const here = useStore(home.link.watch, () => home.link.wallet);
  useEffect(() => {
    const { link } = app;
    const asked = link.enabled || ["asking", "refused"].includes(link.wallet.state);
    if (connects && !asked && here.state === "connected" && home.link.enabled)
      void link.connect(here.account.wallet);
  }, [app, connects, here, home.link]);
  return app;
}

type Props = { file: NetworkFile; connects?: boolean; children: ReactNode };

/** Shows its children with that chain in place of the current one. */
export function OnChain({ file, connects = false, children }: Props) {
  return (
    <AppContext key={file.chain_id} value={useAppOf(file, connects)}>
      {children}
    </AppContext>
  );
}

/**
 * The wallet's address on a chain, or else the `gate` that says what is missing. Money may be sent to it, so it is never
 * a remembered address or one that was derived from another chain's.
 */
export function useAddressOn(
  file: NetworkFile,
  use: "sign" | "receive",
): { address?: string; gate?: ReactNode } {
  const home = useHome();
  const { link, network } = useAppOf(file, true);
  const [here, there] = [home.link.wallet, useStore(link.watch, () => link.wallet)];
  const chain = chainName(network);
  if (here.state !== "connected") {
    return {
      gate: (
        <AppContext value={home}>
          <Connect className="button main" />
        </AppContext>
      ),
    };
  }
  if (use === "sign" && home.link.isLedger && ethereumKeyType(file) !== undefined) {
    return {
      gate: (
        <p className="note bad" role="alert">
          {t(
            "This app cannot sign with a Ledger on {chain}. Use your wallet's own IBC transfer to send the coins to your address on {home}, and continue there.",
            { chain, home: chainName(home.network) },
          )}
        </p>
      ),
    };
  }
  if (there.state === "connected" && link.enabled && home.link.enabled)
    return { address: there.account.address };
  const { wallet } = here.account;
  return {
    gate: (
      <div className="act">
        {there.state === "refused" && (
          <ErrorNote
            of={there.cause}
            outcome={t("{wallet} could not be connected to {chain}.", { wallet, chain })}
          />
        )}
        <button
          type="button"
          className="button main"
          disabled={there.state === "asking"}
          onClick={() =>
            void (home.link.enabled ? link : home.link).connect(wallet).then(() => rescueFocus())
          }
        >
          {there.state === "asking"
            ? t("Open {wallet}", { wallet })
            : t("Continue with {wallet}", { wallet })}
        </button>
      </div>
    ),
  };
}
