import type { Asset } from "mars-sdk";
import { claimTerms, vests } from "../../actions/claim";

import { explain } from "../../actions/explain";
import { formatAmount } from "../../actions/preview";
import { t } from "../../i18n";
import { useAccount, useAnswer, useApp, useNow } from "../../state/hooks";
import { Connect } from "../account/connect";
import { Answer } from "../figures/answer";
import { ActionButton, ActionStatus } from "../forms/action-button";

type Props = { contract: "genesis" | "sale"; asset: Asset };

/** What a depositor can claim after genesis or the sale. */
export function RaiseClaim({ contract, asset }: Props) {
  const { network } = useApp();
  const account = useAccount();
  const now = useNow();
  const question = account && network.query(contract, { simulate_claim: { address: account.address } });
  const answer = useAnswer(question);
  if (account === undefined) {
    return (
      <section className="slip stack">
        <p>{t("Connect the wallet that you deposited with.")}</p>
        <Connect className="button main" />
      </section>
    );
  }
  const xms = network.asset("XMS");
  return (
    <section className="slip stack">
      <h2>{t("Your claim")}</h2>
      <Answer of={answer}>
        {({ receipt, refusal }) => {
          if (!receipt) {
            if (refusal?.code === "not_found") return <p>{t("This account has no deposit.")}</p>;
            if (refusal?.code === "too_small") return <p>{t("Nothing is left to claim.")}</p>;
            const words = refusal && explain(refusal, now);
            return <p>{words && `${words.problem} ${words.advice}`}</p>;
          }
          const [usdm, bonus] = "usdm" in receipt ? [receipt.usdm, receipt.bonus] : ["0", "0"];
          const withXms = (amount: bigint) =>
            [
              { asset: network.asset("USDM"), amount: BigInt(usdm) },
              { asset, amount: BigInt(receipt.refund) },
              { asset: xms, amount },
            ].filter(({ amount }) => amount > 0n);
          const vesting = BigInt(receipt.vesting);
          const later = formatAmount({ asset: xms, amount: vesting });
          return (
            <>
              <ul className="several">
                {withXms(BigInt(bonus)).map((each) => (
                  <li key={each.asset.key}>{formatAmount(each)}</li>
                ))}
                {vesting > 0n && <li>{t("{amount}, released over time", { amount: later })}</li>}
              </ul>
              <ActionButton
                place={`claim ${contract}`}
                statusElsewhere
                review={claimTerms(withXms(BigInt(bonus) + vesting), ...(vesting > 0n ? [vests(later)] : []))}
                calls={[{ contract: network.address(contract), msg: { claim: {} } }]}
              >
                {t("Claim")}
              </ActionButton>
            </>
          );
        }}
      </Answer>
      <ActionStatus place={`claim ${contract}`} />
    </section>
  );
}
