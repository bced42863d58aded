// Whether an address would lose what it receives.

import type { Network } from "../network.js";
import { isBurnAddress, moduleAt } from "./address.js";

/**
 * - `payee` receives plain transfers.
 * - `holder` gets what it must itself claim or use, such as notes, a grant or an NFT.
 * - `coin_holder` gets USDM or XMS as coins, which no contract of the protocol counts.
 * - `remote` receives on another chain.
 */
export type RecipientRole = "payee" | "holder" | "coin_holder" | "remote";

/** What is at an address that would lose funds. An `unknown` contract loses them unless it is a wallet. */
export type Loss = { kind: "burn" | "token" | "unknown" } | { kind: "module" | "contract"; name: string };

export type GiftOptions = {
  /** Accepts that the recipient loses what it receives, as a burn address does. */
  gift?: boolean | undefined;
};

/** The DAO can use anything by proposal. The collector pays stakers, and a delegator stakes for the DAO. */
const ABLE: Record<RecipientRole, string[]> = {
  payee: ["governance", "collector", "delegator"],
  holder: ["governance"],
  coin_holder: [],
  remote: [],
};

/** The key of a contract's schema, by its name in a network file, which can have several delegators. */
export const contractKind = (name: string): string => (/^(bond$|delegator-)/.test(name) ? "delegator" : name);

/** Why an address would lose what it receives, as far as one can tell without a node. `lookUpLoss` tells the rest. */
export function lossAt(
  network: Network | undefined,
  text: string,
  role: RecipientRole = "payee",
): Loss | undefined {
  if (isBurnAddress(text)) return { kind: "burn" };
  if (role === "remote") return undefined;
  const address = text.toLowerCase();
  const name = network?.contractAt(address);
  if (name !== undefined)
    return ABLE[role].includes(contractKind(name)) ? undefined : { kind: "contract", name };
  if (network?.knownAsset({ cw20: address })) return { kind: "token" };
  const module = moduleAt(address);
  return module === undefined ? undefined : { kind: "module", name: module };
}

function describe(loss: Loss): string {
  switch (loss.kind) {
    case "burn":
      return "a burn address: everything sent to it is lost";
    case "token":
      return "a token's contract: everything sent to it is lost";
    case "module":
      return `the chain's module ${loss.name}: everything sent to it is lost`;
    case "contract":
      return `the ${loss.name} contract, which credits nobody: what it gets this way is lost`;
    case "unknown":
      return "a contract, and most credit nobody: what it gets may be lost";
  }
}

/** A recipient would lose what it receives. Nothing was signed. */
export class UnsafeRecipient extends RangeError {
  override name = "UnsafeRecipient";
  readonly address: string;
  readonly loss: Loss;

  constructor(address: string, loss: Loss) {
    super(`${address} is ${describe(loss)}. The option gift accepts that.`);
    this.address = address;
    this.loss = loss;
  }
}

/** Throws what `lossAt` finds. */
export function assertNoLoss(network: Network | undefined, address: string, role: RecipientRole): void {
  const loss = lossAt(network, address, role);
  if (loss) throw new UnsafeRecipient(address, loss);
}
