import { type Asset, balance, mapQuery, send } from "mars-sdk";
import { type ReactNode, useState } from "preact/compat";
import { useSearchParams } from "wouter-preact";
import { cleanAddress, isAddressOf } from "../../actions/addresses";
import type { Exchange } from "../../actions/exchange";
import { memoLimit, memoProblem, readMemo } from "../../actions/memo";
import { chainName } from "../../chain/name";
import type { Payee } from "../../chain/payees";
import { t } from "../../i18n";
import { chainOf } from "../../money/located";
import { useAccount, useApp, useLoad } from "../../state/hooks";
import { writeSearch } from "../../state/write-search";
import { AddressField, useAddress } from "../forms/address-field";
import { ExchangeForm } from "../forms/exchange";
import { Recipients } from "./recipients";

const PLACE = "send";
/** Ample for a bank send with a memo. */
const SEND_GAS = 500_000;

/** A memo that a link or a recipient filled in holds only for the address `memoFor`, if it came with one. */
type Input = { to: string; memo: string; memoFor: string | undefined; isTyped: boolean };

const fieldsOf = ({ to, memo, memoFor }: Input) => ({
  to,
  memo: memoFor === undefined || memoFor === cleanAddress(to) ? memo : "",
});

type Props = {
  /** Those of other chains name their chain. The page replaces the form when one of them is chosen. */
  assets: Asset[];
  scanner: ReactNode;
  gate?: ReactNode;
};

/** Sends an asset to an address on the current chain. */
export function SendForm({ assets, scanner, gate }: Props) {
  const { home, live, network } = useApp();
  const you = useAccount()?.address;
  const [search] = useSearchParams();
  const [input, setInput] = useState((): Input => {
    const to = search.get("to")?.trim() ?? "";
    const memo = search.get("memo") ?? "";
    // The history's state survives a reload, and no link can set it.
    const isTyped = globalThis.history?.state?.typedMemo === memo;
    const memoFor = !isTyped && isAddressOf(to, undefined) ? to.toLowerCase() : undefined;
    return { to, memo, memoFor, isTyped };
  });
  const typed = fieldsOf(input);
  const type = (change: Partial<Input>): void => {
    const next = { ...input, ...change };
    setInput(next);
    // A reload must neither bring back the recipient of an earlier link, nor lose the memo.
    writeSearch(fieldsOf(next), next.isTyped ? { typedMemo: next.memo } : null);
  };
  const choose = ({ address, memo }: Payee): void => {
    const keepsMemo = input.isTyped && readMemo(input.memo) !== "";
    type(keepsMemo ? { to: address } : { to: address, memo, memoFor: address, isTyped: false });
  };
  const to = chainName(network);
  const checked = useAddress(typed.to, "payee");
  const elsewhere = assets
    .map(chainOf)
    .find((each) => each?.file && isAddressOf(typed.to, each.file.bech32_prefix));
  if (checked.problem && elsewhere && !isAddressOf(typed.to, network.file.bech32_prefix))
    checked.problem = `${t("This is not an address on {to}.", { to })} ${t("To send to it, choose an asset on {chain}.", { chain: elsewhere.name })}`;
  const isOwn = you !== undefined && checked.address === you;
  const recipient = isOwn ? undefined : checked.address;
  const memo = readMemo(typed.memo);
  const limit = useLoad(["memo limit"], memo ? () => live.query(memoLimit) : undefined).value;
  const flaw = memoProblem(memo, limit);
  const missing =
    recipient === undefined ? t("Enter an address on {to}", { to }) : flaw && t("Correct the memo");
  const isHere = (asset: Asset) => (chainOf(asset)?.file ?? network.file).chain_id === network.file.chain_id;
  const exchange: Exchange = {
    verb: t("Send"),
    payLabel: t("You send"),
    pays: assets,
    gets: [],
    ...(home && { gas: SEND_GAS }),
    ...(missing && { missing }),
    previews: ({ pay: asset, amount }) =>
      you === undefined || recipient === undefined || missing || !isHere(asset)
        ? []
        : [
            mapQuery(balance(you, asset), () => ({
              outcome: {
                pays: [{ asset, amount }],
                gets: [],
                facts: [
                  { name: t("Goes to"), value: recipient },
                  ...(memo || home ? [{ name: t("Memo"), value: memo || t("No memo") }] : []),
                ],
                memo,
                calls: () => [send(recipient, { asset, amount })],
              },
            })),
          ],
  };
  return (
    <ExchangeForm
      exchange={exchange}
      place={PLACE}
      subject={`${cleanAddress(typed.to)} ${memo}`}
      above={scanner}
      gate={gate}
    >
      <AddressField
        label={t("To an address on {to}", { to })}
        value={typed.to}
        type={(to) => type({ to })}
        checked={isOwn ? { problem: t("This is your own address.") } : checked}
        placeholder={`${network.file.bech32_prefix}1…`}
        action={
          typed.to !== "" && (
            <button type="button" className="plain" onClick={() => type({ to: "", memo: "" })}>
              {t("Clear")}
            </button>
          )
        }
      />
      {you !== undefined && (
        <Recipients
          key={you}
          account={you}
          place={PLACE}
          entered={{ address: checked.address ?? typed.to.toLowerCase(), memo }}
          choose={choose}
        />
      )}
      <div className="field">
        <label className="label" htmlFor="memo">
          {t("Memo (optional, public)")}
        </label>
        <input
          id="memo"
          className="receiver"
          autoComplete="off"
          autoCapitalize="none"
          autoCorrect="off"
          spellcheck={false}
          value={typed.memo}
          aria-invalid={flaw !== undefined}
          onChange={(event) => type({ memo: event.currentTarget.value, memoFor: undefined, isTyped: true })}
        />
        {(flaw || home) && (
          <div className="under">
            {flaw ?? t("If an exchange gave you a memo, enter it, or your deposit may be lost.")}
          </div>
        )}
      </div>
    </ExchangeForm>
  );
}
