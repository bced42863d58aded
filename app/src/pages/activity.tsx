import { accountSearches } from "../chain/history";
import { capitalize } from "../chain/words";
import { Connect } from "../features/account/connect";
import { History } from "../features/activity/history";
import { t } from "../i18n";
import { useAccount, useApp, useTitle } from "../state/hooks";
import { useChoice } from "../state/use-choice";

export default function Activity() {
  useTitle(t("Activity"));
  const { network } = useApp();
  const you = useAccount()?.address;
  const names = Object.keys(network.file.mars.contracts);
  const [contract, pick] = useChoice<string>("contract", network.file.mars.contracts, "");
  if (you === undefined)
    return (
      <div className="stack narrow">
        <h1>{t("Activity")}</h1>
        <p>{t("Connect a wallet to see your transactions. A block explorer has everybody's.")}</p>
        <Connect className="button main" />
      </div>
    );
  return (
    <>
      <div className="lead">
        <h1>{t("Activity")}</h1>
        <select
          className="button quiet"
          aria-label={t("Contract")}
          value={contract}
          onChange={(event) => pick(event.currentTarget.value)}
        >
          <option value="">{t("All contracts")}</option>
          {names.map((name) => (
            <option key={name} value={name}>
              {name === "usdm" || name === "xms" ? name.toUpperCase() : capitalize(name.replaceAll("-", " "))}
            </option>
          ))}
        </select>
      </div>
      <History
        key={you + contract}
        queries={accountSearches(network, you)}
        pageSize={20}
        account={you}
        contract={contract || undefined}
      />
    </>
  );
}
