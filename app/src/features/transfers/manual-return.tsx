import type { ConnectedChain } from "mars-sdk";
import type { Limit } from "../../actions/limit";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";
import { Rulers } from "../forms/ruler";

/** How to bring tokens back with a wallet of the other chain, whose node the app does not know. */
export function ManualReturn({ chain, limits }: { chain: ConnectedChain; limits: Limit[] }) {
  const { network } = useApp();
  const address = useAccount()?.address;
  return (
    <div className="desk">
      <section className="slip stack">
        <p>
          {t(
            "Use a wallet that shows {chain}, such as Keplr, and choose its IBC transfer. Tokens that came from here must take the same channel back.",
            { chain: chainName(network, chain.chainId) },
          )}
        </p>
        <dl className="facts-list">
          <div>
            <dt>{t("Channel on {chain}", { chain: chainName(network, chain.chainId) })}</dt>
            <dd>{[...new Set(chain.channels.map(({ there }) => there.channel))].join(", ")}</dd>
          </div>
          <div>
            <dt>{t("Recipient")}</dt>
            <dd className="address">
              {address ?? t("your address on {chain}", { chain: chainName(network) })}
            </dd>
          </div>
        </dl>
        <p className="dim">
          {t("Leave the memo empty. If the transfer cannot be paid out here, it is refunded there.")}
        </p>
      </section>
      <section className="limits">
        <Rulers limits={limits} used={{}} />
      </section>
    </div>
  );
}
