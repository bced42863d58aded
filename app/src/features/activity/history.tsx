import { attributesOf, type Transaction } from "mars-sdk";
import { type ReactNode, useState } from "preact/compat";
import { Feed } from "../../chain/feed";
import { keptBlocks } from "../../chain/past";
import type { NarrowSearch } from "../../chain/search";
import { t } from "../../i18n";
import { formatTime } from "../../money/time";
import { useApp, useLoad, useNow } from "../../state/hooks";
import { Answer } from "../figures/answer";
import { Entry } from "./entry";
import { useAccountLoad } from "./use-account-load";
import { useReader } from "./use-reader";

/** How often to look for new transactions, milliseconds. */
const EVERY = 60_000;

/** The node's index cannot combine several events, so the contract is looked for here. */
const involves = (contract: string | undefined, { tx_result }: Transaction) =>
  contract === undefined ||
  tx_result.events.some((event) => attributesOf(event)._contract_address === contract);

type Props = {
  queries: NarrowSearch[];
  pageSize: number;
  contract?: string | undefined;
  /** The list has only what concerns this account. It follows its balances, and otherwise rarely looks. */
  account: string;
  entry?: (transaction: Transaction) => ReactNode;
};

const inSentences = (each: Transaction) => <Entry key={each.hash} of={each} />;

/** The transactions that match any of the queries, newest first. Give it a new `key` when they change. */
export function History({ queries, pageSize, contract, account, entry = inSentences }: Props) {
  const { live } = useApp();
  const [feed] = useState(() => new Feed(live, queries));
  const [{ count, before }, set] = useState<{ count: number; before?: Transaction[] }>({ count: pageSize });
  const read = useReader(account);
  const isListed = ({ tx_result: { code, events } }: Transaction) =>
    Boolean(code) || read(events).concernsYou;
  const answer = useAccountLoad(account, ["feed", queries, count], () => feed.read(count, isListed), EVERY);
  return (
    <>
      <Answer
        of={{ ...(before && { value: { transactions: before, more: false } }), ...answer }}
        height={`${1.5 * pageSize}rem`}
        empty={t("No transactions yet.")}
        hasContent={({ transactions, more }) => more || transactions.length > 0}
      >
        {({ transactions, more }) => (
          <>
            <ul className="feed">{transactions.filter((each) => involves(contract, each)).map(entry)}</ul>
            {more && (
              <button
                type="button"
                className="button quiet"
                onClick={() => set({ count: count + pageSize, before: transactions })}
              >
                {t("Show older")}
              </button>
            )}
          </>
        )}
      </Answer>
      {answer.value?.more === false && <Pruned />}
    </>
  );
}

function Pruned() {
  const { live } = useApp();
  const now = useNow();
  const earliest = useLoad(["kept blocks"], () => keptBlocks(live)).value?.earliest;
  if (earliest === undefined || earliest.height <= 1) return null;
  return (
    <p className="dim small">
      {t("This node has no blocks from before {time}, so older transactions may be missing.", {
        time: formatTime(earliest.time, now),
      })}
    </p>
  );
}
