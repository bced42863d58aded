import { type AssetAmount, type Call, type Network, pay } from "mars-sdk";
import type {
  Boosts,
  Class,
  DropResponse,
  ExecuteMsg,
  NftInfoResponse,
  Price,
  WornToken,
} from "mars-sdk/schema/membership";

import type { Listed } from "./drop-list";

/** A token as wallets show it. */
export type Member = {
  id: string;
  name: string;
  image: string;
  kind: string;
  level: number;
  rewarded: boolean;
};

export function memberOf(id: string, { extension }: NftInfoResponse): Member {
  const traits = new Map(extension.attributes.map(({ trait_type, value }) => [trait_type, value]));
  return {
    id,
    name: extension.name,
    image: extension.image,
    kind: traits.get("class") ?? "",
    level: Number(traits.get("level") ?? 1),
    rewarded: traits.has("reward"),
  };
}

/** By the trait `class`. */
const CLASSES: Record<string, Class> = { "Boarding Pass": "boarding_pass", Captain: "captain", Item: "item" };

/** What a token adds while it is worn, in basis points. */
export function boostOf(boosts: Boosts, { kind, level }: Member): number | undefined {
  const name = CLASSES[kind];
  return name && boosts[name] * (name === "item" ? level : 1);
}

/** An account can wear one token of each class, so this first takes off the one that it wears. */
export const wearCalls = (network: Network, { id, kind }: Member, worn: WornToken[]): Call[] => [
  ...worn
    .filter((token) => token.class === CLASSES[kind])
    .map(({ token_id }) => network.call("membership", { take_off: { token_id } })),
  network.call("membership", { wear: { token_id: id } }),
];

/** Another item of the same drop and level, which can be burned to raise this one by a level. */
export function partner(
  all: Member[],
  { id, name, kind, level }: Member,
  worn: Set<string>,
): Member | undefined {
  const drop = (of: string) => of.replace(/ #\d+$/, "");
  if (kind !== "Item" || level >= 5 || worn.has(id)) return undefined;
  return all.find(
    (each) =>
      each.id !== id &&
      drop(each.name) === drop(name) &&
      each.level === level &&
      !worn.has(each.id) &&
      !each.rewarded,
  );
}

export function priceOf(network: Network, price: Price | null | undefined): AssetAmount | undefined {
  if (!price) return undefined;
  return "usdm" in price
    ? { asset: network.asset("USDM"), amount: BigInt(price.usdm) }
    : { asset: network.asset("XMS"), amount: BigInt(price.xms) };
}

/** Mints a token from the open sale, or as an account on the list. */
export function mintCall(network: Network, { drop, details }: DropResponse, listed?: Listed): Call {
  const contract = network.address("membership");
  const msg: ExecuteMsg = { mint: { drop, ...listed } };
  const price = priceOf(network, details.price);
  return price === undefined ? { contract, msg } : pay(contract, price, msg);
}

/** The picture of a drop, with the number of its next token. */
export function artOf(art: string, minted: number): string {
  const picture = art.replaceAll("{number}", String(minted + 1)).replaceAll("{level}", "1");
  return `data:image/svg+xml,${encodeURIComponent(picture)}`;
}
