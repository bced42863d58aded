import { assetKey } from "mars-sdk";
import type { Paused, PauseList } from "../../chain/pauses";
import { readPauses } from "../../chain/pauses";
import { listOf, t } from "../../i18n";
import { formatTime } from "../../money/time";
import type { Answered } from "../../state/hooks";
import { useAnswer, useApp, useLoad, useNow } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { Answer } from "../figures/answer";

/** Reading all switches takes over a dozen queries, too many for every block. In milliseconds. */
export const ALERTS_EVERY = 20_000;

export function usePauses(): Answered<PauseList> {
  const { live, network } = useApp();
  const now = useNow();
  return useLoad(["pauses"], now > 0 ? () => readPauses(live, network, now) : undefined, {
    every: ALERTS_EVERY,
  });
}

/**
 * The symbols of the backing assets that are paused and have a fixed price. A pause is the only sign on the chain that
 * such a coin may have lost its peg.
 */
export function useDoubtedCoins(pauses: Paused[] = []): string[] {
  const { network } = useApp();
  const paused = pauses.flatMap(({ asset }) => (asset ? assetKey(asset) : []));
  const entries =
    useAnswer(paused.length > 0 ? network.query("treasury", { assets: {} }) : undefined).value?.assets ?? [];
  const assets = entries
    .filter(({ asset, held }) => held !== "0" && paused.includes(assetKey(asset)))
    .map(({ asset }) => network.assetOf(asset));
  const prices = usePrices(assets).value;
  return assets.filter(({ key }) => prices?.get(key)?.fixed).map(({ symbol }) => symbol);
}

/** One line for all pauses that end in the same minute. */
export function PauseLines({ of }: { of: Paused[] }) {
  const now = useNow();
  const end = ({ until }: Paused) =>
    until === undefined
      ? t("Paused until the MarsDAO decides:")
      : t("Paused until {time}:", { time: formatTime(until, now) });
  return [...new Set(of.map(end))].map((words) => (
    <p key={words}>
      <b>{words}</b> {listOf(of.filter((each) => end(each) === words).map(({ what }) => what))}
    </p>
  ));
}

export function Unchecked() {
  return <p>{t("Some checks failed, so a pause or another notice may be missing here.")}</p>;
}

export function Pauses() {
  return (
    <section>
      <h2>{t("Pauses")}</h2>
      <Answer
        of={usePauses()}
        height="2rem"
        hasContent={({ found, incomplete }) => found.length > 0 || incomplete}
        empty={t("Nothing is paused.")}
      >
        {({ found, incomplete }) => (
          <>
            <PauseLines of={found} />
            {incomplete && <Unchecked />}
          </>
        )}
      </Answer>
    </section>
  );
}
