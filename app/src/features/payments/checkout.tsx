import { type Asset, balance, type InvoiceDetails, knownPools, type SignedInvoice } from "mars-sdk";
import type { MerchantResponse } from "mars-sdk/schema/payments";
import { useState } from "preact/compat";
import { formatLocal } from "../../actions/invoice-details";
import { invoiceAmount } from "../../actions/pay-invoice";
import { pooledAssets } from "../../actions/trade";
import { t } from "../../i18n";
import { type Foreign, isForeign } from "../../money/located";
import { useAccount, useAnswer, useAnswers, useApp, useWallet } from "../../state/hooks";
import { isHandheld } from "../../ui/handheld";
import { useUnfunded } from "../account/account-gate";
import { OnChain } from "../account/other-chains";
import { PasskeyOffer } from "../account/passkey-offer";
import { ForeignPayment } from "./foreign-payment";
import { LocalPayment } from "./local-payment";

type Props = {
  signed: SignedInvoice;
  shop: MerchantResponse;
  details: InvoiceDetails;
  foreign: Foreign[];
  /** Hides the form, but keeps the buyer's choice in case that payment fails. */
  inFlight: boolean;
};

/** The first dollar coin among `assets` of which the account holds the amount of the invoice. */
function useAffordable(assets: Asset[], usdm: bigint): Asset | undefined {
  const account = useAccount();
  const coins = assets.filter(({ symbol }) => symbol.includes("USD"));
  const balances = useAnswers(account ? coins.map((coin) => balance(account.address, coin)) : []);
  // A coin must not win merely because its balance came first.
  const awaited = balances.findIndex(({ value, error }) => value === undefined && error === undefined);
  return coins
    .slice(0, awaited < 0 ? undefined : awaited)
    .find(({ decimals }, at) => (balances[at]?.value ?? 0n) * 10n ** 6n >= usdm * 10n ** BigInt(decimals));
}

/** Chooses the asset to pay with, and so the chain on which the buyer signs. */
export function Checkout({ signed, shop, details, foreign, inFlight }: Props) {
  const { link, network } = useApp();
  const account = useAccount();
  const isConnecting = useWallet().state === "asking";
  const usdm = network.asset("USDM");
  const [key, choose] = useState<string>();
  const pools = useAnswer(knownPools(network)).value?.pools ?? [];
  const pooled = pooledAssets(network, pools).filter(
    ({ id, key }) => key !== usdm.key && network.knownAsset(id),
  );
  const assets = [usdm, ...foreign, ...pooled];
  const affordable = useAffordable([usdm, ...pooled], BigInt(signed.invoice.usdm));
  // A wallet app that has nothing here probably has its money elsewhere. A new passkey has none anywhere.
  const isFromRemote = useUnfunded() && account?.wallet !== "Passkey";
  const asset =
    assets.find((each) => each.key === key) ?? ((isFromRemote && foreign[0]) || affordable || usdm);
  if (inFlight) return null;
  if (account === undefined && !isConnecting && isHandheld() && link.found().length === 0) {
    return (
      <section className="slip stack">
        <h2>{t("You need a wallet with USDM to pay")}</h2>
        <PasskeyOffer />
      </section>
    );
  }
  const facts = [
    ...(details.price ? [{ name: t("Price"), value: formatLocal(details.price) }] : []),
    { name: t("Invoice"), value: invoiceAmount(signed.invoice) },
    { name: t("Shop {merchant}", { merchant: shop.merchant }), value: shop.details.name },
    { name: t("Goes to"), value: shop.details.payout },
  ];
  const common = { signed, assets, choose, facts };
  if (!isForeign(asset)) return <LocalPayment {...common} asset={asset} />;
  return (
    <OnChain key={asset.key} file={asset.chain.file}>
      <ForeignPayment {...common} asset={asset} />
    </OnChain>
  );
}
