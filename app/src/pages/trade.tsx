import type { Way } from "mars-sdk";
import { assetKey, balance, knownPools } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import type { AssetEntry } from "mars-sdk/schema/treasury";
import { Suspense, useCallback, useEffect, useState } from "preact/compat";
import { Link, useLocation, useSearch } from "wouter-preact";
import { acceptedAssets } from "../actions/exchange";
import { isNear, type Used } from "../actions/limit";
import { mintLimits } from "../actions/mint";
import { pooledAssets, trade, WAY_NAMES } from "../actions/trade";
import { Answer, together } from "../features/figures/answer";
import { ExchangeForm } from "../features/forms/exchange";
import { awaitsAsset, readAddress, withPair } from "../features/forms/form-address";
import { Rulers } from "../features/forms/ruler";
import { useTreasuryWarning } from "../features/treasury/use-treasury-warning";
import { rich, t } from "../i18n";
import { type Foreign, isForeign, linkName, localOf } from "../money/located";
import { useAccount, useAnswer, useApp, useTitle } from "../state/hooks";
import { useForeignAssets } from "../state/use-reach";
import { lazy } from "../ui/lazy";
import { Tabs } from "../ui/tabs";

const PoolRow = lazy(() => import("../features/pools/pool-row"));
const ExitTerms = lazy(() => import("../features/treasury/exit-terms"));
const RedemptionLimits = lazy(() => import("../features/treasury/redemption-limits"));
const CrossingForm = lazy(() => import("../features/transfers/crossing-form"));

const LISTED_POOLS = 6;
const GOALS = { get: t("Get USDM"), sell: t("Sell USDM"), swap: t("Swap") };

export default function Trade() {
  const app = useApp();
  const { network } = app;
  // The form rewrites the address as people type. Only a link or the back button resets it.
  const [visit, setVisit] = useState(0);
  useEffect(() => {
    const listening = new AbortController();
    for (const event of ["pushState", "popstate"])
      addEventListener(event, () => setVisit((last) => last + 1), { signal: listening.signal });
    return () => listening.abort();
  }, []);
  const held = useAnswer(network.query("treasury", { assets: {} }));
  const foreign = useForeignAssets();
  const [path] = useLocation();
  const asked = new URLSearchParams(useSearch());
  // A link can name any token by its address.
  const named = ["pay", "get"].map((side) => asked.get(side)?.replace(/^[\d.,]*/, "") ?? "");
  const pools = useAnswer(
    knownPools(
      network,
      named.flatMap((cw20) => (network.isAddress(cw20) ? { cw20 } : [])),
    ),
  );
  // An exit needs neither pools nor other chains, so their trouble must not hide the form.
  const staysHere = path !== "/gateway" && (asked.has("pay") || asked.has("way")) && !namesChain(asked);
  return (
    <Answer
      of={together(
        awaitsAsset(app, asked) ? {} : held,
        pools.error === undefined ? pools : { value: { pools: [] }, ...pools },
        foreign || staysHere ? { value: foreign ?? [] } : {},
      )}
      height="30rem"
    >
      {([{ assets }, { pools }, foreign]) => (
        <Desk key={visit} held={assets} pools={pools} foreign={foreign} />
      )}
    </Answer>
  );
}

const namesChain = (search: URLSearchParams): boolean =>
  `${search.get("pay")}${search.get("get")}`.includes("@");

function Desk({ held, pools, foreign }: { held: AssetEntry[]; pools: PoolResponse[]; foreign: Foreign[] }) {
  const { network } = useApp();
  const account = useAccount()?.address;
  const [path, navigate] = useLocation();
  const asked = new URLSearchParams(useSearch());
  const chosen = (Object.keys(WAY_NAMES) as Way[]).find((each) => each === asked.get("way"));
  const [[used, quoted], setUse] = useState<[Used, (Way | undefined)?]>([{}]);
  const using = useCallback((used: Used, way?: Way) => setUse([used, way]), []);
  const rewards = useAnswer(
    network.has("incentives") ? network.query("incentives", { pools: {} }) : undefined,
  ).value;
  // Recording a trade for rewards costs gas, so it is done only while there is a budget.
  const miner = rewards !== undefined && rewards.trades !== "0" ? account : undefined;

  const accepted = acceptedAssets(network, held);
  const all = [
    network.asset("USDM"),
    ...accepted,
    network.asset("XMS"),
    ...pooledAssets(network, pools),
    ...foreign.map(localOf),
  ];
  const local = [...new Map(all.map((asset) => [asset.key, asset])).values()];
  const assets = local.toSpliced(2, 0, ...foreign);
  const cash = local[1]?.symbol ?? "XMS";
  // Most people's dollars are on the chain that issues them.
  const remote = foreign.find((each) => accepted.some(({ key }) => key === each.local.key));
  const hasHere = useAnswer(account && remote ? balance(account, remote.local) : undefined).value;
  const startsRemotely = remote && (path === "/gateway" || (!hasHere && asked.size === 0));
  const search = withPair(
    asked,
    chosen === "exit"
      ? ["USDM", cash]
      : chosen === "redeem" || (path === "/swap" && chosen !== "mint")
        ? ["USDM", "XMS"]
        : [startsRemotely ? linkName(remote) : cash, "USDM"],
  );
  const { pay, get } = readAddress(search, assets, assets);
  const goal = get?.symbol === "USDM" ? "get" : pay?.symbol === "USDM" ? "sell" : "swap";
  const crosses = isForeign(pay) || isForeign(get);
  // The tabs keep each asset on its chain.
  const kept = crosses && pay && get ? [pay, get] : [];
  const [usdm = "USDM", dollars = cash] = [true, false].map(
    (isUsdm) => kept.filter(({ symbol }) => (symbol === "USDM") === isUsdm).map(linkName)[0],
  );
  const links = {
    get: crosses ? `/mint?pay=${dollars}&get=${usdm}` : "/mint",
    sell: `/swap?pay=${usdm}&get=${dollars}`,
    swap: `/swap?pay=${cash}&get=XMS`,
  };
  useTitle(GOALS[goal]);

  const [unreachable] = useState(!crosses && (namesChain(asked) || (path === "/gateway" && !remote)));

  const choose = (way: Way | undefined) => {
    const next = new URLSearchParams(search);
    if (way === undefined) next.delete("way");
    else next.set("way", way);
    navigate(`${path}?${next}`, { replace: true });
  };
  const way = chosen ?? quoted ?? ({ get: "mint", sell: "exit", swap: "swap" } as const)[goal];
  const warning = useTreasuryWarning(goal === "get" ? "mint" : way);
  const lead = (
    <div className="lead">
      <h1>{GOALS[goal]}</h1>
      <Tabs name={t("Direction")} of={GOALS} chosen={goal} choose={(next) => navigate(links[next])} />
    </div>
  );
  if (crosses && pay && get) {
    return (
      <div className="trade">
        {lead}
        <Suspense fallback={<div className="wait page-wait" role="status" aria-label={t("Loading")} />}>
          <CrossingForm
            key={pay.key + get.key}
            assets={assets}
            pay={pay}
            get={get}
            choice={{ way: chosen, choose }}
            search={search}
          />
        </Suspense>
      </div>
    );
  }
  return (
    <div className="trade">
      {lead}
      {unreachable && (
        <p className="band">{t("The other chain is not available, so this form trades only on this one.")}</p>
      )}
      <div className="desk">
        <ExchangeForm
          exchange={{ ...trade(network, assets, { way: chosen, choose }, miner), warning }}
          place="trade"
          search={search}
          using={using}
        />
        <section className="limits">
          {way === "redeem" && warning && (
            <Link className="button" href="/swap?way=exit">
              {WAY_NAMES.exit}
            </Link>
          )}
          <p className="dim">
            {t(
              "The app compares the treasury with every route through the pools, and selects what pays you most.",
            )}{" "}
            {way === "swap" &&
              goal !== "swap" &&
              t(
                "If a swap beats the treasury by less than your slippage tolerance, it may slip only by that lead.",
              )}
          </p>
          {way === "swap" ? (
            <div>
              <h2>{t("Pools")}</h2>
              <ul className="rows">
                {pools
                  .filter((pool) =>
                    pool.assets.some(({ asset }) => [pay?.key, get?.key].includes(assetKey(asset))),
                  )
                  .slice(0, LISTED_POOLS)
                  .map((pool) => (
                    <Suspense key={pool.pool} fallback={null}>
                      <PoolRow pool={pool} />
                    </Suspense>
                  ))}
              </ul>
              {miner !== undefined && (
                <p className="more">
                  {rich("Your trades can earn XMS. <link>See your rewards</link>", {
                    link: <Link href="/rewards" />,
                  })}
                </p>
              )}
            </div>
          ) : way === "exit" ? (
            <Suspense fallback={null}>
              <ExitTerms />
            </Suspense>
          ) : way === "redeem" ? (
            <Suspense fallback={null}>
              <RedemptionLimits used={used} />
            </Suspense>
          ) : (
            <MintLimits used={used} paid={held.find(({ asset }) => assetKey(asset) === pay?.key)} />
          )}
        </section>
      </div>
    </div>
  );
}

function MintLimits({ used, paid }: { used: Used; paid: AssetEntry | undefined }) {
  const { network } = useApp();
  const epoch = useAnswer(network.query("treasury", { epoch: {} })).value;
  const near = epoch ? mintLimits(network, epoch, paid).filter((limit) => isNear(limit, used)) : [];
  if (near.length === 0) return null;
  return (
    <>
      <h2>{t("Mint limits")}</h2>
      <Rulers limits={near} used={used} />
    </>
  );
}
