// Checks of the history. They rest on one rule: if only the pinned code has ever run in a contract, from its
// constructor on, then its answers and logs tell the whole truth about it.

import { type Address, type Hex, keccak256, toHex, zeroAddress, zeroHash } from "viem";
import { unreadable } from "./chain.ts";
import type { Context } from "./context.ts";
import { eventsOf, type History } from "./history.ts";
import { isPinnedCode, PARTS, type Part } from "./registry.ts";
import { demand } from "./report.ts";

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
