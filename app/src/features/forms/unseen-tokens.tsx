import { tokenBalance } from "mars-sdk";
import { formatAmount } from "../../actions/preview";
import { listOf, rich, t } from "../../i18n";
import { useAccount, useAnswers, useApp } from "../../state/hooks";
import { isBuiltIn } from "../../wallet/keplr";
import { ActionButton, ActionStatus } from "./lazy-action";

const PLACE = "to coins";

/** Where people keep coins, their wallet misses what contracts paid them in tokens. Offers to convert all of that. */
export default function UnseenTokens() {
  const { network } = useApp();
  const account = useAccount();
  const paired = network.assets.flatMap((asset) =>
    network.file.mars.convert === true && asset.coin && "cw20" in asset.id
      ? { asset, token: asset.id.cw20 }
      : [],
  );
  const balances = useAnswers(account ? paired.map(({ token }) => tokenBalance(account.address, token)) : []);
  const unseen = paired.flatMap((each, at) => {
    const amount = balances[at]?.value;
    return amount ? { ...each, amount } : [];
  });
  const wallet = account?.wallet;
  return (
    <>
      {unseen.length > 0 && wallet && !isBuiltIn(wallet) && (
        <div className="note stack">
          <p>
            {rich(
              "<b>{wallet} does not show {amount} of your balance.</b> You received it as cw20 tokens. One transaction converts it to coins, which your wallet can show and send.",
              { wallet, amount: listOf(unseen.map(formatAmount)) },
            )}
          </p>
          <ActionButton
            place={PLACE}
            statusElsewhere
            quiet
            review="none"
            calls={unseen.map(({ token }) => ({ contract: token, msg: { to_coins: {} } }))}
          >
            {t("Show in {wallet}", { wallet })}
          </ActionButton>
        </div>
      )}
      <ActionStatus place={PLACE} />
    </>
  );
}
