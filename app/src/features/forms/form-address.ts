// The input of a form is kept in the page's address, so that it can be shared: /mint?pay=100USDC

import type { Asset } from "mars-sdk";
import { numberLocale } from "../../i18n/language";
import { decimalMark } from "../../money/amount";
import { linkName } from "../../money/located";
import type { App } from "../../state/hooks";
import { writeSearch } from "../../state/write-search";

export type Field = { text: string; asset: string };

const read = (search: string, name: string): Field | undefined => {
  const value = new URLSearchParams(search).get(name);
  const match = /^([\d.,]*)(.*)$/.exec(value ?? "");
  return value === null || match === null ? undefined : { text: match[1] ?? "", asset: match[2] ?? "" };
};

/** Ignores an amount of an asset that the form does not offer. */
const known = (field: Field | undefined, assets: Asset[]) =>
  field !== undefined && (field.asset === "" || assets.some((asset) => linkName(asset) === field.asset))
    ? field
    : undefined;

const among = (assets: Asset[], symbol: string | undefined) =>
  assets.find((asset) => linkName(asset) === symbol) ?? assets[0];

/** Whether an address names an asset that may still be loading. A form reads its address only once, so it must wait. */
export const awaitsAsset = ({ network, isListing }: App, search: URLSearchParams): boolean =>
  isListing === true &&
  ["pay", "get"]
    .map((name) => read(String(search), name))
    .some((field) => field !== undefined && !known(field, network.assets));

/** The input that an address asks for, as far as the form offers it. */
export function readAddress(search: string, pays: Asset[], gets: Asset[]) {
  const pay = known(read(search, "pay"), pays);
  const get = known(read(search, "get"), gets);
  const others = (assets: Asset[], symbol: string | undefined) =>
    assets.length > 1 ? assets.filter((asset) => linkName(asset) !== symbol) : assets;
  const paid = among(pay?.asset ? pays : others(pays, get?.asset), pay?.asset);
  const linked = pay?.text || get?.text || "";
  // 1,500 would be a thousand times more to one reader than to another.
  const text = /^[1-9]\d{0,2},\d{3}$/.test(linked) ? "" : linked;
  return {
    side: get?.text && !pay?.text ? ("get" as const) : ("pay" as const),
    // Links have a decimal point in every locale.
    text: /^\d*\.\d*$/.test(text) ? text.replace(".", decimalMark(numberLocale)) : text,
    pay: paid,
    get: among(others(gets, paid && linkName(paid)), get?.asset),
  };
}

/** The same address, with the symbols of `usual` for the assets that it leaves out. */
export function withPair(search: URLSearchParams, usual: [pay: string, get: string]): string {
  const [pay, get] = ["pay", "get"].map((name) => read(String(search), name));
  const paid = pay?.asset || (get?.asset === usual[0] ? usual[1] : usual[0]);
  const got = get?.asset || (paid === usual[0] ? usual[1] : paid === "USDM" ? usual[0] : "USDM");
  return String(
    new URLSearchParams({
      ...Object.fromEntries(search),
      pay: (pay?.text ?? "") + paid,
      get: (get?.text ?? "") + got,
    }),
  );
}

/** `pay` and `get` are names as `linkName` gives them. */
export function writeAddress(side: "pay" | "get", amount: string, pay = "", get = ""): void {
  writeSearch(side === "pay" ? { pay: amount + pay, get } : { pay, get: amount + get });
}
