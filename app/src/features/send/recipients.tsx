import { useEffect, useState } from "preact/compat";
import { searchTransactions } from "../../chain/history";
import { type Payee, payeesOf } from "../../chain/payees";
import { t } from "../../i18n";
import { useApp, useLoad, useProgress } from "../../state/hooks";
import { isSamePayee, useRecipients, withPayees } from "./use-recipients";

/** Transactions are large, and the device remembers the recipients of older ones. */
const SEARCHED = 20;
const MAX_NAME = 30;

type Props = {
  account: string;
  /** That of the form, whose transactions add recipients. */
  place: string;
  /** What the form holds. */
  entered: Payee;
  choose: (payee: Payee) => void;
};

/** Lists those whom the account has paid. Once one of them is entered, it offers to name them. */
export function Recipients({ account, place, entered, choose }: Props) {
  const { live, network } = useApp();
  const [known = [], store] = useRecipients(account);
  const step = useProgress(place);
  const [lastSent, setLastSent] = useState<string>();
  useEffect(() => {
    if (step?.stage === "done") setLastSent(step.hash);
  }, [step]);
  // An answer from an earlier visit would lack the newest recipients.
  const [visit] = useState(Math.random);
  const payees = useLoad(["payees", account, visit, lastSent], async () =>
    (await searchTransactions(live, `message.sender='${account}'`, 1, SEARCHED)).flatMap((each) =>
      payeesOf(network, each, account),
    ),
  ).value;
  useEffect(() => {
    if (payees?.length) store((before = []) => withPayees(before, payees));
  }, [payees, store]);

  const chosen = known.find((each) => isSamePayee(each, entered));
  const others = known.filter((each) => each !== chosen && each.address === entered.address);
  const usual = others.find(({ name }) => name !== "") ?? others[0];
  const warning = usual && !chosen?.name && (
    <p className="note warn">
      {t(
        "An earlier transfer to this address had a different memo ({memo}). Check the memo before you send.",
        { memo: usual.memo || t("No memo") },
      )}
    </p>
  );
  if (chosen) {
    const rename = (name: string) =>
      store((all = []) => all.map((each) => (isSamePayee(each, chosen) ? { ...each, name } : each)));
    return (
      <>
        <div className="field">
          <label className="label" htmlFor="recipient-name">
            {t("Name (only on this device)")}
          </label>
          <input
            id="recipient-name"
            className="receiver words"
            dir="auto"
            autoComplete="off"
            maxLength={MAX_NAME}
            placeholder={t("Add a name")}
            value={chosen.name}
            onChange={(event) => rename(event.currentTarget.value.trimStart())}
            onKeyDown={(event) => {
              // Saving a name must not start a payment.
              if (event.key === "Enter") event.preventDefault();
            }}
          />
        </div>
        {warning}
      </>
    );
  }
  if (warning) return warning;
  // Never by a part of the address, which is what a look-alike shares.
  const offered = known.filter(({ name }) => name.toLowerCase().includes(entered.address));
  if (offered.length === 0) return null;
  return (
    <section className="recipients">
      <h2 className="label">{t("Recent recipients")}</h2>
      <ul className="assets">
        {offered.map(({ address, memo, name }) => (
          <li key={`${address} ${memo}`}>
            <button type="button" onClick={() => choose({ address, memo })}>
              <span className="disc" aria-hidden="true">
                {[...name][0] ?? address.slice(-2)}
              </span>
              <span className="row-text">
                {name && <b dir="auto">{name}</b>}
                <span className="address">{`${address.slice(0, 14)}…${address.slice(-8)}`}</span>
                {memo && <span className="dim small">{t("Memo: {memo}", { memo })}</span>}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
