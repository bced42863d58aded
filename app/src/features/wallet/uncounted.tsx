import { bankBalances } from "mars-sdk";
import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { sendLink } from "../../money/located";
import type { RemoteBalances } from "../../portfolio/read-remote";
import { type Answered, useAnswer, useApp } from "../../state/hooks";

export function useHasUnlisted(address: string): boolean {
  const { network } = useApp();
  const coins = useAnswer(bankBalances(address, network)).value ?? [];
  return [...coins].some(([native]) => native.startsWith("ibc/") && !network.knownAsset({ native }));
}

/** Says which of an account's money may be missing from its total. */
export const Uncounted = ({
  chains,
  hasUnlisted,
}: {
  chains: Answered<RemoteBalances[]>;
  hasUnlisted: boolean;
}) => (
  <>
    {chains.error !== undefined && (
      <p className="note warn">{t("Your balances on other chains could not be loaded.")}</p>
    )}
    {chains.value?.map(({ first, gap }) => {
      const chain = first.chain.name;
      return (
        gap && (
          <p key={first.key} className={gap === "unreachable" ? "note warn" : "small"}>
            {gap === "unreachable" ? (
              t("{chain} cannot be reached, so your balance there is unknown.", { chain })
            ) : (
              <Link href={sendLink(first)}>
                {t("Connect to {chain} to see your balance there", { chain })}
              </Link>
            )}
          </p>
        )
      );
    })}
    {hasUnlisted && (
      <p className="note">
        {t(
          "This account holds coins from another chain that the app does not list, such as USDC that came by another route. Your wallet can send them back.",
        )}
      </p>
    )}
  </>
);
