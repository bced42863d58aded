import { attributesOf, type Event, type Transaction, usedItsSequence } from "mars-sdk";
import { useState } from "react";
import { Link } from "wouter";
import { describe } from "../../chain/describe";
import { Feed } from "../../chain/feed";
import { keptBlocks } from "../../chain/past";
import { t } from "../../i18n";
import { formatTime } from "../../money/time";
import { useAccount, useApp, useLoad, useNow } from "../../state/hooks";
import { Answer } from "../figures/answer";
import { BlockTime } from "../figures/block-time";

/** How often to look for new transactions, milliseconds. */
const EVERY = 15_000;
/** Borrowing, for example, takes two sentences. */
const SENTENCES = 2;

/** The node's index cannot combine several events, so the contract is looked for here. */
const involves = (contract: string | undefined, { tx_result }: Transaction) =>
  contract === undefined ||
  tx_result.events.some((event) => attributesOf(event)._contract_address === contract);

type Props = { queries: string[]; pageSize: number; contract?: string | undefined };

/** The transactions that match any of the queries, newest first. Give it a new `key` when they change. */
export function History({ queries, pageSize, contract }: Props) {
  const { live } = useApp();
  const [feed] = useState(() => new Feed(live, queries));
  const [{ count, before }, set] = useState<{ count: number; before?: Transaction[] }>({ count: pageSize });
  const answer = useLoad(["feed", queries, count], () => feed.read(count), { every: EVERY });
  return (
    <>
      <Answer
        of={{ ...(before && { value: { transactions: before, more: false } }), ...answer }}
        height={`${1.5 * pageSize}rem`}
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

function Entry({ of: { hash, height, tx_result } }: { of: Transaction }) {
  const you = useAccount()?.address;
  // One transaction of a keeper can concern many accounts, so the reader's part comes first.
  const isYours = ({ attributes }: Event) => Number(attributes.some(({ value }) => value === you));
  const events = tx_result.events.toSorted((a, b) => isYours(b) - isYours(a));
  const told = describe(useApp().network, events, you);
  const others = told.length - SENTENCES;
  return (
    <li>
      <Link href={`/tx/${hash}`}>
        {tx_result.code && usedItsSequence(tx_result)
          ? t("Failed transaction")
          : told.slice(0, SENTENCES).join(" · ") || t("Transaction")}
      </Link>
      {others > 0 && <span className="dim">{t("and {count} more", { count: others })}</span>}
      <span className="dim">
        <BlockTime height={Number(height)} />
      </span>
    </li>
  );
}
