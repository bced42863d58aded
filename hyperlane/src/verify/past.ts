// Checks of the history. They rest on one rule: if only the pinned code has ever run in a contract, from its
// constructor on, then its answers and logs tell the whole truth about it.

import { type EvmLog, returnState } from "mars-sdk/hyperlane";
import type { RouteResponse } from "mars-sdk/schema/hyperlane";
import { type Address, type Hex, keccak256, toHex, zeroAddress, zeroHash } from "viem";
import { unreadable } from "./chain.ts";
import type { Context } from "./context.ts";
import { eventsOf, type History } from "./history.ts";
import { isPinnedCode, PARTS, type Part } from "./registry.ts";
import { demand } from "./report.ts";

/** In uusdm. `sent` and `escrow` are the route's, and `supply` is the token's. */
export type Totals = { sent: bigint; escrow: bigint; supply: bigint };

export async function checkCode(
  { chain, token }: Context,
  { logs, creations }: History,
  parts: Map<Part, Address>,
): Promise<true> {
  const [first, later] = eventsOf(logs, token, "Upgraded");
  demand(
    !later,
    `The token was upgraded in ${later?.transactionHash}, so other code may have written a hidden balance.`,
  );
  for (const [part, address] of parts) {
    const creation = creations.get(address);
    const foreign = `The ${part}, ${address}, is not the pinned ${PARTS[part]}`;
    demand(
      creation && isPinnedCode(part, creation.input),
      `${foreign}: ${creation?.hash} created it with other code.`,
    );
    // Running the constructor again fills in the immutables.
    const code = await chain.ask("eth_call", { from: creation.from, data: creation.input }, "latest");
    demand(code === (await chain.ask("eth_getCode", address, "latest")), `${foreign}: its code has changed.`);
  }
  // A first implementation can replace itself without a log.
  const original = first?.args.implementation;
  demand(
    original === parts.get("implementation"),
    `The token began with another implementation, ${original}.`,
  );
  return true;
}

const transfersOf = ({ logs }: History, token: Address, zero: "from" | "to") =>
  eventsOf(logs, token, "Transfer").filter(({ args }) => args[zero] === zeroAddress);

export function checkSupply(
  { token, report, usdm }: Context,
  history: History,
  { sent, escrow, supply }: Totals,
): void {
  const total = (zero: "from" | "to") =>
    transfersOf(history, token, zero).reduce((sum, { args }) => sum + args.value, 0n);
  const [minted, burned] = [total("from"), total("to")];
  const claims = burned > 0n ? ` Its burns of ${usdm(burned)} are valid claims on the escrow.` : "";
  demand(
    minted <= sent,
    `The token has minted ${usdm(minted)}, but Mars has sent it ${usdm(sent)}.${claims}`,
  );
  demand(supply <= escrow, `The supply of ${usdm(supply)} exceeds the escrow of ${usdm(escrow)}.`);
  if (minted - burned !== supply)
    throw unreadable(
      `The node's logs add up to ${usdm(minted - burned)}, but the supply is ${usdm(supply)}.`,
    );
  if (escrow > supply) {
    report.ask(
      `The escrow exceeds the supply by ${usdm(escrow - supply)}. Transfers under way can hide a theft: do they all arrive?`,
    );
  }
}

/** Whether these terms would let the first USDM leave. */
export const opensRoute = ({ proposed, terms }: Context, current: RouteResponse | undefined): boolean =>
  proposed &&
  BigInt(terms.out) > 0n &&
  (current === undefined || (current.terms.out === "0" && current.returned === "0"));

export async function checkTrial({ chain, token, client, mars }: Context, history: History): Promise<void> {
  for (const hash of new Set(transfersOf(history, token, "to").map((log) => log.transactionHash))) {
    const receipt = await chain.ask<{ logs: EvmLog[] } | null>("eth_getTransactionReceipt", hash);
    if (receipt === null) throw unreadable(`The node lacks the receipt of ${hash}.`);
    for (const message of await client.returnsIn(receipt.logs)) {
      if ((await returnState(mars, mars.network, message)).status === "delivered") return;
    }
  }
  demand(false, "No return has arrived from this token. Keep `out` at 0 until one of 0 USDM has.");
}

const roleId = (name: string) => keccak256(toHex(`${name}_ROLE`));

export async function checkTimelock(
  { chain, token, report }: Context,
  { logs }: History,
  timelock: Address,
): Promise<void> {
  if (eventsOf(logs, token, "OwnershipTransferred").at(-1)?.args.owner !== timelock)
    throw unreadable("The node omits the log of the token's handover to the timelock.");

  const holders = (role: Hex): Address[] => {
    const changes = eventsOf(logs, timelock, "RoleGranted", "RoleRevoked").filter(
      ({ args }) => args.role === role,
    );
    const last = new Map(changes.map(({ args, eventName }) => [args.account, eventName]));
    return [...last.keys()].filter((account) => last.get(account) === "RoleGranted");
  };
  // OpenZeppelin's versions 5 and 4 name the admin's role differently.
  const admins = [zeroHash, roleId("TIMELOCK_ADMIN")].flatMap(holders).filter((each) => each !== timelock);
  demand(admins.length === 0, `${admins.join(", ")} can change the timelock's roles without a delay.`);
  const powers = new Map<Address, string[]>();
  for (const [role, verb] of Object.entries({
    PROPOSER: "schedule",
    EXECUTOR: "execute",
    CANCELLER: "cancel",
  })) {
    const accounts = holders(roleId(role)).filter((each) => each !== zeroAddress || role === "EXECUTOR");
    demand(accounts.length > 0, `Nobody can ${verb} the timelock's calls.`);
    for (const account of accounts) powers.set(account, [...(powers.get(account) ?? []), verb]);
  }
  // As an executor, the zero address stands for anybody, which is harmless.
  powers.delete(zeroAddress);
  for (const [account, verbs] of powers) {
    const can = new Intl.ListFormat("en").format(verbs);
    report.ask(
      `${await chain.describe(account)} can ${can} any change of the token. Is it the owner's multisig?`,
    );
  }

  const pending = new Map<Hex, Hex>();
  for (const { eventName, args, transactionHash } of eventsOf(
    logs,
    timelock,
    "CallScheduled",
    "CallExecuted",
    "Cancelled",
  )) {
    if (eventName === "CallScheduled") pending.set(args.id, transactionHash);
    else pending.delete(args.id);
  }
  demand(
    pending.size === 0,
    `Calls are waiting in the timelock, scheduled in ${[...pending.values()].join(", ")}.`,
  );
}
