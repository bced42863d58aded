import { useEffect, useState } from "react";
import { newKey, publicKey } from "../actions/invoice";
import { allMerchants } from "../chain/lists";
import type { MerchantResponse } from "../chain/schema/payments";
import { ActionButton } from "./action-button";
import { useAccount, useAnswer, useApp } from "./hooks";

/** The key of this device, and the merchant that it signs for. */
export type Till = { merchant: number; key: string };

const STORED = "mars.till";
const KEY = "mars.till-key";

export const storedTill = (): Till | undefined =>
  JSON.parse(localStorage.getItem(STORED) ?? "null") ?? undefined;

export function storeTill(till: Till | undefined): void {
  if (till === undefined) localStorage.removeItem(STORED);
  else localStorage.setItem(STORED, JSON.stringify(till));
}

/** The key is made before a merchant accepts it, and must be the same after a reload. */
function deviceKey(): string {
  const key = localStorage.getItem(KEY) ?? newKey();
  localStorage.setItem(KEY, key);
  return key;
}

/** Makes this device a till: its key signs invoices and can do nothing else. */
export function TillSetup({ done }: { done: (till: Till) => void }) {
  const { network } = useApp();
  const account = useAccount();
  const [key] = useState(deviceKey);
  const [known, setKnown] = useState("");
  useEffect(() => {
    void publicKey(key).then(setKnown);
  }, [key]);
  const merchants = useAnswer(allMerchants(network)).value?.merchants ?? [];
  const accepted = merchants.find(({ details }) => details.keys.includes(known));
  useEffect(() => {
    if (accepted !== undefined) done({ merchant: accepted.merchant, key });
  }, [accepted, key, done]);
  const mine = merchants.filter(({ details }) => details.owner === account?.address);
  return (
    <div className="stack narrow">
      <p>
        This device gets a key that can sign invoices and nothing else. Buyers pay the address of your shop
        directly.
      </p>
      {mine.map((merchant) => (
        <Join key={merchant.merchant} merchant={merchant} till={known} />
      ))}
      <Open till={known} />
      <details>
        <summary>The shop belongs to another wallet</summary>
        <p>Its owner adds this key, and then the till opens here:</p>
        <p className="address">{known}</p>
      </details>
    </div>
  );
}

function Join({ merchant: { merchant, details }, till }: { merchant: MerchantResponse; till: string }) {
  const contract = useApp().network.address("payments");
  const msg = { update_merchant: { merchant, keys: [...details.keys, till] } };
  return (
    <ActionButton place={`till ${merchant}`} quiet disabled={till === ""} calls={[{ contract, msg }]}>
      Use it for {details.name}
    </ActionButton>
  );
}

function Open({ till }: { till: string }) {
  const contract = useApp().network.address("payments");
  const [name, type] = useState("");
  const valid = /^[A-Za-z0-9 .,&'-]{1,40}$/.test(name) && name.trim() === name;
  return (
    <div className="input">
      <label htmlFor="shop">Name of a new shop</label>
      <input id="shop" maxLength={40} value={name} onChange={(event) => type(event.target.value)} />
      <ActionButton
        place="open shop"
        disabled={!valid || till === ""}
        calls={[{ contract, msg: { open_merchant: { name, keys: [till] } } }]}
      >
        Open the shop
      </ActionButton>
    </div>
  );
}
