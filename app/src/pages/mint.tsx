import { useState } from "react";
import { useLocation, useSearch } from "wouter";

import { acceptedAssets } from "../actions/exchange";
import { cents, exit, exitLimits } from "../actions/exit";
import type { Limit, Used } from "../actions/limit";
import { mint, mintLimits } from "../actions/mint";
import { redeem, redeemLimits } from "../actions/redeem";
import { Answer, together } from "../features/figures/answer";
import { ExchangeForm } from "../features/forms/exchange";
import { Queue } from "../features/treasury/queue";
import { Recovery } from "../features/treasury/recovery";
import { listOf, t } from "../i18n";
import { percent } from "../money/amount";
import { useAnswer, useApp, useTitle } from "../state/hooks";
import { Rulers } from "../ui/ruler";
import { Tabs } from "../ui/tabs";

const WAYS = { mint: t("Mint"), redeem: t("Redeem"), exit: t("Exit") };
type Way = keyof typeof WAYS;

const TITLES: Record<Way, string> = {
  mint: t("Mint USDM at $1 each"),
  redeem: t("Redeem USDM for $1 of XMS each"),
  exit: t("Exit to a share of the assets"),
};
const LIMITS: Record<Way, string> = {
  mint: t("Mint limits"),
  redeem: t("Redemption limits"),
  exit: t("Exit limit"),
};

const wayOf = (search: string): Way => {
  const way = new URLSearchParams(search).get("way") ?? "";
  return way in WAYS ? (way as Way) : "mint";
};

export default function Mint() {
  const { network } = useApp();
  const way = wayOf(useSearch());
  const [, navigate] = useLocation();
  const [used, setUsed] = useState<Used>({});
  useTitle(WAYS[way]);
  const assets = useAnswer(network.query("treasury", { assets: {} }));
  const window = useAnswer(network.query("treasury", { exit_window: {} })).value;
  const epoch = useAnswer(network.query("treasury", { epoch: {} }));
  const reserve = useAnswer(way === "redeem" ? network.query("treasury", { solvency: {} }) : undefined).value
    ?.reserve;
  const choose = (next: Way) => navigate(next === "mint" ? "/mint" : `/mint?way=${next}`, { replace: true });
  const exchange = {
    mint: mint(network, acceptedAssets(network, assets.value?.assets ?? [])),
    redeem: redeem(network),
    exit: exit(network),
  }[way];

  return (
    <>
      <Recovery />
      <div className="lead">
        <h1>{TITLES[way]}</h1>
        <Tabs name={t("Direction")} of={WAYS} chosen={way} choose={choose} />
      </div>
      <Answer of={together(assets, epoch)} height="30rem">
        {([held, control]) => {
          const paid = held.assets.find(({ asset }) => network.assetOf(asset).symbol in used);
          const limits: Limit[] = {
            mint: () => mintLimits(network, control, paid),
            redeem: () => redeemLimits(control, reserve),
            exit: () => (window === undefined ? [] : exitLimits(window)),
          }[way]();
          return (
            <div className="desk">
              <ExchangeForm key={way} exchange={exchange} place={way} limits={limits} using={setUsed} />
              <section className="limits">
                <h2>{LIMITS[way]}</h2>
                <Rulers limits={limits} used={used} />
                {way === "exit" && window !== undefined && <ExitWords fee={window.fee} />}
                {way === "redeem" && <Queue />}
              </section>
            </div>
          );
        }}
      </Answer>
    </>
  );
}

export function ExitWords({ fee }: { fee: number }) {
  const { network } = useApp();
  const unpriced = useAnswer(network.query("treasury", { solvency: {} })).value?.unpriced ?? [];
  const pauses = useAnswer(network.query("treasury", { pauses: {} })).value?.pauses ?? [];
  const missing = listOf(unpriced.map((asset) => network.assetOf(asset).symbol));
  return (
    <div className="stack dim">
      <p>
        {t(
          "You get your share of every asset in the treasury, less {percent}. If USDM is fully backed, that is {amount} cents per USDM.",
          { percent: percent(fee), amount: cents(fee) },
        )}
      </p>
      <p>
        {t(
          "Exits are always open: they need no price, and nobody can pause them. Holders who exit first get no more than those who exit last. If the assets are worth less than the USDM, XMS covers the shortfall.",
        )}
      </p>
      {missing !== "" && (
        <p className="note">
          {t(
            "There is no current price for {missing}. You still get your share of every asset, but you may get no XMS for a shortfall.",
            { missing },
          )}
        </p>
      )}
      {pauses.some((pause) => pause.switch === "redeem" && pause.paused) && (
        <p className="note">{t("While redemption is paused, exits pay no XMS for a shortfall.")}</p>
      )}
    </div>
  );
}
