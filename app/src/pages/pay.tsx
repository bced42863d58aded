import "../ui/look/payments.css";

import { type FormEvent, useEffect, useState } from "react";
import { balance } from "../actions/exchange";
import { explain } from "../actions/explain";
import { parseLink, type SignedInvoice } from "../actions/invoice";
import { type Cost, costs, invoiceAmount, payCall } from "../actions/pay-invoice";
import { formatAmount } from "../actions/preview";
import { settles } from "../actions/till";
import { allPools } from "../chain/lists";
import type { Asset } from "../chain/network";
import type { PaymentResponse } from "../chain/schema/payments";
import { formatExact } from "../money/amount";
import { formatCountdown, formatTime } from "../money/time";
import { ActionButton, ActionStatus } from "../ui/action-button";
import { AmountField, BalanceAfter } from "../ui/amount-field";
import { Answer, together } from "../ui/answer";
import { DEADLINE } from "../ui/exchange";
import { useAccount, useAnswer, useAnswers, useApp, useNow, useTitle } from "../ui/hooks";

/** What a payment link opens. */
export default function Pay() {
  useTitle("Payment");
  const { network } = useApp();
  const [link, set] = useState(location.href);
  useEffect(() => {
    const changed = () => set(location.href);
    window.addEventListener("hashchange", changed);
    return () => window.removeEventListener("hashchange", changed);
  }, []);
  const signed = parseLink(link);
  if (signed === undefined) return <Paste open={set} />;
  if (signed.chainId !== network.file.chain_id || signed.contract !== network.address("payments")) {
    return (
      <div className="lead">
        <h1>This payment is for another network</h1>
      </div>
    );
  }
  return <Payment key={link} signed={signed} />;
}

function Paste({ open }: { open: (link: string) => void }) {
  const [typed, type] = useState("");
  const submit = (event: FormEvent) => {
    event.preventDefault();
    open(typed);
  };
  return (
    <>
      <div className="lead">
        <h1>Pay a shop</h1>
      </div>
      <form className="input narrow" onSubmit={submit}>
        <label htmlFor="link">Payment link</label>
        <input id="link" value={typed} onChange={(event) => type(event.target.value.trim())} />
        <button type="submit" className="button quiet" disabled={parseLink(typed) === undefined}>
          Open
        </button>
        <p className="dim">Or scan the code that the shop shows with the camera of your phone.</p>
      </form>
    </>
  );
}

function Payment({ signed }: { signed: SignedInvoice }) {
  const { network } = useApp();
  const now = useNow();
  const { merchant, id, expiry } = signed.invoice;
  const shop = useAnswer(network.query("payments", { merchant: { merchant } }));
  const invoice = useAnswer(network.query("payments", { invoice: { merchant, id } }));
  return (
    <Answer of={together(shop, invoice)} height="30rem">
      {([{ details }, { payment }]) => (
        <article className="payment stack">
          <div>
            <p>
              <b>{details.name}</b> {payment ? "was paid" : "asks for"}
            </p>
            <h1>{invoiceAmount(payment ?? signed.invoice)}</h1>
            <p className="dim">
              Invoice {id}
              {!payment && (now <= expiry ? `, valid for ${formatCountdown(expiry - now)}` : ", expired")}
            </p>
          </div>
          {payment && !settles(payment, signed.invoice) && (
            <p className="note bad" role="alert">
              <b>The amount of this link, {invoiceAmount(signed.invoice)}, was not paid.</b> Ask the shop for
              a new invoice.
            </p>
          )}
          {payment ? <Paid payment={payment} /> : now <= expiry && <Form signed={signed} />}
          <ActionStatus place={`pay ${merchant} ${id}`} />
          <p className="dim">
            The money goes to <span className="address">{details.payout}</span>. Names of shops are not
            unique: compare the address if you do not know the shop.
          </p>
        </article>
      )}
    </Answer>
  );
}

function Paid({ payment: { time, payer, asset, amount, refunded } }: { payment: PaymentResponse }) {
  const { network } = useApp();
  const now = useNow();
  const you = useAccount()?.address;
  const paid = formatAmount({ asset: network.assetOf(asset), amount: BigInt(amount) });
  return (
    <p className="note good" role="status">
      <b>Paid on {formatTime(time, now)}</b> by {payer === you ? "you" : `…${payer.slice(-5)}`}, with {paid}
      {refunded !== "0" && `. ${formatExact(BigInt(refunded), 6)} USDM were refunded`}.
    </p>
  );
}

function Form({ signed }: { signed: SignedInvoice }) {
  const { network } = useApp();
  const account = useAccount();
  const now = useNow();
  const usdm = network.asset("USDM");
  const [key, choose] = useState(usdm.key);
  const pools = useAnswer(allPools(network)).value?.pools ?? [];
  const assets = [usdm, ...network.assets.filter((asset) => asset.key !== usdm.key && reaches(asset))];
  const asset = assets.find((each) => each.key === key) ?? usdm;
  const answers = useAnswers(asset === usdm ? [] : costs(network, pools, asset, signed));
  const exact: Cost = { route: [], amount: BigInt(signed.invoice.usdm) };
  const cost = asset === usdm ? exact : cheapest(answers);
  const verdict = useAnswer(
    cost && {
      ...network.query("payments", {
        simulate_pay: {
          invoice: signed.invoice,
          signature: signed.signature,
          asset: asset.id,
          amount: cost.amount.toString(),
          route: cost.route,
        },
      }),
    },
  );
  const warning = cost?.warning;
  const [agreedFor, agree] = useState<string>();
  const agreed = agreedFor === asset.key;
  const had = useAnswer(account && balance(account.address, asset)).value;
  const refusal = verdict.value?.refusal;
  const short = had !== undefined && cost !== undefined && had < cost.amount;
  const words = short
    ? { problem: `You have ${formatAmount({ asset, amount: had })}.`, advice: "Pay with another asset." }
    : refusal
      ? explain(refusal, now)
      : undefined;

  function reaches(asset: Asset): boolean {
    return costs(network, pools, asset, signed).length > 0;
  }

  return (
    <section className="slip">
      <AmountField
        label="You pay"
        value={cost ? formatExact(cost.amount, asset.decimals) : ""}
        assets={assets}
        asset={asset}
        choose={choose}
        stale={verdict.stale === true || answers.some((answer) => answer.stale)}
      >
        <BalanceAfter asset={asset} now={had} change={cost && -cost.amount} />
        {asset !== usdm && <span>At most. What is not needed comes back.</span>}
      </AmountField>
      <div className="says">
        {words && (
          <p className="note bad">
            <b>{words.problem}</b> {words.advice}
          </p>
        )}
        {warning && (
          <div className="note bad">
            The pools make {asset.symbol} an expensive way to pay this much. Minting USDM first may be
            cheaper.
            {warning.severe && (
              <label className="tick">
                <input
                  type="checkbox"
                  checked={agreed}
                  onChange={(event) => agree(event.target.checked ? asset.key : undefined)}
                />{" "}
                Pay anyway
              </label>
            )}
          </div>
        )}
      </div>
      <ActionButton
        place={`pay ${signed.invoice.merchant} ${signed.invoice.id}`}
        statusElsewhere
        disabled={
          cost === undefined ||
          words !== undefined ||
          !verdict.value?.receipt ||
          (warning?.severe === true && !agreed)
        }
        calls={cost ? [payCall(network, asset, signed, cost, Math.floor(now) + DEADLINE)] : []}
      >
        Pay {invoiceAmount(signed.invoice)}
      </ActionButton>
    </section>
  );
}

const cheapest = (answers: { value?: Cost | null | undefined }[]) =>
  answers
    .flatMap(({ value }) => value ?? [])
    .reduce<Cost | undefined>((best, each) => (best && best.amount <= each.amount ? best : each), undefined);
