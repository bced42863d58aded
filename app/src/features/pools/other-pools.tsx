import type { PoolResponse } from "mars-sdk/schema/swap";
import { useState } from "preact/compat";
import { t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { Answer } from "../figures/answer";
import PoolRow from "./pool-row";

const PAGE = 30;

/** The pools of unknown tokens, a page at a time and only on request, because anyone can create thousands. */
export function OtherPools({ known }: { known: PoolResponse[] }) {
  const { network } = useApp();
  const count = useAnswer(network.query("swap", { config: {} })).value?.pools ?? 0;
  const [start_after, setStart] = useState(-PAGE);
  const isOpen = start_after >= 0;
  const page = useAnswer(isOpen ? network.query("swap", { pools: { start_after, limit: PAGE } }) : undefined);
  if (count <= known.length) return null;
  return (
    <section className="stack">
      <h2>{t("Pools of unknown tokens: {count}", { count: count - known.length })}</h2>
      {isOpen && (
        <Answer of={page}>
          {({ pools }) => (
            <ul className="rows">
              {pools
                .filter(({ pool }) => known.every((each) => each.pool !== pool))
                .map((pool) => (
                  <PoolRow key={pool.pool} pool={pool} />
                ))}
            </ul>
          )}
        </Answer>
      )}
      {start_after + PAGE < count && (
        <button type="button" className="button quiet" onClick={() => setStart(start_after + PAGE)}>
          {t("Show more pools")}
        </button>
      )}
    </section>
  );
}
