import type { PoolResponse } from "mars-sdk/schema/swap";
import type { ReactNode } from "preact/compat";
import { Link } from "wouter-preact";
import { underlying } from "../../actions/pool-share";
import { listOf, t } from "../../i18n";
import { formatShare, formatSignificant, percent } from "../../money/amount";
import { useApp } from "../../state/hooks";
import { AssetMark } from "../../ui/marks";
import { useLiquidity } from "./use-liquidity";

/** One pool in a list: its assets, reserves and fee, and this account's share. */
export default function PoolRow({ pool, children }: { pool: PoolResponse; children?: ReactNode }) {
  const { network } = useApp();
  const mine = useLiquidity([pool]).value?.[0];
  const lp = mine && mine.held + mine.staked;
  const assets = pool.assets.map(({ asset }) => network.assetOf(asset));
  const holds = underlying(network, pool).map(
    ({ asset, amount }) => `${formatSignificant(amount, asset.decimals)}\u00a0${asset.symbol}`,
  );
  return (
    <li>
      <Link href={`/pools/${pool.pool}`} className="row-link">
        <span className="marks">
          {assets.map((asset) => (
            <AssetMark key={asset.key} symbol={asset.symbol} />
          ))}
        </span>
        <span className="row-text">
          <b>{listOf(assets.map((asset) => asset.symbol))}</b>
          <span className="dim">{pool.opened == null ? t("Empty") : holds.join(" + ")}</span>
        </span>
        <span className="row-end">
          <span className="dim">{t("{percent} fee", { percent: percent(pool.fee.total) })}</span>
          {lp ? (
            <span className="dim">
              {t("Yours: {percent}", { percent: formatShare(lp, BigInt(pool.lp_supply)) })}
            </span>
          ) : null}
        </span>
      </Link>
      {children}
    </li>
  );
}
