import { redeemCall } from "mars-sdk";
import type { Network } from "../chain/network";
import type { EpochResponse, RedeemReceipt } from "../chain/schema/treasury";
import { format, formatExact, formatPrice, parseDecimal } from "../money/amount";
import { type Exchange, type Input, minOut, type Outcome, preview } from "./exchange";
import type { Limit } from "./limit";

/** Redeems USDM for $1 of XMS each. What exceeds the budgets can wait in the queue. */
export function redeem(network: Network): Exchange {
  const usdm = network.asset("USDM");
  const xms = network.asset("XMS");

  const outcome = (typed: Input, receipt: RedeemReceipt, queue: boolean): Outcome => {
    const out = BigInt(receipt.xms);
    const waits = BigInt(receipt.queued);
    const now = typed.amount - waits;
    const facts = [
      { name: "Price of XMS", value: receipt.price ? `$${formatPrice(receipt.price)}` : "Unavailable" },
      { name: "Fee", value: `${formatExact(BigInt(receipt.fee), xms.decimals)} XMS` },
      {
        name: "Minimum received",
        value: `${formatExact(minOut(out, typed.tolerance), xms.decimals)} XMS`,
      },
    ];
    if (waits > 0n) facts.push({ name: "Waits in the queue", value: `${formatExact(waits, 6)} USDM` });
    return {
      pays: [{ asset: usdm, amount: typed.amount }],
      gets: [{ asset: xms, amount: out }],
      facts,
      ...(waits > 0n && { label: waiting(now, waits) }),
      calls: (deadline) => [redeemCall(network, typed.amount, receipt, { ...typed, deadline, queue })],
    };
  };

  return {
    verb: "Redeem",
    pays: [usdm],
    gets: [xms],
    previews: (typed) =>
      [false, true].map((queue) => {
        const message = { simulate_redeem: { usdm: typed.amount.toString(), queue } };
        return preview(network.query("treasury", message), (receipt) => outcome(typed, receipt, queue));
      }),
  };
}

const waiting = (now: bigint, waits: bigint) =>
  now === 0n
    ? `Queue ${format(waits, 6, 0)} USDM`
    : `Redeem ${format(now, 6, 0)} now, queue ${format(waits, 6, 0)}`;

/** `reserve`: the XMS that redemptions are paid from, in uxms. */
export function redeemLimits(epoch: EpochResponse, reserve: string | undefined): Limit[] {
  const covered = (BigInt(reserve ?? 0) * parseDecimal(epoch.xms_price ?? "0")) / 10n ** 18n;
  return [
    {
      name: "Right now",
      total: BigInt(epoch.epoch_budget.capacity),
      left: BigInt(epoch.epoch_budget.level),
      note: "Refills within three minutes. More can wait in the queue.",
      queues: true,
    },
    {
      name: "Today",
      total: BigInt(epoch.day_budget.capacity),
      left: BigInt(epoch.day_budget.level),
      note: "Refills continuously, over a day.",
      queues: true,
    },
    ...(covered === 0n
      ? []
      : [
          {
            name: "XMS reserve",
            total: covered,
            left: covered,
            note: "What the XMS set aside for redemptions can pay.",
            queues: true,
          },
        ]),
  ];
}
