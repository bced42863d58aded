import type { AssetAmount, GasPrice } from "mars-sdk";
import { balance, type Calls } from "mars-sdk";
import { useEffect, useRef, useState } from "preact/compat";
import type { Terms } from "../../actions/exchange";
import { amountOf, formatAmount } from "../../actions/preview";
import { t } from "../../i18n";
import { dollarValue } from "../../money/dollars";
import { ownKey } from "../../money/located";
import { type App, useAccount, useAnswer, useApp, useClosePace, useLoad } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { Row } from "../../ui/row";
import { contractWallets } from "../../wallet/contract-wallets";
import type { Failure } from "../../wallet/failure";
import { useUnfunded } from "../account/account-gate";
import { useFeeReserve } from "../account/fee-help";
import { Failed } from "./transaction-status";

/** How long a form must be left alone before its transaction is simulated, and how long results hold; milliseconds. */
const SETTLED = 400;
const CURRENT = 30_000;
const RETRY = 4_000;
/** The account is warned when it could pay fewer fees like this one. */
const FEES_LEFT = 3n;

/** The result of simulating a transaction. If the node could not say, it has neither `fee` nor `failure`. */
export type Rehearsal = { pending: boolean; fee?: AssetAmount; prices?: GasPrice[]; failure?: Failure };

export async function rehearse(
  { network, live }: App,
  sender: string,
  calls: Calls,
  memo?: string,
): Promise<Rehearsal> {
  const { plan, extraGas, calledContract, failure, willRecur } = await import("../../wallet/sign");
  try {
    const planned = await plan({ network, rpc: live.rpc }, sender, calls, {
      memo,
      extraGas,
      wallets: contractWallets,
    });
    return { pending: false, fee: planned.fee, prices: planned.gasPrices ?? [] };
  } catch (error) {
    const why = failure(error, calledContract(network, calls));
    return { pending: false, ...(willRecur(why) && { failure: why }) };
  }
}

/** Simulates these messages for the connected account, and again after `every` milliseconds. */
export function useRehearsal(
  calls: Calls | undefined,
  { every = CURRENT, memo }: { every?: number; memo?: string | undefined } = {},
): Rehearsal {
  // Everything that signs comes by here.
  useClosePace();
  const app = useApp();
  const address = useAccount()?.address;
  const unfunded = useUnfunded();
  const key = JSON.stringify([typeof calls === "function" ? calls(0) : calls, memo]);
  const [settled, settle] = useState(key);
  useEffect(() => {
    const timer = setTimeout(() => settle(key), SETTLED);
    return () => clearTimeout(timer);
  }, [key]);
  const simulate = () => rehearse(app, address ?? "", calls ?? [], memo);
  const wanted = address !== undefined && calls !== undefined && !unfunded;
  // The last result stays until the next, because some quotes change with every block.
  const last = useRef<Rehearsal>(undefined);
  const { value, error } = useLoad(["fee", address, key], wanted && settled === key ? simulate : undefined, {
    every: last.current?.fee ? every : RETRY,
  });
  last.current =
    wanted && error === undefined ? (value ?? { ...last.current, pending: true }) : { pending: false };
  return last.current;
}

type Props = { of: Rehearsal; terms?: Pick<Terms, "pays" | "gets" | "accrues"> | undefined };

/** What the chain would charge, or why the transaction would fail. */
export function NetworkFee({ of: { pending, fee, failure }, terms }: Props) {
  const account = useAccount();
  const unfunded = useUnfunded();
  const had = useAnswer(account && fee && balance(account.address, fee.asset)).value;
  const lastFeeCoin = useFeeReserve(fee?.asset) > 0n;
  const claim = fee && terms?.accrues && terms.gets.length > 0 ? [terms.gets, [fee]] : [];
  const prices = usePrices(claim.flat().map(({ asset }) => asset)).value;
  const [reward, cost] = claim.map((each) => prices && dollarValue(each, prices));
  if (account === undefined || unfunded) return null;
  if (failure) return <Failed why={failure} />;
  const change =
    (amountOf(terms?.gets, fee?.asset) ?? 0n) -
    (terms?.pays.find(({ asset }) => ownKey(asset) === fee?.asset.key)?.amount ?? 0n);
  return (
    <>
      <dl className="facts-list">
        <Row name={t("Network fee")} value={fee ? formatAmount(fee) : pending ? "…" : t("Unavailable")} />
      </dl>
      {reward !== undefined && cost !== undefined && reward < cost && (
        <p className="note warn">{t("The network fee is worth more than what you collect.")}</p>
      )}
      {fee && lastFeeCoin && had !== undefined && had + change - fee.amount < FEES_LEFT * fee.amount && (
        <p className="note warn">
          {t("After this you will have almost no {symbol} left for network fees.", {
            symbol: fee.asset.symbol,
          })}
        </p>
      )}
    </>
  );
}
