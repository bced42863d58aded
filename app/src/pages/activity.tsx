import { useState } from "preact/compat";
import { accountSearches } from "../chain/history";
import { capitalize } from "../chain/words";
import { History } from "../features/activity/history";
import { t } from "../i18n";
import { useAccount, useApp, useTitle } from "../state/hooks";
import { Tabs } from "../ui/tabs";

/** Price reports and token transfers would hide everything else. */
const LEFT_OUT = ["oracle", "usdm", "xms"];

const WHOSE = { all: t("Everybody"), mine: t("You") };

export default function Activity() {
  useTitle(t("Activity"));
  const { network } = useApp();
  const account = useAccount();
  const [whose, choose] = useState<keyof typeof WHOSE>("all");
  const [contract, pick] = useState("");
  const names = Object.keys(network.file.mars.contracts);
  const of = (name: string) => `execute._contract_address='${network.file.mars.contracts[name]?.address}'`;
  const you = whose === "mine" ? account?.address : undefined;
  const contracts = contract === "" ? names.filter((name) => !LEFT_OUT.includes(name)) : [contract];
  const queries = you === undefined ? contracts.map(of) : accountSearches(network, you);
  return (
    <>
      <div className="lead">
        <h1>{t("Activity")}</h1>
        <div className="row">
          <select
            className="button quiet"
            aria-label={t("Contract")}
            value={contract}
            onChange={(event) => pick(event.currentTarget.value)}
          >
            <option value="">{t("All contracts")}</option>
            {names.map((name) => (
              <option key={name} value={name}>
                {name === "usdm" || name === "xms"
                  ? name.toUpperCase()
                  : capitalize(name.replaceAll("-", " "))}
              </option>
            ))}
          </select>
          {account && <Tabs name={t("Filter by account")} of={WHOSE} chosen={whose} choose={choose} />}
        </div>
      </div>
      <History
        key={queries.join() + contract}
        queries={queries}
        pageSize={20}
        account={you}
        contract={network.file.mars.contracts[contract]?.address}
      />
    </>
  );
}
