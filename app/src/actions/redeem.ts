import { minOut, type Network, redeemCall, redemptionDeal } from "mars-sdk";
import type { EpochResponse, RedeemReceipt } from "mars-sdk/schema/treasury";
import { t } from "../i18n";
import { formatExact, formatPrice, inDollars, parseDecimal } from "../money/amount";
import { type Exchange, type Input, type Outcome, preview } from "./exchange";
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
      {
        name: t("Price of XMS"),
        value: receipt.price ? inDollars(formatPrice(receipt.price)) : t("Unavailable"),
      },
      { name: t("Fee"), value: `${formatExact(BigInt(receipt.fee), xms.decimals)} XMS` },
      {
        name: t("Minimum received"),
        value: `${formatExact(minOut(out, typed.tolerance), xms.decimals)} XMS`,
      },
    ];
    if (waits > 0n) facts.push({ name: t("Waits in the queue"), value: `${formatExact(waits, 6)} USDM` });
    return {
      pays: [{ asset: usdm, amount: typed.amount }],
      gets: [{ asset: xms, amount: out }],
      deal: redemptionDeal(network, receipt),
      facts,
      ...(waits > 0n && { label: waiting(now, waits), waits: [{ asset: usdm, amount: waits }] }),
      calls: (deadline) => [redeemCall(network, typed.amount, receipt, { ...typed, deadline, queue })],
    };
  };

  return {
    verb: t("Redeem"),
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
    ? t("Queue {amount} USDM", { amount: formatExact(waits, 6) })
    : t("Redeem {now} now, queue {waits}", { now: formatExact(now, 6), waits: formatExact(waits, 6) });

/** `reserve`: the XMS that redemptions are paid from, in uxms. */
export function redeemLimits(epoch: EpochResponse, reserve: string | undefined): Limit[] {
  const covered = (BigInt(reserve ?? 0) * parseDecimal(epoch.xms_price ?? "0")) / 10n ** 18n;
  return [
    {
      name: t("Right now"),
      total: BigInt(epoch.epoch_budget.capacity),
      left: BigInt(epoch.epoch_budget.level),
      note: t("Refills within three minutes. More can wait in the queue."),
      queues: true,
    },
    {
      name: t("Today"),
      total: BigInt(epoch.day_budget.capacity),
      left: BigInt(epoch.day_budget.level),
      note: t("Refills continuously, over a day."),
      queues: true,
    },
    ...(covered === 0n
      ? []
      : [
          {
            name: t("XMS reserve"),
            total: covered,
            left: covered,
            note: t("The amount that the XMS reserve can cover."),
            queues: true,
          },
        ]),
  ];
}
