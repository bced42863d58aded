import "../ui/look/payments.css";

import { parseLink } from "mars-sdk";
import { type FormEvent, useState } from "preact/compat";
import { Link, useLocation } from "wouter-preact";
import { readPaymentCode } from "../actions/codes";
import { BuyerInvoice } from "../features/payments/buyer-invoice";
import { OtherNetwork } from "../features/payments/other-network";
import { Scanner } from "../features/scan/scanner";
import { t } from "../i18n";
import { useApp, useTitle } from "../state/hooks";
import { useHref } from "../state/use-href";
import { isHandheld } from "../ui/handheld";
import { TextField } from "../ui/text-field";

/** The invoice is always in the page's URL, so that it survives a reload and the way into a wallet's app. */
export default function Pay() {
  useTitle(t("Payment"));
  const { network } = useApp();
  const link = useHref();
  const signed = parseLink(link);
  if (signed === undefined) return <FindInvoice key={link} broken={link.includes("#pay") ? link : ""} />;
  if (signed.chainId !== network.file.chain_id || signed.contract !== network.address("payments"))
    return <OtherNetwork />;
  return <BuyerInvoice key={link} signed={signed} />;
}

/** `broken`: the incomplete link that led here, if any. */
function FindInvoice({ broken }: { broken: string }) {
  const { network } = useApp();
  const [, navigate] = useLocation();
  const [typed, type] = useState(broken);
  const reading = readPaymentCode(network, typed);
  // Going back must not start the camera, which would find the same code at once.
  const open = (path: string): void => navigate(path, { replace: true });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (reading.problem === undefined) open(reading.value);
  };
  return (
    <div className="stack narrow">
      <h1>{t("Scan to pay")}</h1>
      <Scanner
        read={(code) => readPaymentCode(network, code)}
        found={open}
        startsOn={isHandheld() && !broken}
      />
      <form className="slip input" onSubmit={submit}>
        <TextField label={t("Payment link")} value={typed} set={type} problem={reading.problem} />
        <button type="submit" className="button main" disabled={reading.problem !== undefined}>
          {t("Open")}
        </button>
      </form>
      <p>
        <Link href="/till">{t("Run a shop? Open a till")}</Link>
      </p>
    </div>
  );
}
