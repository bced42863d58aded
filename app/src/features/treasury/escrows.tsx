import type { Asset, AssetId } from "mars-sdk";
import type { AssetEntry } from "mars-sdk/schema/treasury";
import type { ReactNode } from "preact/compat";
import type { Verdict } from "../../chain/escrow/check";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { formatTime } from "../../money/time";
import { type Answered, AppContext, useAnswer, useApp, useNow } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { Row } from "../../ui/row";
import { type EscrowChecks, exactly, useEscrows } from "./use-escrows";

function useCollateral(): AssetId[] {
  const { network } = useApp();
  const { value } = useAnswer(
    network.has("fixed-income") ? network.query("fixed-income", { collateral: {} }) : undefined,
  );
  return value?.collateral.flatMap(({ asset, open, locked }) => (open || locked !== "0" ? asset : [])) ?? [];
}

type Scope = {
  /** Only about this asset of the protocol's chain. */
  of?: Asset;
  /** Only about the coins of the chain with this id. */
  from?: string;
  /** The time between checks in milliseconds, if not a minute. */
  every?: number;
};

/**
 * Goes wherever money may be brought from another chain, because new deposits pay for an escrow's shortfall or freeze.
 * It is empty unless one is known, and blocks nothing, because a single node may lie.
 */
export function EscrowWarning(scope: Scope): ReactNode {
  const app = useApp();
  return (
    <AppContext value={app.home ?? app}>
      <Troubles {...scope} />
    </AppContext>
  );
}

function Troubles({ of, from, every }: Scope): ReactNode {
  const all = [...useApp().network.assets.map(({ id }) => id), ...useCollateral()];
  return useEscrows(of ? [of.id] : all, every).map(
    ({ asset: { key, symbol }, trouble }) =>
      trouble &&
      (from ?? trouble.chainId) === trouble.chainId && (
        <p key={key} className="band" role="alert">
          <b>
            {t("You could lose any {symbol} that you bring from {chain}.", { symbol, chain: trouble.chain })}
          </b>{" "}
          {trouble.text}
        </p>
      ),
  );
}

/** Whether other chains still hold the coins behind the vouchers that back USDM or loans, and would release them. */
export function Escrows({ held }: { held: AssetEntry[] }): ReactNode {
  const backing = held.flatMap((entry) => (entry.listed || entry.held !== "0" ? entry.asset : []));
  return useEscrows([...backing, ...useCollateral()]).map((each) => (
    <Escrow key={each.asset.key} {...each} />
  ));
}

function Escrow({ asset, figures, freeze, trouble }: EscrowChecks): ReactNode {
  const { value, error } = figures;
  // A failed check withdraws good news, but not bad news.
  const verdict = error === undefined || value?.shortfall ? value : undefined;
  return (
    <section>
      <h2>{t("{symbol} at its source", { symbol: asset.symbol })}</h2>
      {trouble && <p className="note bad">{trouble.text}</p>}
      {verdict && <Figures of={verdict} asset={asset} isFine={!trouble} />}
      <NotChecked of={figures}>{t("Not checked.")}</NotChecked>
      {!verdict && error === undefined && <p className="dim">{t("Checking…")}</p>}
      {freeze.error !== error && <NotChecked of={freeze}>{t("Not checked for a freeze.")}</NotChecked>}
      {freeze.error === undefined && freeze.value?.transfer === "failed" && (
        <div className="note">
          <b>{t("Not checked for a freeze.")}</b> {t("A simulated transfer failed for another reason.")}
        </div>
      )}
      {freeze.error === undefined && freeze.value?.transfer === "allowed" && (
        <p className="dim">{t("A simulated transfer shows no freeze by the issuer.")}</p>
      )}
    </section>
  );
}

function NotChecked({
  of: { error, cause },
  children,
}: {
  of: Answered<unknown>;
  children: string;
}): ReactNode {
  if (error === undefined) return null;
  return (
    <div className="note">
      <b>{children}</b> {cause instanceof UserError ? error : <Details of={error} />}
    </div>
  );
}

function Figures({ of, asset, isFine }: { of: Verdict; asset: Asset; isFine: boolean }): ReactNode {
  const { symbol } = asset;
  const chain = chainName(useApp().network, of.source.chainId);
  const time = formatTime(of.time, useNow());
  const exact = (amount: bigint): string => exactly(amount, asset);
  return (
    <>
      {isFine && (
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
        {t("According to {node}, as of {time}.", { node: of.node, time })}{" "}
        {of.source.denom.startsWith("ibc/") &&
          t("{chain} got this coin from yet another chain, which is not checked.", { chain })}
      </p>
    </>
  );
}
