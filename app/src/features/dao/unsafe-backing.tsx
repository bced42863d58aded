import { allSources, assetKey } from "mars-sdk";
import { t } from "../../i18n";
import { afterMessage, type Backing, type Risk, risksOf } from "../../proposal/backing-settings";
import { useAnswer, useApp } from "../../state/hooks";

const WORDS: Record<Risk, string> = {
  "fixed price": t(
    "After this proposal, several assets back USDM, and one has a fixed price. If it falls, anyone can mint with it and exit with the others.",
  ),
  "mint limit": t(
    "After this proposal, several assets back USDM, and the daily mint limit exceeds its default. That limit bounds the loss from a wrong price.",
  ),
};

/** Warns if a proposal changes what backs USDM, and leaves it unsafe. */
export function UnsafeBacking({ messages }: { messages: unknown[] }) {
  const { network } = useApp();
  const assets = useAnswer(network.query("treasury", { assets: {} })).value?.assets;
  const sources = useAnswer(allSources(network)).value?.sources;
  const params = useAnswer(network.query("treasury", { config: {} })).value?.params;
  if (!assets || !sources || !params) return null;
  const before: Backing = {
    capped: assets.filter(({ cap }) => cap !== "0").map(({ asset }) => assetKey(asset)),
    held: assets.filter(({ held }) => held !== "0").map(({ asset }) => assetKey(asset)),
    fixed: sources.filter(({ source }) => "fixed" in source).map(({ asset }) => assetKey(asset)),
    rate: params.mint_limit.rate,
    floor: Number(params.mint_limit.floor),
  };
  const after = messages.reduce<Backing>(
    (backing, message) => afterMessage(network, backing, message),
    before,
  );
  if (after === before) return null;
  return risksOf(after).map((risk) => (
    <p key={risk} className="note bad">
      {WORDS[risk]}
    </p>
  ));
}
