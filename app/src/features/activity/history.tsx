import type { Transaction } from "mars-sdk";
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

type Props = {
  queries: NarrowSearch[];
  pageSize: number;
  /** Lists only what involves the contract of this name. The node's index cannot combine several events. */
  contract?: string | undefined;
  /** The list has only what concerns this account. It follows its balances, and otherwise rarely looks. */
  account: string;
  entry?: (transaction: Transaction) => ReactNode;
};

/** The transactions that match any of the queries, newest first. Give it a new `key` when they change. */
export function History({ queries, pageSize, contract, account, entry }: Props) {
  const { live } = useApp();
  const [feed] = useState(() => new Feed(live, queries));
  const [{ count, before }, set] = useState<{ count: number; before?: Transaction[] }>({ count: pageSize });
  const read = useReader(account);
  const isListed = (each: Transaction) => {
    const { outcome, concernsYou, contracts } = read(each);
    return (concernsYou || outcome !== "done") && (contract === undefined || contracts.includes(contract));
  };
  const answer = useAccountLoad(
    account,
    ["feed", queries, contract, count],
    () => feed.read(count, isListed),
    EVERY,
  );
  const unmatched = t("Nothing matches this filter.");
  return (
    <>
      <Answer
        of={{ ...(before && { value: { transactions: before, more: false } }), ...answer }}
        height={`${1.5 * pageSize}rem`}
        empty={contract ? unmatched : t("No transactions yet.")}
        hasContent={({ transactions, more }) => more || transactions.length > 0}
      >
        {({ transactions, more }) => (
          <>
            <ul className="feed">
              {transactions.map(entry ?? ((each) => <Entry key={each.hash} of={each} you={account} />))}
            </ul>
            {transactions.length === 0 && (
              <p className="empty">{t("Nothing among the latest transactions.")}</p>
            )}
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
