import { checkReturnRecipient, type RemoteRoute } from "mars-sdk/hyperlane";
import { type FormEvent, useState } from "preact/compat";
import { formatAmount } from "../../actions/preview";
import { chainName } from "../../chain/name";
import { titleCase } from "../../chain/words";
import { type Ends, quoteReturn, type ReturnQuote, sendReturn } from "../../hyperlane/return";
import { dailyLimit, formatUsdm, inWords, problemOf, remoteUsdm, returnTerms } from "../../hyperlane/words";
import { t } from "../../i18n";
import { formatTyped, parseTyped } from "../../money/typed";
import { useAccount, useApp, useLoad } from "../../state/hooks";
import { Row } from "../../ui/row";
import { useAddressGate } from "../account/address-check";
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
  const { value: had, error } = useLoad(
    ["balance on", route.domain, account],
    chain && account ? () => chain.token.balance(account).catch(inWords(titleCase(route.name))) : undefined,
    { every: EVERY },
  );
  const parsed = text === "" ? 0n : parseTyped(text, decimals);
  if (typeof parsed === "string") return { text, type, had, amount: 0n, problem: parsed };
  const tooMuch = had !== undefined && parsed > had;
  const problem = tooMuch ? t("You have {amount}.", { amount: formatUsdm(had) }) : error;
  return { text, type, had, amount: parsed, problem };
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
  const checked = useLoad(["return to", value], () =>
    checkReturnRecipient(live, network, value).catch(inWords(to)),
  );
  const placeholder = `${network.file.bech32_prefix}1…`;
  return {
    valid: checked.value !== undefined,
    gate,
    to,
    value,
    own,
    placeholder,
    problem: checked.error,
    type,
  };
}

export function ReturnDesk({ route, evm }: Props) {
  const { live, network } = useApp();
  const chain = titleCase(route.name);
  const asset = remoteUsdm(network, route);
  const { text, type, had, amount, problem } = useAmount({ route, evm }, asset.decimals);
  const { valid, gate, ...recipient } = useRecipient();
  const returns = useReturns(route.domain);
  const [quote, review] = useState<ReturnQuote>();
  const [{ busy, failure }, setStatus] = useState<{ busy?: string; failure?: string }>({});
  // The review reads the supply again, and fails without it.
  const { arrives, warning } = returnTerms(route, problem === undefined ? amount : 0n, useSupply(route, evm));
  const from = evm.chain && evm.account;
  const missing =
    amount === 0n
      ? t("Enter an amount")
      : valid
        ? undefined
        : t("Enter an address on {to}", { to: recipient.to });
  const ready = !busy && !missing && !problem;

  const run = (busy: string, step: (ends: Ends) => Promise<void>) => {
    if (evm.wallet === undefined) return;
    setStatus({ busy });
    step({ live, network, provider: evm.wallet.provider }).then(
      () => setStatus({}),
      (error) => setStatus({ failure: problemOf(error, chain) }),
    );
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (!ready || !from) return;
    const request = { from, recipient: recipient.value, amount };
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
          {failure && <p className="note bad">{failure}</p>}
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
