// Common to the pages of genesis and the sale, which both collect deposits until a date.

import { contractQuery, type Simulation } from "mars-sdk";
import type { Contracts } from "mars-sdk/schema/contracts";
import type { ReactNode } from "preact/compat";

import { explain } from "../../actions/explain";
import { type Stage, stageOf } from "../../actions/raise";
import { t } from "../../i18n";
import { useAccount, useAnswer, useApp, useNow } from "../../state/hooks";
import { Answer, together } from "../figures/answer";
import { Source } from "../figures/source";
import { ActionButton, ActionStatus } from "../forms/action-button";
import { RaiseClaim } from "./raise-claim";

type RaiseContract = "genesis" | "sale";
type Answers<C extends RaiseContract> = Contracts[C]["answers"];

export type Raise<C extends RaiseContract> = {
  config: Answers<C>["config"];
  terms: Answers<C>["config"]["terms"];
  event: Answers<C>["event"];
  stage: Stage;
  /** What this account has deposited. */
  had: Answers<C>["account"] | undefined;
  /** Time of the newest block. */
  now: number;
};

type PageProps<C extends RaiseContract> = {
  contract: C;
  intro: (raise: Raise<C>) => string;
  title: (raise: Raise<C>) => string;
  /** What can be done until the deposits are divided. After that they can be claimed. */
  form: (raise: Raise<C>) => ReactNode;
  children: (raise: Raise<C>) => ReactNode;
};

export function RaisePage<C extends RaiseContract>({ contract, intro, title, form, children }: PageProps<C>) {
  const { network } = useApp();
  const now = useNow();
  const account = useAccount()?.address;
  const ask = <T,>(message: object) => contractQuery<T>(network.address(contract), message);
  const setup = ask<Answers<C>["config"]>({ config: {} });
  const state = ask<Answers<C>["event"]>({ event: {} });
  const own =
    account === undefined ? undefined : ask<Answers<C>["account"]>({ account: { address: account } });
  const had = useAnswer(own).value;
  return (
    <Answer of={together(useAnswer(setup), useAnswer(state))} height="30rem">
      {([config, event]) => {
        const { terms } = config;
        const raise = { config, terms, event, stage: stageOf(event, terms.start, now), had, now };
        const ended = raise.stage === "closed" || raise.stage === "cancelled" || raise.stage === "expired";
        return (
          <>
            <div className="lead">
              <div>
                <p className="dim">{intro(raise)}</p>
                <h1>{title(raise)}</h1>
              </div>
            </div>
            <div className="desk">
              {ended ? <RaiseClaim contract={contract} asset={network.assetOf(terms.asset)} /> : form(raise)}
              <section className="limits">
                {children(raise)}
                <div className="more">
                  <Source of={[setup, state]} name={t("these terms")} />
                </div>
              </section>
            </div>
          </>
        );
      }}
    </Answer>
  );
}

type CloseProps<R> = {
  contract: RaiseContract;
  /** The message that divides the deposits. The contract simulates it as `simulate_…`. */
  message: "launch" | "finish";
  about: string;
  button: (receipt: R | undefined) => string;
};

/** After the end, anyone can have the deposits divided. */
export function CloseRaise<R>({ contract, message, about, button }: CloseProps<R>) {
  const { network } = useApp();
  const now = useNow();
  const address = network.address(contract);
  const answer = useAnswer(contractQuery<Simulation<R>>(address, { [`simulate_${message}`]: {} }));
  return (
    <section className="slip stack">
      <p>{about}</p>
      <Answer of={answer}>
        {({ receipt, refusal }) => {
          const words = refusal && explain(refusal, now);
          return (
            <>
              {words && (
                <p className="note bad">
                  <b>{words.problem}</b> {words.advice}
                </p>
              )}
              <ActionButton
                place={message}
                statusElsewhere
                disabled={!receipt}
                review="none"
                calls={[{ contract: address, msg: { [message]: {} } }]}
              >
                {button(receipt ?? undefined)}
              </ActionButton>
            </>
          );
        }}
      </Answer>
      <ActionStatus place={message} />
    </section>
  );
}
