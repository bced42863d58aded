import { checkReturnRecipient, type RemoteRoute } from "mars-sdk/hyperlane";
import { type FormEvent, useState } from "preact/compat";
import { cleanAddress } from "../../actions/addresses";
import { explainError } from "../../actions/explain";
import { formatAmount } from "../../actions/preview";
import { chainName } from "../../chain/name";
import { titleCase } from "../../chain/words";
import { type Ends, quoteReturn, type ReturnQuote, sendReturn } from "../../hyperlane/return";
import { dailyLimit, formatUsdm, inWords, remoteUsdm, returnTerms } from "../../hyperlane/words";
import { t } from "../../i18n";
import { formatTyped, parseTyped } from "../../money/typed";
import { useAccount, useApp, useLoad } from "../../state/hooks";
import { Row } from "../../ui/row";
import { useTask } from "../../ui/use-task";
import { useAddressGate } from "../account/address-check";
import { ErrorNote } from "../figures/error-note";
import { AmountField, BalanceAfter } from "../forms/amount-field";
import { Rulers } from "../forms/ruler";
import { ReceiverField } from "../transfers/receiver-field";
import { EvmConnection } from "./evm-connection";
import { ReturnList } from "./return-list";
import { ReturnReview } from "./return-review";
import { EVERY, type Evm } from "./use-evm";
import { useReturns } from "./use-returns";
import { useSupply } from "./use-supply";

type Props = { route: RemoteRoute; evm: Evm };

/** The amount to return, and the balance that limits it. */
function useAmount({ route, evm: { chain, account } }: Props, decimals: number) {
  const [text, type] = useState("");
  const { value: had, cause } = useLoad(
    ["balance on", route.domain, account],
    chain && account ? () => chain.token.balance(account).catch(inWords(titleCase(route.name))) : undefined,
    { every: EVERY },
  );
  const parsed = text === "" ? 0n : parseTyped(text, decimals);
  if (typeof parsed === "string") return { text, type, had, amount: 0n, problem: parsed };
  const tooMuch = had !== undefined && parsed > had;
  const problem = tooMuch ? t("You have {amount}.", { amount: formatUsdm(had) }) : undefined;
  return { text, type, had, amount: parsed, problem, cause };
}

/** The account on this chain that gets the return. */
function useRecipient() {
  const { live, network } = useApp();
  const address = useAccount()?.address;
  // Only the other chain's wallet signs, so nothing else would notice a stale address.
  const gate = useAddressGate();
  const own = gate ? undefined : address;
  const [typed, type] = useState<string>();
  const [value, to] = [typed ?? own ?? "", chainName(network)];
  const clean = cleanAddress(value);
  // The package knows which accounts cannot use a deposit.
  const found = useLoad(["return to", clean], () =>
    checkReturnRecipient(live, network, clean).catch(inWords(to)),
  );
  const checked = {
    address: found.value === undefined ? undefined : clean,
    problem: found.cause === undefined || clean === "" ? undefined : explainError(found.cause, 0).problem,
  };
  return { checked, gate, to, value, own, placeholder: `${network.file.bech32_prefix}1…`, type };
}

export function ReturnDesk({ route, evm }: Props) {
  const { live, network } = useApp();
  const chain = titleCase(route.name);
  const asset = remoteUsdm(network, route);
  const { text, type, had, amount, problem, cause } = useAmount({ route, evm }, asset.decimals);
  const { gate, ...recipient } = useRecipient();
  const { address } = recipient.checked;
  const returns = useReturns(route.domain);
  const [quote, review] = useState<ReturnQuote>();
  const task = useTask((step: () => Promise<void>) => step().catch(inWords(chain)));
  const [stepName, nameStep] = useState("");
  const busy = task.busy ? stepName : undefined;
  // The review reads the supply again, and fails without it.
  const { arrives, warning } = returnTerms(route, problem === undefined ? amount : 0n, useSupply(route, evm));
  const from = evm.chain && evm.account;
  const missing =
    amount === 0n
      ? t("Enter an amount")
      : address
        ? undefined
        : t("Enter an address on {to}", { to: recipient.to });
  const ready = !busy && !missing && !problem && cause === undefined;

  const run = (name: string, step: (ends: Ends) => Promise<void>) => {
    const provider = evm.wallet?.provider;
    if (provider === undefined) return;
    nameStep(name);
    void task.run(() => step({ live, network, provider }));
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (!ready || !from || !address) return;
    const request = { from, recipient: address, amount };
    run(t("Loading"), (ends) => quoteReturn(ends, route.domain, request).then(review));
  };
  const confirm = (shown: ReturnQuote) => {
    review(undefined);
    run(t("Confirm in your wallet"), (ends) => sendReturn(ends, shown, returns).then(() => type("")));
  };

  return (
    <div className="desk">
      <form className="slip" onSubmit={submit}>
        <AmountField
          label={t("You send")}
          value={text}
          amount={amount}
          change={type}
          assets={[asset]}
          asset={asset}
          choose={() => {}}
          invalid={problem !== undefined}
          {...(had && { useMaximum: () => type(formatTyped(had, asset.decimals)) })}
        >
          <BalanceAfter asset={asset} now={had} change={amount > 0n ? -amount : undefined} />
        </AmountField>
        <ReceiverField {...recipient} />
        {recipient.value === "" && gate}
        <div className="problem" aria-live="polite">
          {problem && <p className="note bad">{problem}</p>}
          {warning && <p className={warning.severe ? "note bad" : "note warn"}>{warning.text}</p>}
          <ErrorNote of={task.error ?? cause} />
        </div>
        <div className="says" aria-live="polite">
          {amount > 0n && !problem && (
            <dl className="facts-list">
              <Row name={t("Arrives")} value={arrives} />
            </dl>
          )}
        </div>
        {from ? (
          <button type="submit" className="button main" disabled={!ready}>
            {busy ?? missing ?? t("Send {amount}", { amount: formatAmount({ asset, amount }) })}
          </button>
        ) : (
          <EvmConnection route={route} evm={evm} className="button main" />
        )}
        {quote && (
          <ReturnReview quote={quote} confirm={() => confirm(quote)} close={() => review(undefined)} />
        )}
      </form>
      <section className="limits">
        <ReturnList route={route} chain={evm.chain} returns={returns} />
        <Rulers limits={[dailyLimit(route, "home")]} used={{ USDM: amount }} />
        {from && (
          <section>
            <h2>{t("Your wallet on {chain}", { chain })}</h2>
            <EvmConnection route={route} evm={evm} className="button quiet" />
          </section>
        )}
      </section>
    </div>
  );
}
