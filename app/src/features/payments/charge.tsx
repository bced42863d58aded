import {
  type IssuedInvoice,
  isCurrentRate,
  issueInvoice,
  type LocalPrice,
  localPrice,
  nextTime,
  publicKey,
  type Rate,
  usdmOf,
} from "mars-sdk";
import { type FormEvent, useState } from "preact/compat";
import { attempt, formatLocal, inWords } from "../../actions/invoice-details";
import { invoiceAmount } from "../../actions/pay-invoice";
import type { Till } from "../../actions/till";
import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { format } from "../../money/amount";
import { parseTyped } from "../../money/typed";
import { useApp } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";
import { TextField } from "../../ui/text-field";
import { useTask } from "../../ui/use-task";
import { ErrorNote } from "../figures/error-note";
import { PricingFields, usePricing } from "./pricing";
import { keepsSales, storeSale } from "./sales";

/** Time to pay an invoice, seconds. */
const VALID_FOR = 15 * 60;
/** The smallest invoice, uusdm. */
const MINIMUM = 10_000n;

/** Reads a local price, or USDM if there is no rate. */
function readDue(text: string, rate: Rate | undefined): { usdm: string; price?: LocalPrice } {
  if (rate) {
    const price = localPrice(text, rate);
    return { usdm: `${usdmOf(price)}`, price };
  }
  const usdm = parseTyped(text, 6);
  if (typeof usdm === "string") throw new UserError(usdm);
  if (usdm < MINIMUM)
    throw new UserError(t("The minimum invoice is {amount} USDM.", { amount: format(MINIMUM, 6) }));
  return { usdm: `${usdm}` };
}

type Props = { name: string; till: Till; ask: (issued: IssuedInvoice) => void; disabled: boolean };

/** The till's form for a new invoice. */
export function Charge({ name, till: { merchant, key }, ask, disabled }: Props) {
  const { live, network } = useApp();
  const [text, type] = useState("");
  const [description, setDescription] = useState("");
  const [reference, setReference] = useState("");
  const [returnUrl = "", setReturnUrl] = useStored<string>(
    deviceStore,
    `return-link.${merchant}`,
    (stored) => typeof stored === "string",
  );
  const pricing = usePricing(merchant);
  const { settings, rate } = pricing;
  const lacksRate = settings !== undefined && !(rate && isCurrentRate(rate));
  const { value: due, problem } = attempt(() => (text === "" || lacksRate ? undefined : readDue(text, rate)));
  const { busy, error, run } = useTask(async () => {
    if (!due || disabled) return;
    // The rate may have lapsed while the form was open.
    const { usdm, price } = readDue(text, rate);
    const now = await nextTime(live.rpc, network);
    const part = crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
    const id = `${now.toString(36)}-${part.toString(36)}`.toUpperCase();
    const issued = await issueInvoice(`${location.origin}/`, key, {
      chainId: network.file.chain_id,
      contract: network.address("payments"),
      invoice: { merchant, id, usdm, expiry: now + VALID_FOR },
      details: { description, reference, returnUrl, price },
    });
    storeSale(network, issued, await publicKey(key));
    ask(issued);
  });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void run();
  };
  return (
    <form className="slip stack" onSubmit={submit}>
      <h1>
        <bdi>{name}</bdi>
      </h1>
      <div className="field">
        <label className="label" htmlFor="charge">
          {settings ? t("Price in {currency}", { currency: settings.currency }) : t("Amount in USDM")}
        </label>
        <div className="amount">
          <input
            id="charge"
            inputMode="decimal"
            autoComplete="off"
            placeholder="0"
            value={text}
            onChange={(event) => type(event.currentTarget.value)}
          />
        </div>
      </div>
      {due?.price && (
        <p role="status">
          {formatLocal(due.price)} = <b>{invoiceAmount(due)}</b>
        </p>
      )}
      {problem && <p className="note bad">{problem}</p>}
      <ErrorNote of={inWords(error)} outcome={t("No invoice was made.")} />
      <button type="submit" className="button main" disabled={!due || disabled || busy}>
        {t("Charge")}
      </button>
      <PricingFields {...pricing} />
      <details>
        <summary>{t("Order details")}</summary>
        <div className="input">
          <TextField label={t("Description")} value={description} set={setDescription} />
          <TextField label={t("Order reference")} value={reference} set={setReference} />
          <TextField label={t("Return link")} value={returnUrl} set={setReturnUrl} />
        </div>
      </details>
      {!keepsSales(network, merchant) && (
        <p className="note bad">
          {t(
            "This browser cannot store more prices and references. Export a statement before you close the page.",
          )}
        </p>
      )}
    </form>
  );
}
