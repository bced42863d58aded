import type { Asset, AssetId } from "mars-sdk";
import type { AssetEntry } from "mars-sdk/schema/treasury";
import type { ReactNode } from "preact/compat";
import type { Verdict } from "../../chain/escrow/check";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { formatExact } from "../../money/amount";
import { formatTime } from "../../money/time";
import { type Answered, AppContext, useAnswer, useApp, useLoad, useNow } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { Row } from "../../ui/row";

const MINUTE = 60_000;

const vouchersAmong = (ids: AssetId[]): string[] => [
  ...new Set(ids.flatMap((id) => ("native" in id && id.native.startsWith("ibc/") ? id.native : []))),
];

function useCollateral(): AssetId[] {
  const { network } = useApp();
  const { value } = useAnswer(
    network.has("fixed-income") ? network.query("fixed-income", { collateral: {} }) : undefined,
  );
  return value?.collateral.flatMap(({ asset, open, locked }) => (open || locked !== "0" ? asset : [])) ?? [];
}

function useVerdict(denom: string): Answered<Verdict> {
  const { live, network } = useApp();
  const check = async (): Promise<Verdict> =>
    (await import("../../chain/escrow/check")).checkEscrow(live.rpc, network, denom);
  return useLoad(["escrow", denom], check, { every: MINUTE });
}

const exactly = (amount: bigint, { symbol, decimals }: Asset): string =>
  `${formatExact(amount, decimals)} ${symbol}`;

const shortfallText = (chain: string, amount: string): string =>
  t("A node of {chain} reports that {amount} could not return there.", { chain, amount });

type Scope = {
  /** Only about this asset of the protocol's chain. */
  of?: Asset;
  /** Only about the coins of the chain with this id. */
  from?: string;
};

/**
 * Goes wherever money may be brought from another chain, because new deposits pay for an escrow's shortfall. It is
 * empty unless one is known, and blocks nothing, because a single node may lie.
 */
export function EscrowWarning(scope: Scope): ReactNode {
  const app = useApp();
  return (
    <AppContext value={app.home ?? app}>
      <Shortfalls {...scope} />
    </AppContext>
  );
}

function Shortfalls({ of, from }: Scope): ReactNode {
  const all = [...useApp().network.assets.map(({ id }) => id), ...useCollateral()];
  return vouchersAmong(of ? [of.id] : all).map((denom) => (
    <Shortfall key={denom} denom={denom} from={from} />
  ));
}

function Shortfall({ denom, from }: { denom: string; from: string | undefined }): ReactNode {
  const { network } = useApp();
  const verdict = useVerdict(denom).value;
  if (!verdict?.shortfall || (from !== undefined && from !== verdict.source.chainId)) return null;
  const asset = network.assetOf({ native: denom });
  const names = { symbol: asset.symbol, chain: chainName(network, verdict.source.chainId) };
  return (
    <p className="band" role="alert">
      <b>{t("You could lose any {symbol} that you bring from {chain}.", names)}</b>{" "}
      {shortfallText(names.chain, exactly(verdict.shortfall, asset))}
    </p>
  );
}

/** Whether other chains still hold the coins behind the vouchers that back USDM or loans. */
export function Escrows({ held }: { held: AssetEntry[] }): ReactNode {
  const backing = held.flatMap((entry) => (entry.listed || entry.held !== "0" ? entry.asset : []));
  return vouchersAmong([...backing, ...useCollateral()]).map((denom) => <Escrow key={denom} denom={denom} />);
}

function Escrow({ denom }: { denom: string }): ReactNode {
  const asset = useApp().network.assetOf({ native: denom });
  const { value, error, cause } = useVerdict(denom);
  // A failed check withdraws good news, but not a shortfall.
  const verdict = error === undefined || value?.shortfall ? value : undefined;
  return (
    <section>
      <h2>{t("{symbol} at its source", { symbol: asset.symbol })}</h2>
      {verdict && <Figures of={verdict} asset={asset} />}
      {error !== undefined && (
        <div className="note">
          <b>{t("Not checked.")}</b> {cause instanceof UserError ? error : <Details of={error} />}
        </div>
      )}
      {!verdict && error === undefined && <p className="dim">{t("Checking…")}</p>}
    </section>
  );
}

function Figures({ of, asset }: { of: Verdict; asset: Asset }): ReactNode {
  const { symbol } = asset;
  const chain = chainName(useApp().network, of.source.chainId);
  const time = formatTime(of.time, useNow());
  const exact = (amount: bigint): string => exactly(amount, asset);
  return (
    <>
      {of.shortfall > 0n ? (
        <p className="note bad">{shortfallText(chain, exact(of.shortfall))}</p>
      ) : (
        <p className="note good">
          {t("{chain} holds enough for all the {symbol} on this chain.", { chain, symbol })}
        </p>
      )}
      <dl className="facts-list narrow">
        <Row name={t("Supply on this chain")} value={exact(of.supply)} />
        <Row name={t("In escrow on {chain}", { chain })} value={exact(of.escrow)} />
        <Row
          name={t("Its escrow counter, for all channels")}
          value={of.counter === undefined ? t("Unknown") : exact(of.counter)}
        />
      </dl>
      <p className="dim">
        {t("According to {node}, as of {time}. A freeze by the issuer would not show here.", {
          node: of.node,
          time,
        })}{" "}
        {of.source.denom.startsWith("ibc/") &&
          t("{chain} got this coin from yet another chain, which is not checked.", { chain })}
      </p>
    </>
  );
}
