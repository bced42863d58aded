import {
  type RemoteRoute,
  type ReturnOutlook,
  type ReturnState,
  remoteRoute,
  returnOutlook,
  returnState,
} from "mars-sdk/hyperlane";
import type { ReactNode } from "preact/compat";
import { chainName } from "../../chain/name";
import { titleCase } from "../../chain/words";
import { type Return, trace } from "../../hyperlane/trace";
import { formatUsdm, inWords } from "../../hyperlane/words";
import { rich, t } from "../../i18n";
import { formatCountdown } from "../../money/time";
import { useApp, useLoad } from "../../state/hooks";
import { Row } from "../../ui/row";
import { ErrorNote } from "../figures/error-note";
import { EVERY, type Evm } from "./use-evm";
import type { Returns } from "./use-returns";

type Props = { route: RemoteRoute; chain: Evm["chain"]; returns: Returns };

export function ReturnList(props: Props) {
  if (props.returns.all.length === 0) return null;
  return (
    <section>
      <h2>{t("Your transfers")}</h2>
      <ul className="parts" aria-live="polite">
        {props.returns.all.map((sent) => (
          <li key={sent.key}>
            <Inbound {...props} sent={sent} />
          </li>
        ))}
      </ul>
      <p className="dim">{t("Only deposits from this browser are listed.")}</p>
    </section>
  );
}

/** Follows a return on both chains. Once its message is known, the arrival shows without a wallet. */
function useFollowed({ route, chain, returns }: Props, sent: Return) {
  const { live, network } = useApp();
  const { key, id, stage } = sent;
  const ended = stage === "delivered" || stage === "reverted";
  const readHere = async (id: string) => {
    // A payment lowers the escrow and the rest together. Read the other way round, it could look like a shortfall.
    const current = await remoteRoute(live, network, route.domain);
    const state = await returnState(live, network, { id, amount: BigInt(sent.amount) });
    if (state.status === "delivered") returns.update(key, { stage: "delivered" });
    return { ...state, ...returnOutlook(current, state.unpaid) };
  };
  const here = useLoad(["return", id], id && !ended ? () => readHere(id) : undefined, { every: EVERY });
  const others = returns.all.filter((other) => other !== sent);
  const there = useLoad(
    ["trace", key, sent.hash],
    chain && !ended && !here.value?.paid
      ? async () =>
          returns.update(key, await trace(chain, sent, others).catch(inWords(titleCase(route.name))))
      : undefined,
    { every: EVERY },
  );
  return { state: here.value, error: here.cause ?? there.cause };
}

function Inbound({ sent, ...props }: Props & { sent: Return }) {
  const { route, chain, returns } = props;
  const { state, error } = useFollowed(props, sent);
  const names = {
    amount: formatUsdm(sent.amount),
    from: titleCase(route.name),
    to: chainName(useApp().network),
  };
  const stage = state?.status === "delivered" ? "delivered" : state?.paid ? "burned" : sent.stage;
  return (
    <div className="journey">
      <p className="dim">{t("{amount} to {to}, from {from}", names)}</p>
      <p>
        {stage === "burned" ? (
          <Underway state={state} />
        ) : chain === undefined && (stage === "asked" || stage === "pending") ? (
          t("Connect a wallet on {from} to see whether it was sent.", names)
        ) : (
          STAGES[stage](names)
        )}
      </p>
      <ErrorNote of={error} outcome={t("This may be out of date.")} />
      <dl className="facts-list">
        <Row name={t("Recipient")} value={sent.recipient} />
        {sent.hash && <Row name={t("Transaction")} value={sent.hash} />}
      </dl>
      {stage !== "burned" && (
        <div>
          <button type="button" className="plain" onClick={() => returns.remove(sent.key)}>
            {t("Remove from this list")}
          </button>
        </div>
      )}
    </div>
  );
}

type Names = Record<"amount" | "from" | "to", string>;

const STAGES: Record<Exclude<Return["stage"], "burned">, (names: Names) => ReactNode> = {
  asked: () =>
    rich("<b>Not confirmed</b> Your wallet has reported no transaction. Look there before you try again."),
  pending: ({ from }) =>
    rich("<b>Waiting for a block on {from}</b> Your wallet can speed it up or cancel it.", { from }),
  reverted: ({ from }) => rich("<b>Failed on {from}</b> Your USDM stayed there.", { from }),
  replaced: () =>
    rich(
      "<b>Cancelled or replaced</b> The app found no deposit in its place. Check your balance before you try again.",
    ),
  delivered: ({ amount, to }) => <b>{t("{amount} arrived on {to}", { amount, to })}</b>,
};

function Underway({ state }: { state: (ReturnState & ReturnOutlook) | undefined }) {
  if (state === undefined) return "…";
  const { paused, uncovered, wait } = state;
  const parts = { paid: formatUsdm(state.paid), unpaid: formatUsdm(state.unpaid) };
  return (
    <>
      <b>{state.paid > 0n ? t("{paid} paid so far, {unpaid} to follow", parts) : t("On its way")}</b>{" "}
      {paused
        ? t("Paused at the moment.")
        : wait > 0 && t("The daily limit delays it by {time} or more.", { time: formatCountdown(wait) })}{" "}
      {uncovered > 0n &&
        t("This route holds too little USDM, so {amount} may never be paid.", {
          amount: formatUsdm(uncovered),
        })}
    </>
  );
}
