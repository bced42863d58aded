import { type RemoteRoute, showRemoteAddress } from "mars-sdk/hyperlane";
import { titleCase } from "../../chain/words";
import { switchChain } from "../../hyperlane/wallet";
import { inWords } from "../../hyperlane/words";
import { t } from "../../i18n";
import { useTask } from "../../ui/use-task";
import { ErrorNote } from "../figures/error-note";
import type { Evm } from "./use-evm";

type Props = { route: RemoteRoute; evm: Evm; className: string };

/** The next step to a wallet on the route's chain, or its account once it is there. */
export function EvmConnection({ route, evm, className }: Props) {
  const { wallets, wallet, account } = evm;
  const chain = titleCase(route.name);
  const { run, error } = useTask((action: () => Promise<unknown>) => action().catch(inWords(chain)));
  const attempt = (action: () => Promise<unknown>) => () => run(action);
  const token = { type: "ERC20", options: { address: route.token, symbol: "USDM", decimals: 6 } };
  if (wallets.length === 0)
    return (
      <p className="note">{t("This browser has no wallet for {chain}, such as MetaMask.", { chain })}</p>
    );
  return (
    <div className="stack">
      <ErrorNote of={error} />
      {wallet && account ? (
        <>
          {!evm.chain && (
            <button
              type="button"
              className={className}
              onClick={attempt(() => switchChain(wallet.provider, route.domain))}
            >
              {t("Switch {wallet} to {chain}", { wallet: wallet.info.name, chain })}
            </button>
          )}
          <p className="address">{showRemoteAddress(account)}</p>
          <div className="row">
            {evm.chain && (
              <button
                type="button"
                className="plain"
                onClick={attempt(() =>
                  wallet.provider.request({ method: "wallet_watchAsset", params: token }),
                )}
              >
                {t("Show {name} in {wallet}", { name: "USDM", wallet: wallet.info.name })}
              </button>
            )}
            <button type="button" className="plain" onClick={evm.disconnect}>
              {t("Use another wallet")}
            </button>
          </div>
        </>
      ) : (
        wallets.map((each) => (
          <button
            key={each.info.rdns}
            type="button"
            className={className}
            onClick={attempt(() => evm.connect(each))}
          >
            {t("Connect {wallet}", { wallet: each.info.name })}
          </button>
        ))
      )}
    </div>
  );
}
