import { useState } from "preact/compat";

import { t } from "../../i18n";
import { useApp, useTestChain } from "../../state/hooks";

/** Gets coins from a local chain's controls or a testnet's faucet. On any other chain, it shows nothing. */
export function TestCoins({ address, className }: { address: string; className: string }) {
  const { live, network } = useApp();
  const hasControls = useTestChain();
  const [asked, ask] = useState(false);
  const [result, setResult] = useState<string>();
  // The network file of a Mars testnet lists a test coin among its fee coins if a faucet gives that coin out.
  const fees = network.feeCoins.map(({ denom }) => denom);
  const isMarsTestnet = network.file.network_type === "testnet" && fees.includes("uusdm");
  const offered = isMarsTestnet ? fees.filter((denom) => /^(?!uusdm$|uxms$)[a-z]+$/.test(denom)) : [];
  const denom = offered.includes("uusdc") ? "uusdc" : offered[0];
  if (!hasControls && denom === undefined) return null;
  const give = async () => {
    ask(true);
    setResult(undefined);
    try {
      const { askFaucet, createCoins } = await import("../../chain/faucet");
      await (denom ? askFaucet(network, address, denom) : createCoins(live, network, address));
      live.refresh();
      setResult(t("The test coins have arrived."));
    } catch (error) {
      setResult((error as Error).message);
    } finally {
      ask(false);
    }
  };
  return (
    <>
      <button type="button" className={className} disabled={asked} onClick={() => void give()}>
        {t("Get test coins")}
      </button>
      {result && <p role="status">{result}</p>}
    </>
  );
}
