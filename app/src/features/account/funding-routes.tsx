import { ethereumKeyType } from "mars-sdk";
import { Suspense } from "preact/compat";
import { Link } from "wouter-preact";
import { chainName } from "../../chain/name";
import { titleCase } from "../../chain/words";
import { rich, t } from "../../i18n";
import { type Foreign, labelOf, linkName } from "../../money/located";
import { useApp, useRouteNames } from "../../state/hooks";
import { useForeignAssets, useReach } from "../../state/use-reach";
import { CopyButton } from "../../ui/copy-button";
import { lazy } from "../../ui/lazy";
import { SheetButton } from "../../ui/sheet-button";
import { useAddressOn } from "./other-chains";

const HexAddress = lazy(() => import("./hex-address"));

/** How coins from elsewhere reach the protocol's chain, and how they go back. */
export function FundingRoutes() {
  const { home, network } = useApp();
  const { chains = [], came = new Map<string, string>() } = useReach().value ?? {};
  const coins = (useForeignAssets() ?? []).filter(
    ({ symbol, chain }) => symbol !== "USDM" && (!home || chain.file.chain_id === network.file.chain_id),
  );
  const routes = useRouteNames().value ?? [];
  if (home) return coins.some(isUsdc) && <Cctp chain={chainName(network)} />;
  const origins = [...came].flatMap(([key, channel]) => {
    const from = chains.find(({ channels }) => channels.some(({ here }) => here.channel === channel));
    return from ? { asset: network.assetOf(key), chain: chainName(network, from.chainId) } : [];
  });
  const usdc = coins.find(isUsdc);
  const issuer = usdc?.chain.name ?? origins.find(({ asset }) => isUsdc(asset))?.chain;
  return (
    <>
      {coins.map((coin) => (
        <Link key={coin.key} href={`/mint?pay=${linkName(coin)}`} className="button quiet">
          {t("Get USDM with {asset}", { asset: labelOf(coin) })}
        </Link>
      ))}
      {routes.map((route) => (
        <Link key={route} href={`/transfer?chain=${route}&way=back`} className="button quiet">
          {t("Deposit USDM from {chain}", { chain: titleCase(route) })}
        </Link>
      ))}
      {origins.map(({ asset: { key, symbol }, chain }) => (
        <p key={key}>
          {t(
            "{symbol} must come here directly from {chain}. By any other route, it arrives as a different coin that the app cannot use.",
            { symbol, chain },
          )}
        </p>
      ))}
      {issuer && <Cctp chain={issuer} />}
      {usdc && (
        <SheetButton name={t("Your address on {chain}", { chain: issuer })}>
          <Address of={usdc} />
        </SheetButton>
      )}
    </>
  );
}

const isUsdc = ({ symbol }: { symbol: string }) => symbol === "USDC";

const Cctp = ({ chain }: { chain: string }) => (
  <p>
    {rich(
      "<b>USDC on Ethereum, Avalanche or Solana?</b> Move it to your address on {chain} with a service that uses Circle's CCTP. To go back, sell USDM for USDC on {chain}, and use CCTP again. <link>How it works</link>",
      { chain, link: <Link href="/manual/guides/web-app#from-ethereum-avalanche-or-solana" /> },
    )}
  </p>
);

function Address({ of: { chain } }: { of: Foreign }) {
  const { address, gate } = useAddressOn(chain.file, "receive");
  if (address === undefined) return gate;
  return (
    <div className="stack">
      <p className="address">{address}</p>
      <CopyButton text={address}>{t("Copy address")}</CopyButton>
      {ethereumKeyType(chain.file) !== undefined && (
        <Suspense fallback={null}>
          <HexAddress of={address} chain={chain.name} />
        </Suspense>
      )}
    </div>
  );
}
