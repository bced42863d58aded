// Matches what each chain paid with the other's messages. In mere totals, a transfer under way would hide a forgery.

import { findEvents, lacksIndex } from "mars-sdk";
import { returnState } from "mars-sdk/hyperlane";
import { type RpcLog, toHex, zeroAddress } from "viem";
import { Failure } from "../errors.ts";
import { bare } from "../hex.ts";
import { transactionsWith } from "../mars-search.ts";
import { unreadable } from "./chain.ts";
import type { Context } from "./context.ts";
import { eventsOf, type History } from "./history.ts";
import { demand } from "./report.ts";
import { routeInForce } from "./subject.ts";

/**
 * In uusdm. `supply` is the token's at the chain's head. The route's `returned` is from before that, and its `sent`,
 * which includes refills, from after it, so that honest traffic cannot look like a theft.
 */
export type Totals = { sent: bigint; returned: bigint; supply: bigint };

const sum = (items: { amount: bigint | string }[]) =>
  items.reduce((total, { amount }) => total + BigInt(amount), 0n);
const excess = (a: bigint, b: bigint) => (a > b ? a - b : 0n);

/** The total of the token's mints or burns, and the mailbox's logs in their blocks. */
async function readTransfers({ chain, token, published }: Context, history: History, zero: "from" | "to") {
  const transfers = eventsOf(history.logs, token, "Transfer").filter(
    ({ args }) => args[zero] === zeroAddress,
  );
  const logs: RpcLog[] = [];
  for (const block of new Set(transfers.map(({ blockNumber }) => toHex(BigInt(blockNumber))))) {
    const filter = { address: published.mailbox, fromBlock: block, toBlock: block };
    logs.push(...(await chain.ask<RpcLog[]>("eth_getLogs", filter)));
  }
  return { total: transfers.reduce((total, { args }) => total + args.value, 0n), logs };
}

/** The route's events, as far as the Mars node has indexed them. */
async function eventsOnMars<Name extends "mars_route_sent" | "mars_route_refilled">(
  { mars, current }: Context,
  name: Name,
) {
  if (current === undefined) return [];
  const found = await transactionsWith(mars, name).catch((error) => {
    if (lacksIndex(error)) return [];
    throw error;
  });
  return found
    .flatMap(({ tx_result }) => findEvents(tx_result.events, mars.network.address("hyperlane"), name))
    .filter(({ domain }) => Number(domain) === current.terms.domain);
}

/** Also tells whether a real return has reached Mars. */
export async function checkSupply(
  context: Context,
  history: History,
  { sent, returned, supply }: Totals,
): Promise<{ arrived: boolean }> {
  const { mars, client, terms, published, report, usdm } = context;
  const mints = await readTransfers(context, history, "from");
  const burns = await readTransfers(context, history, "to");
  const claims = burns.total > 0n ? ` Its burns of ${usdm(burns.total)} are valid claims on the escrow.` : "";
  demand(
    mints.total <= sent,
    `The token has minted ${usdm(mints.total)}, but Mars has sent it ${usdm(sent)}.${claims}`,
  );
  demand(
    supply <= sent - returned,
    `The supply of ${usdm(supply)} exceeds the escrow of ${usdm(sent - returned)}.`,
  );
  if (mints.total - burns.total !== supply)
    throw unreadable(
      `The node's logs add up to ${usdm(mints.total - burns.total)}, but the supply is ${usdm(supply)}.`,
    );

  let [paid, arrived] = [0n, false];
  for (const message of await client.returnsIn(burns.logs)) {
    const state = await returnState(mars, mars.network, message);
    paid += state.paid;
    arrived ||= state.status !== "waiting";
  }
  const forgedPayments = excess(returned, paid);
  // `paid` is newer than `returned`. Whatever that hides shows in a total that is newer still, as do burns above the head.
  const unexplained = BigInt((await routeInForce(mars, terms))?.returned ?? 0) - paid - forgedPayments;
  if (unexplained > 0n)
    report.ask(
      `Returns arrived during this run, and could hide a theft of ${usdm(unexplained)}. Does another run pass?`,
    );

  const transfers = await eventsOnMars(context, "mars_route_sent");
  const refilled = sum(await eventsOnMars(context, "mars_route_refilled"));
  const unlisted = excess(sent, sum(transfers) + refilled);
  const processed = new Set(
    eventsOf(mints.logs, published.mailbox, "ProcessId").map(({ args }) => bare(args.id)),
  );
  const delivered = sum(transfers.filter(({ message_id }) => processed.has(message_id)));
  const forgedMints = excess(mints.total, delivered);

  checkForgeries(context, { forgedPayments, forgedMints, refilled, unlisted });
  return { arrived };
}

/** In uusdm. `unlisted` is what the Mars node's index lacks, and may explain mints that seem forged. */
type Findings = Record<"forgedPayments" | "forgedMints" | "refilled" | "unlisted", bigint>;

export function checkForgeries(
  { report, usdm }: Pick<Context, "report" | "usdm">,
  { forgedPayments, forgedMints, refilled, unlisted }: Findings,
): void {
  const forged = forgedPayments + forgedMints;
  if (unlisted > 0n && (forged > refilled || forgedMints > 0n)) {
    const gap = `The Mars node's index lacks transfers or refills of ${usdm(unlisted)}.`;
    const least = excess(forged, refilled + unlisted);
    demand(least === 0n, `At least ${usdm(least)} has been forged and not refilled. ${gap}`);
    throw new Failure("unreadable", `${gap} Use a Mars node with a full index.`);
  }
  const theft = `Mars has paid ${usdm(forgedPayments)} without a burn, and the token has minted ${usdm(forgedMints)} without a transfer.`;
  demand(forged <= refilled, `${theft} Refills cover ${usdm(refilled)}.`);
  if (forged > 0n) report.ask(`${theft} Refills cover that, but have the keys that signed it been replaced?`);
}
