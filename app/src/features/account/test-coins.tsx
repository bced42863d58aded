import { bankBalances } from "mars-sdk";
import { useState } from "react";

import { t } from "../../i18n";
import { useApp } from "../../state/hooks";

/** Coins for an account on a test chain: for fees, and to mint with. */
const COINS: Record<string, bigint> = { MARS: 100_000_000n, USDC: 10_000_000_000n };

/** Gives coins to an account, which a test chain lets anybody do. */
export function TestCoins({ address, className }: { address: string; className: string }) {
  const { live, network } = useApp();
  const [asked, ask] = useState(false);
  const [result, setResult] = useState<string>();
  const give = async () => {
    ask(true);
    try {
      const had = await live.query(bankBalances(address));
      const given = Object.entries(COINS).map(([symbol, amount]) => {
        const denom = network.asset(symbol).key.replace("native:", "");
        return `${(had.get(denom) ?? 0n) + amount}${denom}`;
      });
      await live.rpc.call("dev_setBalance", { address, coins: given.join(",") });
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
