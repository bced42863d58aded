// The input of a form is kept in the page's address, so that it can be shared: /mint?pay=100USDC

import type { Asset } from "../chain/network";

export type Field = { text: string; asset: string };

const read = (search: string, name: string): Field | undefined => {
  const value = new URLSearchParams(search).get(name);
  const match = /^([\d.,]*)(.*)$/.exec(value ?? "");
  return value === null || match === null ? undefined : { text: match[1] ?? "", asset: match[2] ?? "" };
};

/** Ignores an amount of an asset that the form does not offer. */
const known = (field: Field | undefined, assets: Asset[]) =>
  field !== undefined && (field.asset === "" || assets.some((asset) => asset.symbol === field.asset))
    ? field
    : undefined;

const among = (assets: Asset[], symbol: string | undefined) =>
  assets.find((asset) => asset.symbol === symbol) ?? assets[0];

/** The input that an address asks for, as far as the form offers it. */
export function readAddress(search: string, pays: Asset[], gets: Asset[]) {
  const pay = known(read(search, "pay"), pays);
  const get = known(read(search, "get"), gets);
  return {
    side: get?.text && !pay?.text ? ("get" as const) : ("pay" as const),
    text: pay?.text || get?.text || "",
    pay: among(pays, pay?.asset),
    get: among(gets, get?.asset),
  };
}

export function writeAddress(side: "pay" | "get", text: string, pay?: Asset, get?: Asset): void {
  const search = new URLSearchParams(location.search);
  const put = (name: "pay" | "get", asset?: Asset) => {
    const value = `${side === name ? text.trim() : ""}${asset?.symbol ?? ""}`;
    if (value === "") search.delete(name);
    else search.set(name, value);
  };
  put("pay", pay);
  put("get", get);
  history.replaceState(history.state, "", `${location.pathname}?${search}`);
}
