import "../ui/look/payments.css";

import { allPauses, parseLink } from "mars-sdk";
import type { MerchantResponse } from "mars-sdk/schema/payments";
import { useEffect } from "preact/compat";
import { readTillCode } from "../actions/codes";
import { hasChanged, type Till, tillOf, tillTag } from "../actions/till";
import { InstallNotice } from "../features/account/install-notice";
import { OldWalletWarning } from "../features/account/old-wallet-warning";
import { Answer } from "../features/figures/answer";
import { Charge } from "../features/payments/charge";
import { HiddenInvoice } from "../features/payments/hidden-invoice";
import { MerchantPayments } from "../features/payments/merchant-payments";
import { ShopWarnings, usePayoutCheck } from "../features/payments/shop";
import { type Asked, TillInvoice } from "../features/payments/till-invoice";
import { storeTill, TillSetup, usePublicKey, useStoredTill } from "../features/payments/till-setup";
import { AddLinkedTill, Tills } from "../features/payments/tills";
import { useDoubtedCoins, usePauses } from "../features/treasury/pauses";
import { rich, t } from "../i18n";
import { useAccount, useAnswer, useApp, useClosePace, useTitle } from "../state/hooks";
import { deviceStore, tabStore } from "../state/storage";
import { useHref } from "../state/use-href";
import { useStored } from "../state/use-stored";

export default function Page() {
  useTitle(t("Till"));
  useClosePace();
  const till = useStoredTill();
  const linked = readTillCode(useHref());
  if (linked.problem === undefined) return <AddLinkedTill key={linked.value} publicKey={linked.value} />;
  if (till === undefined) {
    return (
      <>
        <div className="lead">
          <h1>{t("Get paid in USDM, whatever people pay with")}</h1>
        </div>
        <TillSetup done={storeTill} />
      </>
    );
  }
  return <Open key={till.merchant} till={till} />;
}

function Open({ till }: { till: Till }) {
  const { network } = useApp();
  const merchant = useAnswer(network.query("payments", { merchant: { merchant: till.merchant } }));
  const payout = usePayoutCheck(merchant.value);
  const isOwn = ({ link }: Asked) => parseLink(link)?.invoice.merchant === till.merchant;
  const [asked, ask] = useStored<Asked>(tabStore, "invoice", isOwn);
  // Includes the invoice on screen, because its tab may be closed before it is paid.
  const [watched = [], setWatched] = useStored<Asked[]>(deviceStore, "hidden-invoices", (all) =>
    all.every(({ link }) => parseLink(link)),
  );
  const hidden = watched.filter((each) => isOwn(each) && each.link !== asked?.link);
  const forget = ({ link }: Asked) => setWatched((all) => all?.filter((each) => each.link !== link));
  /** Puts another invoice on screen, or none, and keeps watching the one that was there. */
  const replace = (next?: Asked) => {
    setWatched((all = []) => [
      ...all.filter(({ link }) => link !== next?.link && link !== asked?.link),
      ...[asked, next].flatMap((each) => each ?? []),
    ]);
    ask(next);
  };
  const doubted = useDoubtedCoins(usePauses().value?.found);
  const publicKey = usePublicKey(till.key);
  const you = useAccount()?.address;
  const isPaused = useAnswer(allPauses(network, "payments")).value?.pauses.some(({ paused }) => paused);
  const closed =
    publicKey !== "" && merchant.value?.details.keys.includes(publicKey) === false
      ? t("The shop has removed this till, so nobody can pay its invoices.")
      : isPaused
        ? t("Shop payments are paused, so nobody can pay an invoice now.")
        : undefined;
  useEffect(() => {
    if (till.seen === undefined && merchant.value) storeTill(tillOf(merchant.value, till.key));
  }, [till, merchant.value]);
  const leave = (
    <div className="more">
      <button type="button" className="plain" onClick={() => storeTill(undefined)}>
        {t("Use this device for another shop")}
      </button>
    </div>
  );
  const missing = (
    <>
      <h1>{t("The shop of this till does not exist")}</h1>
      {leave}
    </>
  );
  return (
    <Answer of={merchant} height="30rem" missing={missing}>
      {(shop) => (
        <div className="page">
          <div className="till stack">
            {doubted.map((symbol) => (
              <p key={symbol} className="note warn">
                {rich(
                  "<b>Check the price of {symbol} before you charge.</b> USDM follows it, but this till counts 1 USDM as one US dollar.",
                  { symbol },
                )}
              </p>
            ))}
            {asked === undefined && <OldWalletWarning address={shop.details.payout} />}
            {closed && (
              <p className="note bad" role="alert">
                {closed}
              </p>
            )}
            {hidden.map((each) => (
              <HiddenInvoice
                key={each.link}
                asked={each}
                show={() => replace(each)}
                forget={() => forget(each)}
              />
            ))}
            {hasChanged(till, shop) ? (
              <Changed
                till={till}
                shop={shop}
                accept={() => {
                  replace();
                  storeTill(tillOf(shop, till.key));
                }}
              />
            ) : asked === undefined ? (
              payout.passes && (
                <Charge name={shop.details.name} till={till} ask={replace} disabled={closed !== undefined} />
              )
            ) : (
              <TillInvoice
                payable={closed === undefined}
                key={asked.link}
                asked={asked}
                hide={() => replace()}
                done={() => {
                  forget(asked);
                  ask(undefined);
                }}
              />
            )}
            <ShopWarnings shop={shop} />
            {asked === undefined && (
              <InstallNotice>
                {t(
                  "The installed app has its own storage, so the owner must add it as a new till, and remove this one.",
                )}
              </InstallNotice>
            )}
            <p className="dim small">
              {t("This is till {tag}.", { tag: tillTag(publicKey) })}{" "}
              {rich("Payments to shop {merchant} go to <address>{payout}</address>.", {
                merchant: shop.merchant,
                payout: shop.details.payout,
              })}
            </p>
          </div>
          {asked === undefined && (
            <section className="ledger stack">
              {shop.details.owner === you && <Tills merchant={shop.merchant} own={publicKey} />}
              <MerchantPayments merchant={shop} />
              {leave}
            </section>
          )}
        </div>
      )}
    </Answer>
  );
}

type ChangedProps = { till: Till; shop: MerchantResponse; accept: () => void };

/** Stops the till until its user agrees to the new payout address or owner. */
function Changed({ till: { seen }, shop: { details }, accept }: ChangedProps) {
  return (
    <section className="slip stack">
      <h1>{rich("<bdi>{name}</bdi> has changed", { name: details.name })}</h1>
      {seen?.payout !== details.payout && (
        <p className="note bad" role="alert">
          {rich(
            "Its payout address was <address>{before}</address>, and is now <address>{after}</address>.",
            { before: seen?.payout, after: details.payout },
          )}
        </p>
      )}
      {seen?.owner !== details.owner && (
        <p className="note bad" role="alert">
          {rich("Its owner was <address>{before}</address>, and is now <address>{after}</address>.", {
            before: seen?.owner,
            after: details.owner,
          })}
        </p>
      )}
      <p>{t("Check with the shop owner before you continue.")}</p>
      <button type="button" className="button quiet" onClick={accept}>
        {t("Accept the change")}
      </button>
    </section>
  );
}
