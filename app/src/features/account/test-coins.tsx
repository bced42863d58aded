import { t } from "../../i18n";
import { useApp, useTestChain } from "../../state/hooks";
import { useTask } from "../../ui/use-task";
import { ErrorNote } from "../figures/error-note";

/** Gets coins from a local chain's controls or a testnet's faucet. On any other chain, it shows nothing. */
export function TestCoins({ address, className }: { address: string; className: string }) {
  const { live, network } = useApp();
  const hasControls = useTestChain();
  // The network file of a Mars testnet lists a test coin among its fee coins if a faucet gives that coin out.
  const fees = network.feeCoins.map(({ denom }) => denom);
  const isMarsTestnet = network.file.network_type === "testnet" && fees.includes("uusdm");
  const offered = isMarsTestnet ? fees.filter((denom) => /^(?!uusdm$|uxms$)[a-z]+$/.test(denom)) : [];
  const denom = offered.includes("uusdc") ? "uusdc" : offered[0];
  const {
    busy,
    value: arrived,
    error,
    run,
  } = useTask(async () => {
    const { askFaucet, createCoins } = await import("../../chain/faucet");
    await (denom ? askFaucet(network, address, denom) : createCoins(live, network, address));
    live.refresh();
    return true;
  });
  if (!hasControls && denom === undefined) return null;
  return (
    <>
      <button type="button" className={className} disabled={busy} onClick={run}>
        {t("Get test coins")}
      </button>
      {arrived && <p role="status">{t("The test coins have arrived.")}</p>}
      <ErrorNote of={error} />
    </>
  );
}
