import { newKey, publicKey } from "mars-sdk";
import type { MerchantResponse } from "mars-sdk/schema/payments";
import { useCallback, useEffect, useMemo, useRef, useState } from "preact/compat";
import { tillLink } from "../../actions/codes";
import { nameProblem, nameWarning, normalName } from "../../actions/shop-name";
import { opened, type Till, tillOf, tillTag } from "../../actions/till";
import { rich, t } from "../../i18n";
import { useAccount, useAnswer, useApp, useProgress, useStore } from "../../state/hooks";
import { deviceStore, watchStorage } from "../../state/storage";
import { CopyButton } from "../../ui/copy-button";
import { Qr } from "../../ui/qr";
import { TextField } from "../../ui/text-field";
import { InstallNotice } from "../account/install-notice";
import { OldWalletWarning } from "../account/old-wallet-warning";
import { Answer } from "../figures/answer";
import { ActionButton } from "../forms/action-button";
import { ShopName, ShopWarnings } from "./shop";
import { StatementForm } from "./statement-form";
import { TillChange, tillsPlace } from "./till-change";
import { Tills } from "./tills";
import { useShops } from "./use-shops";

const STORED = "mars.till";
const KEY = "mars.till-key";

export const storedTill = (): Till | undefined =>
  JSON.parse(deviceStore.getItem(STORED) ?? "null") ?? undefined;

/** Follows other tabs, so that a forgotten one does not charge for the device's previous shop. */
export function useStoredTill(): Till | undefined {
  const text = useStore(watchStorage, () => deviceStore.getItem(STORED));
  return useMemo(() => (text === null ? undefined : storedTill()), [text]);
}

export function storeTill(till: Till | undefined): void {
  if (till === undefined) deviceStore.removeItem(STORED);
  else deviceStore.setItem(STORED, JSON.stringify(till));
}

/** The key is made before a merchant accepts it, and must be the same after a reload. */
function deviceKey(): string {
  const key = deviceStore.getItem(KEY) ?? newKey();
  deviceStore.setItem(KEY, key);
  return key;
}

/** The public key of a till, or "" until it is computed. */
export function usePublicKey(key: string): string {
  const [known, setKnown] = useState("");
  useEffect(() => {
    void publicKey(key).then(setKnown);
  }, [key]);
  return known;
}

type Choice = { publicKey: string; choose: (shop: MerchantResponse) => void };
type Shops = Choice & { merchants: MerchantResponse[] };

/** Makes this device a till of a shop that its user chooses. That a shop lists its key decides nothing. */
export function TillSetup({ done }: { done: (till: Till) => void }) {
  const you = useAccount()?.address;
  const [key] = useState(deviceKey);
  const choose = useCallback((shop: MerchantResponse) => done(tillOf(shop, key)), [done, key]);
  const choice = { publicKey: usePublicKey(key), choose };
  const merchants = useShops().value ?? [];
  const mine = merchants.filter(({ details }) => details.owner === you);
  return (
    <div className="stack narrow">
      <p>
        {t(
          "This device gets a key that can sign invoices and nothing else. Buyers pay the address of your shop directly.",
        )}
      </p>
      {!deviceStore.keeps(KEY) && (
        <p className="note warn">
          {t("This browser blocks site data, so the till will lose its key when the page is closed.")}
        </p>
      )}
      <InstallNotice>{t("The installed app has its own storage, so set up the till there.")}</InstallNotice>
      {mine.map((shop) => (
        <Shop key={shop.merchant} shop={shop} {...choice} />
      ))}
      <Open merchants={merchants} {...choice} />
      <details>
        <summary>{t("Join a shop as staff")}</summary>
        <ByNumber {...choice} />
      </details>
      <StatementForm />
    </div>
  );
}

/** A shop with its payout address, and the next step towards using this device for it. */
function Shop({ shop, publicKey, choose }: Choice & { shop: MerchantResponse }) {
  const you = useAccount()?.address;
  const { link } = useApp();
  const { merchant, details } = shop;
  const isListed = details.keys.includes(publicKey);
  // To add this device is to choose the shop. Its key must also have been missing, since any change ends in "done".
  const isDone = useProgress(tillsPlace(merchant))?.stage === "done";
  const wasMissing = useRef(false);
  wasMissing.current ||= publicKey !== "" && !isListed;
  useEffect(() => {
    if (isListed && isDone && wasMissing.current && details.owner === you) choose(shop);
  }, [isListed, isDone, details.owner, you, choose, shop]);
  return (
    <section className="slip stack">
      <p>
        <ShopName shop={shop} />.{" "}
        {details.payout === you && link.enabled
          ? rich("Its payments go to <address>{payout}</address>, your wallet.", { payout: details.payout })
          : rich(
              "Its payments go to <address>{payout}</address>. Continue only if you recognize this address.",
              {
                payout: details.payout,
              },
            )}
      </p>
      <ShopWarnings shop={shop} />
      <OldWalletWarning address={details.payout} />
      {isListed ? (
        <button type="button" className="button quiet" onClick={() => choose(shop)}>
          <span>{rich("Use it for <bdi>{name}</bdi>", { name: details.name })}</span>
        </button>
      ) : details.owner === you ? (
        publicKey !== "" && (
          <TillChange merchant={merchant} publicKey={publicKey} change="join" name={t("This device")}>
            <span>{rich("Add this device to <bdi>{name}</bdi>", { name: details.name })}</span>
          </TillChange>
        )
      ) : (
        <p className="dim">{t("Its owner has not added the key of this device.")}</p>
      )}
      {details.owner === you && <Tills merchant={merchant} own={publicKey} />}
    </section>
  );
}

function ByNumber(choice: Choice) {
  const [number, type] = useState("");
  const { network } = useApp();
  const isNumber = /^\d{1,9}$/.test(number.trim());
  const shop = useAnswer(
    isNumber ? network.query("payments", { merchant: { merchant: Number(number) } }) : undefined,
  );
  const missing = <p className="note bad">{t("There is no such shop.")}</p>;
  const link = tillLink(location.origin, choice.publicKey);
  return (
    <div className="stack">
      <p>{t("Have the owner scan this code. Then enter the shop's number below.")}</p>
      {choice.publicKey !== "" && (
        <div className="stack receive">
          <Qr text={link} name={t("Code of this till")} />
          <b>{t("This is till {tag}.", { tag: tillTag(choice.publicKey) })}</b>
          <p className="address">{choice.publicKey}</p>
          <CopyButton text={link}>{t("Copy the link")}</CopyButton>
        </div>
      )}
      <TextField label={t("Number of the shop")} inputMode="numeric" value={number} set={type} />
      {isNumber ? (
        <Answer of={shop} missing={missing}>
          {(found) => <Shop key={found.merchant} shop={found} {...choice} />}
        </Answer>
      ) : (
        number.trim() !== "" && missing
      )}
    </div>
  );
}

function Open({ merchants, publicKey, choose }: Shops) {
  const contract = useApp().network.address("payments");
  const you = useAccount()?.address;
  const [{ typed, after }, set] = useState({ typed: "", after: 0 });
  const name = normalName(typed);
  const type = (typed: string) => set({ typed, after: merchants.at(-1)?.merchant ?? 0 });
  const shop = you === undefined ? undefined : opened(merchants, { you, name, publicKey, after });
  useEffect(() => {
    if (shop !== undefined) choose(shop);
  }, [shop, choose]);
  const problem = nameProblem(name);
  return (
    <div className="input">
      <TextField
        label={t("Name of a new shop")}
        value={typed}
        set={type}
        problem={problem ?? nameWarning(name)}
      />
      {you !== undefined && (
        <p className="dim">
          {rich("Its payments will go to your wallet, <address>{you}</address>.", { you })}
        </p>
      )}
      {you !== undefined && <OldWalletWarning address={you} />}
      <ActionButton
        place="open shop"
        disabled={problem !== undefined || publicKey === ""}
        review="none"
        calls={[{ contract, msg: { open_merchant: { name, keys: [publicKey] } } }]}
      >
        {t("Open the shop")}
      </ActionButton>
    </div>
  );
}
