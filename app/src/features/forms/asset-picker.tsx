import type { Asset } from "mars-sdk";
import { balance } from "mars-sdk";
import { useState } from "preact/compat";
import { useLocation } from "wouter-preact";
import { titleCase } from "../../chain/words";
import { t } from "../../i18n";
import { formatSignificant } from "../../money/amount";
import { chainOf, labelOf, ownKey } from "../../money/located";
import { useAccount, useAnswer, useRouteNames } from "../../state/hooks";
import { AssetMark, Icon } from "../../ui/marks";
import { Sheet } from "../../ui/sheet";
import { Worth } from "../figures/worth";
import { OnItsChain } from "./on-its-chain";

type Props = {
  label: string;
  assets: Asset[];
  asset: Asset;
  choose: (key: string) => void;
  /** Also lists USDM on the chains of Hyperlane routes, which leads to a transfer in this direction. */
  routes?: "out" | "back" | undefined;
};

/** The asset of a field. Where there are several, it opens their list. */
export function AssetPicker({ label, assets, asset, choose, routes }: Props) {
  const [open, set] = useState(false);
  const name = (
    <>
      <AssetMark symbol={asset.symbol} />
      <span>
        {asset.symbol} <ChainLabel of={asset} />
      </span>
    </>
  );
  const chain = chainOf(asset)?.name;
  // For voice control, in the words on screen.
  const spoken = chain ? `${asset.symbol} ${t("on {chain}", { chain })}` : asset.symbol;
  if (assets.length === 1) return <span className="pick">{name}</span>;
  return (
    <>
      <button
        type="button"
        className="pick"
        aria-haspopup="dialog"
        aria-label={`${t("{label}: asset", { label })}, ${spoken}`}
        onClick={() => set(true)}
      >
        {name}
        <Icon name="down" />
      </button>
      {open && (
        <Sheet title={t("Choose an asset")} close={() => set(false)}>
          <AssetList
            assets={assets}
            asset={asset}
            routes={routes}
            choose={(key) => {
              set(false);
              choose(key);
            }}
          />
        </Sheet>
      )}
    </>
  );
}

function AssetList({ assets, asset: chosen, choose, routes }: Omit<Props, "label">) {
  const [typed, type] = useState("");
  const sought = typed.trim().toLowerCase();
  // Ids count only in full, because a few letters occur in any address.
  const found = assets.filter(
    (asset) =>
      `${labelOf(asset)} ${asset.name}`.toLowerCase().includes(sought) ||
      ownKey(asset).toLowerCase().endsWith(`:${sought}`),
  );
  const [, navigate] = useLocation();
  const remote = (useRouteNames().value ?? [])
    .map((route) => ({
      label: t("{symbol} on {chain}", { symbol: "USDM", chain: titleCase(route) }),
      open: () => navigate(`/transfer?chain=${route}&way=${routes}`),
    }))
    .filter(({ label }) => routes && label.toLowerCase().includes(sought));
  return (
    <div className="input">
      <input
        type="search"
        aria-label={t("Search by name or address")}
        placeholder={t("Search by name or address")}
        value={typed}
        onChange={(event) => type(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter") return;
          event.preventDefault();
          if (found[0]) choose(found[0].key);
          else remote[0]?.open();
        }}
      />
      <ul className="assets">
        {found.map((asset) => (
          <li key={asset.key}>
            <button type="button" aria-current={asset.key === chosen.key} onClick={() => choose(asset.key)}>
              <AssetMark symbol={asset.symbol} />
              <span className="row-text">
                <b>{labelOf(asset)}</b>
                <span className="dim small">{asset.name}</span>
              </span>
              <OnItsChain asset={asset}>
                <Held asset={asset} />
              </OnItsChain>
            </button>
          </li>
        ))}
        {remote.map(({ label, open }) => (
          <li key={label}>
            <button type="button" onClick={open}>
              <AssetMark symbol="USDM" />
              <span className="row-text">
                <b>{label}</b>
                <span className="dim small">{routes === "out" ? t("Send") : t("Deposit")}</span>
              </span>
            </button>
          </li>
        ))}
        {found.length + remote.length === 0 && <li className="empty">{t("Nothing matches your search.")}</li>}
      </ul>
    </div>
  );
}

function Held({ asset }: { asset: Asset }) {
  const account = useAccount();
  const amount = useAnswer(account && balance(account.address, asset)).value;
  if (amount === undefined) return null;
  return (
    <span className="row-end">
      <span>{formatSignificant(amount, asset.decimals)}</span>
      <Worth of={amount > 0n ? [{ asset, amount }] : []} />
    </span>
  );
}

/** "on Noble", for an asset that names its chain. */
export function ChainLabel({ of }: { of: Asset }) {
  const chain = chainOf(of)?.name;
  return chain && <span className="chain">{t("on {chain}", { chain })}</span>;
}
