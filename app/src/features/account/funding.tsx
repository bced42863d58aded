import { Link } from "wouter-preact";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { useAccount, useApp, useConnected } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { EscrowWarning } from "../treasury/escrows";
import { Connect } from "./connect";
import { FundingRoutes } from "./funding-routes";
import { TestCoins } from "./test-coins";

/** The ways to get coins into the connected account that need no fee on this chain. `isolated`: no channel is open. */
export default function Funding({ isolated = false }: { isolated?: boolean }) {
  const { home, network } = useApp();
  const address = useAccount()?.address;
  const connected = useConnected() && network.has("usdm") && !isolated;
  if (address === undefined) return <Connect className="button main" />;
  return (
    <div className="stack funding">
      <EscrowWarning />
      <TestCoins address={address} className="button main" />
      {(connected || home) && <FundingRoutes />}
      {connected && (
        <Link href="/transfer?way=back" className="button quiet">
          {t("Deposit from another chain")}
        </Link>
      )}
      <p>
        {t("You can send funds from an exchange or another wallet to your address on {chain}:", {
          chain: chainName(network),
        })}
      </p>
      <p className="address">{address}</p>
      <CopyButton text={address}>{t("Copy address")}</CopyButton>
    </div>
  );
}
