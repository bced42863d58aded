import { attributesOf, type Transaction } from "mars-sdk";
import { useState } from "react";
import { Link } from "wouter";
import { describe } from "../chain/describe";
import { Feed } from "../chain/feed";
import { capitalize } from "../chain/words";
import { Answer } from "../features/figures/answer";
import { BlockTime } from "../features/figures/block-time";
import { t } from "../i18n";
import { useAccount, useApp, useLoad, useTitle } from "../state/hooks";
import { Tabs } from "../ui/tabs";

const PAGE = 20;
/** How often to look for new transactions, milliseconds. */
const EVERY = 15_000;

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
  // What you sent, and the tokens and coins that others sent to you.
  const yours = [`message.sender='${you}'`, `wasm.to='${you}'`, `transfer.recipient='${you}'`];
  const queries = you === undefined ? contracts.map(of) : yours;
  return (
    <>
      <div className="lead">
        <h1>{t("Activity")}</h1>
        <div className="row">
          <select
            className="button quiet"
            aria-label={t("Contract")}
            value={contract}
            onChange={(event) => pick(event.target.value)}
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
      <List
        key={queries.join() + contract}
        queries={queries}
        contract={network.file.mars.contracts[contract]?.address}
      />
    </>
  );
}

/** The node's index cannot combine several events, so the contract is looked for here. */
const involves = (contract: string | undefined, { tx_result }: Transaction) =>
  contract === undefined ||
  tx_result.events.some((event) => attributesOf(event)._contract_address === contract);

function List({ queries, contract }: { queries: string[]; contract: string | undefined }) {
  const { live } = useApp();
  const [feed] = useState(() => new Feed(live, queries));
  const [{ count, before }, set] = useState<{ count: number; before?: Transaction[] }>({ count: PAGE });
  const answer = useLoad(["feed", queries, count], () => feed.read(count), { every: EVERY });
  return (
    <Answer
      of={{ ...(before && { value: { transactions: before, more: false } }), ...answer }}
      height="30rem"
      empty={t("No transactions yet.")}
      hasContent={({ transactions }) => transactions.length > 0}
    >
      {({ transactions, more }) => (
        <>
          <ul className="feed">
            {transactions
              .filter((each) => involves(contract, each))
              .map((each) => (
                <Entry key={each.hash} of={each} />
              ))}
          </ul>
          {more && (
            <button
              type="button"
              className="button quiet"
              onClick={() => set({ count: count + PAGE, before: transactions })}
            >
              {t("Show older")}
            </button>
          )}
        </>
      )}
    </Answer>
  );
}

function Entry({
  of: {
    hash,
    height,
    tx_result: { code, events },
  },
}: {
  of: Transaction;
}) {
  const [first, ...others] = describe(useApp().network, events, useAccount()?.address);
  return (
    <li>
      <Link href={`/tx/${hash}`}>{code ? t("Failed transaction") : (first ?? t("Transaction"))}</Link>
      {others.length > 0 && <span className="dim">{t("and {count} more", { count: others.length })}</span>}
      <span className="dim">
        <BlockTime height={Number(height)} />
      </span>
    </li>
  );
}
