// The first requests of a visit. Everything that has texts waits for their catalog, so this imports none of it.

import { latestBlock, Network, type NetworkFile, Rpc } from "mars-sdk";
import { language } from "./i18n/language";
import { unpackLink } from "./packed-link";
import { deviceStore, LAST_WALLET } from "./state/storage";

export function followLink(go: (url: URL) => void): void {
  const url = unpackLink(new URL(location.href));
  // Payment links lead to the first page, so that they are short and valid for every page that knows them.
  if (url.hash.startsWith("#pay=")) url.pathname = "/pay";
  if (url.href !== location.href) go(url);
}

followLink((url) => history.replaceState(null, "", url));

export const networkFile = fetch("/network.json").then(async (response) => {
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as NetworkFile;
});

// A browser asks the node for permission before its first call, which takes a round trip. The app reports failures.
networkFile
  .then((file) => (language === "en" ? null : latestBlock(new Rpc(new Network(file).rpcs))))
  .catch(() => {});

const preload = (id: string) =>
  document.head.append(document.querySelector<HTMLTemplateElement>(id)?.content ?? "");

if (location.hash.startsWith("#pay=")) {
  preload("#invoice-scripts");
  if (deviceStore.getItem(LAST_WALLET) !== null) preload("#signing-scripts");
}
