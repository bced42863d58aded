import { QueryClient } from "@tanstack/preact-query";
import type { Query } from "mars-sdk";
import { encodeFields, fromHex } from "mars-sdk/wire";
import { options } from "preact";
import type { ReactNode } from "preact/compat";
import { renderToStaticMarkup } from "preact-render-to-string";
import { Router } from "wouter-preact";

import { type App, AppContext } from "../state/hooks";
import type { Progress } from "../wallet/transactions";
import { network } from "./network";

/** Answers by contract and query. A function gets the fields of the query; an error makes it fail. `bank` has coins by denom. */
export type Answers = Record<string, Record<string, unknown>>;
type Scene = {
  answers: Answers;
  /** Responses of the chain's modules, by the last part of the query's key, such as `Proposal 2`. */
  modules?: Record<string, Uint8Array | Error>;
  /** What `useLoad` gives, by the first part of its key. An error makes it fail. */
  loads?: Record<string, unknown>;
  /** Of every transaction. */
  progress?: Progress;
  now: number;
  address?: string;
  hash?: string;
  path?: string;
  listsTokens?: boolean;
};

// A single pass cannot wait, so the parts that load on demand are left out.
const earlier = options.vnode;
options.vnode = (node) => {
  if (typeof node.type === "function" && node.type.displayName === "Lazy") node.type = () => null;
  earlier?.(node);
};

/** The HTML of a page, where the contracts answer like this at the time `now`. */
export function markupOf(
  page: ReactNode,
  { answers, modules = {}, loads = {}, progress, now, address, hash = "", path = "/", listsTokens }: Scene,
): string {
  const answer = (key: string) => {
    if (key.startsWith("coins "))
      return answers.bank && { value: new Map(Object.entries(answers.bank)), height: 1 };
    if (key.startsWith("coin "))
      return answers.bank && { value: answers.bank[key.split(" ")[2] ?? ""] ?? 0n, height: 1 };
    if (key.startsWith("count ")) return { value: answers.payments?.count, height: 1 };
    const [, contract = "", json = "{}"] = /^mars1([\w-]+)({.*})(?: among .*)?$/.exec(key) ?? [];
    const [name = "", fields] = Object.entries(JSON.parse(json))[0] ?? [];
    const found = answers[contract]?.[name];
    const value = typeof found === "function" ? found(fields) : found;
    if (value instanceof Error) return { error: value.message };
    return value === undefined ? undefined : { value, height: 1 };
  };
  /** A price is derived from the bytes of one or two responses. */
  const price = (query: Query<unknown>): object | undefined => {
    const found = answer(query.shownAs.contract + JSON.stringify(query.shownAs.message));
    if (found?.value === undefined) return found;
    const bytes = fromHex(encodeFields(JSON.stringify(found.value)));
    const value = query.read(bytes);
    const next = query.more?.(value, bytes);
    return next ? price(next) : { value, height: 1 };
  };
  const respond = (query: Query<unknown>) => {
    const response = modules[query.key.replace(/^.*\//, "")];
    if (response instanceof Error) return { error: response.message };
    if (response) return { value: query.read(response), height: 1 };
    return query.key.endsWith(" decimals") ? price(query) : answer(query.key);
  };
  const loaded = (name: string) => {
    const value = loads[name];
    if (value instanceof Error) return { error: value.message, cause: value };
    return name in loads ? { value } : undefined;
  };
  const account = { name: "reader", address, wallet: "Keplr" };
  const app = {
    network,
    live: {
      cache: new QueryClient(),
      watched: (query: Query<unknown>) => ({
        queryKey: [query.key],
        initialData: respond(query),
      }),
      followed: (key: string) => ({ queryKey: [key] }),
      loaded: (queryKey: [string]) => ({ queryKey, initialData: loaded(queryKey[0]) }),
      block: { height: 1, time: now },
      connection: "live",
    },
    link: {
      wallet: address === undefined ? { state: "idle" } : { state: "connected", account },
      listsTokens,
    },
    transactions: { progress: () => progress, all: () => new Map() },
  } as unknown as App;
  globalThis.navigator ??= { userAgent: "" } as Navigator;
  Object.assign(globalThis, {
    matchMedia: () => ({ matches: false }),
    location: { search: path.replace(/^[^?]*/, ""), pathname: "/", href: `http://app.test/${hash}` },
  });
  return renderToStaticMarkup(
    <Router ssrPath={path}>
      <AppContext value={app}>{page}</AppContext>
    </Router>,
  );
}

export function textOf(page: ReactNode, scene: Scene): string {
  return markupOf(page, scene)
    .replace(/<[^>]+>/g, " ")
    .replaceAll("&quot;", '"')
    .replaceAll("&amp;", "&")
    .replace(/\s+/g, " ");
}
