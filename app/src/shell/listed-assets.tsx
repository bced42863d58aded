import { contractQuery, type Listed, Network } from "mars-sdk";
import { type ReactNode, useMemo } from "preact/compat";

import { AppContext, useAnswer, useAnswers, useApp } from "../state/hooks";

/** Adds the assets that the DAO listed to those of the network file. */
export function ListedAssets({ children }: { children: ReactNode }) {
  const app = useApp();
  const { network } = app;
  const entries = useAnswer(network.has("treasury") ? network.query("treasury", { assets: {} }) : undefined);
  const missing = entries.value?.assets.filter(({ asset }) => !network.knownAsset(asset)) ?? [];
  const tokens = missing.flatMap(({ asset }) => ("cw20" in asset ? asset.cw20 : []));
  const infos = useAnswers(
    tokens.map((token) => contractQuery<{ symbol: string }>(token, { token_info: {} })),
  );
  // As text, so that the network changes only when the list does.
  const listed = JSON.stringify(
    missing.map(({ asset: id, decimals }): Listed => {
      const info = "cw20" in id ? infos[tokens.indexOf(id.cw20)] : undefined;
      return { id, decimals, symbol: info?.value?.symbol };
    }),
  );
  const extended = useMemo(
    () => ({ ...app, network: new Network(app.network.file, JSON.parse(listed)) }),
    [app, listed],
  );
  return <AppContext value={extended}>{children}</AppContext>;
}
