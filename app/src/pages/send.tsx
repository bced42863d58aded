import { balance, mapQuery, send } from "mars-sdk";
import { useState } from "react";
import { useLocation, useSearchParams } from "wouter";
import { isAddressOf } from "../actions/addresses";
import { readPaymentCode } from "../actions/codes";
import type { Exchange } from "../actions/exchange";
import { lossWarning } from "../actions/loss";
import { chainName } from "../chain/name";
import { ExchangeForm } from "../features/forms/exchange";
import UnseenTokens from "../features/forms/unseen-tokens";
import { OtherNetwork } from "../features/payments/other-network";
import { Scanner } from "../features/scan/scanner";
import { t } from "../i18n";
import { useAccount, useApp, useTitle } from "../state/hooks";

/** Sends an asset to an address on this chain. A link or a scanned code can fill in the form. */
export default function Send() {
  useTitle(t("Send"));
  const { network } = useApp();
  const [, navigate] = useLocation();
  const [search] = useSearchParams();
  const [scans, setScans] = useState(0);
  if ((search.get("chain") ?? network.file.chain_id) !== network.file.chain_id) return <OtherNetwork />;
  const open = (path: string): void => {
    navigate(path, { replace: true });
    setScans(scans + 1);
  };
  return <Form key={scans} linked={search.get("to") ?? ""} open={open} />;
}

function Form({ linked, open }: { linked: string; open: (path: string) => void }) {
  const { network } = useApp();
  const you = useAccount()?.address;
  const [, setSearch] = useSearchParams();
  const [typed, setTyped] = useState(linked.trim());
  const type = (to: string): void => {
    setTyped(to);
    // A reload must not bring back the recipient of an earlier link.
    setSearch((search) => ({ ...Object.fromEntries(search), to }), { replace: true });
  };
  const to = chainName(network);
  const prefix = network.file.bech32_prefix;
  const recipient = typed.toLowerCase();
  const problem =
    !isAddressOf(typed, prefix) || !network.isAddress(recipient)
      ? t("This is not an address on {to}.", { to })
      : recipient === you
        ? t("This is your own address.")
        : lossWarning(network, recipient);
  const exchange: Exchange = {
    verb: t("Send"),
    payLabel: t("You send"),
    pays: network.assets.toSorted((a, b) => Number(b.symbol === "USDM") - Number(a.symbol === "USDM")),
    gets: [],
    ...(problem !== undefined && { missing: t("Enter an address on {to}", { to }) }),
    previews: ({ pay: asset, amount }) =>
      you === undefined || problem !== undefined
        ? []
        : [
            mapQuery(balance(you, asset), () => ({
              outcome: {
                pays: [{ asset, amount }],
                gets: [],
                facts: [{ name: t("Goes to"), value: recipient }],
                calls: () => [send(recipient, { asset, amount })],
              },
            })),
          ],
  };
  return (
    <>
      <div className="lead">
        <h1>{t("Send to an address")}</h1>
      </div>
      <div className="desk">
        <ExchangeForm
          exchange={exchange}
          place="send"
          above={<Scanner read={(code) => readPaymentCode(network, code)} found={open} />}
        >
          <div className="field">
            <label className="label" htmlFor="recipient">
              {t("To an address on {to}", { to })}
            </label>
            <input
              id="recipient"
              className="receiver"
              autoComplete="off"
              autoCapitalize="none"
              spellcheck={false}
              placeholder={`${prefix}1…`}
              value={typed}
              aria-invalid={typed !== "" && problem !== undefined}
              onChange={(event) => type(event.currentTarget.value.trim())}
            />
            <div className="under">{typed !== "" && problem}</div>
          </div>
        </ExchangeForm>
        <section className="limits">
          <p className="dim">
            {t(
              "A transfer cannot be undone. You cannot enter a memo here, so use Keplr for an exchange that asks for one.",
            )}
          </p>
          <UnseenTokens />
          {you !== undefined && (
            <section>
              <h2>{t("Your receiving address")}</h2>
              <p className="address">{you}</p>
            </section>
          )}
        </section>
      </div>
    </>
  );
}
