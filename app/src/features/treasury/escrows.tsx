import type { Asset } from "mars-sdk";
import type { AssetEntry } from "mars-sdk/schema/treasury";
import type { ReactNode } from "preact/compat";
import type { Verdict } from "../../chain/escrow/check";
import { chainName } from "../../chain/name";
import { t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useAnswer, useApp, useLoad, useNow } from "../../state/hooks";
import { Row } from "../../ui/row";

const MINUTE = 60_000;

/** Whether other chains still hold the coins behind the vouchers that back USDM or loans. */
export function Escrows({ held }: { held: AssetEntry[] }): ReactNode {
  const { network } = useApp();
  const lending = useAnswer(
    network.has("fixed-income") ? network.query("fixed-income", { collateral: {} }) : undefined,
  );
  const used = [
    ...held.filter((entry) => entry.listed || entry.held !== "0"),
    ...(lending.value?.collateral ?? []).filter(({ open, locked }) => open || locked !== "0"),
  ];
  const denoms = used.flatMap(({ asset }) =>
    "native" in asset && asset.native.startsWith("ibc/") ? asset.native : [],
  );
  return [...new Set(denoms)].map((denom) => <Escrow key={denom} denom={denom} />);
}

function Escrow({ denom }: { denom: string }): ReactNode {
  const { live, network } = useApp();
  const asset = network.assetOf({ native: denom });
  const check = async (): Promise<Verdict> =>
    (await import("../../chain/escrow/check")).checkEscrow(live.rpc, network, denom);
  const { value, error } = useLoad(["escrow", denom], check, { every: MINUTE });
  // A failed check withdraws good news, but not a shortfall.
  const verdict = error === undefined || value?.shortfall ? value : undefined;
  return (
    <section>
      <h2>{t("{symbol} at its source", { symbol: asset.symbol })}</h2>
      {verdict && <Figures of={verdict} asset={asset} />}
      {error !== undefined && (
        <p className="note">
          <b>{t("Not checked.")}</b> {error}
        </p>
      )}
      {!verdict && error === undefined && <p className="dim">{t("Checking…")}</p>}
    </section>
  );
}

function Figures({ of, asset: { symbol, decimals } }: { of: Verdict; asset: Asset }): ReactNode {
  const chain = chainName(useApp().network, of.source.chainId);
  const time = formatTime(of.time, useNow());
  const exact = (amount: bigint): string => `${formatExact(amount, decimals)} ${symbol}`;
  return (
    <>
      {of.shortfall > 0n ? (
        <p className="note bad">
          {t("A node of {chain} reports that {amount} could not return there.", {
            chain,
            amount: exact(of.shortfall),
          })}
        </p>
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
