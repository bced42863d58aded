import type { Network } from "mars-sdk";
import { type RemoteRoute, returnOutlook, showRemoteAddress, simulateSend } from "mars-sdk/hyperlane";
import { useState } from "preact/compat";
import type { Used } from "../../actions/limit";
import { titleCase } from "../../chain/words";
import { sendLimits, sendOver } from "../../hyperlane/send";
import { formatUsdm, problemOf } from "../../hyperlane/words";
import { t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";
import { ExchangeForm } from "../forms/exchange";
import { Rulers } from "../forms/ruler";
import { ReceiverField } from "../transfers/receiver-field";
import { EvmConnection } from "./evm-connection";
import { SentList } from "./sent-list";
import type { Evm } from "./use-evm";
import { useSupply } from "./use-supply";

/** The package checks the recipient when it builds the query, so the node is not asked. */
function addressProblem(network: Network, route: RemoteRoute, text: string): string | undefined {
  try {
    simulateSend(network, route, text, 0n);
    return undefined;
  } catch (error) {
    return problemOf(error, titleCase(route.name));
  }
}

type Props = { route: RemoteRoute; evm: Evm };

/** What is sent goes into the route's escrow, where it would pay for a shortfall. */
function Deficit({ route, evm }: Props) {
  const { deficit } = returnOutlook(route, 0n, useSupply(route, evm) ?? route.escrow);
  if (deficit === 0n) return null;
  return (
    <p className="band" role="alert">
      <b>{t("You could lose any USDM that you send to {chain}.", { chain: titleCase(route.name) })}</b>{" "}
      {t("This route holds {amount} less than it owes, so the last deposits may never be paid.", {
        amount: formatUsdm(deficit),
      })}
    </p>
  );
}

export function SendDesk({ route, evm }: Props) {
  const { network } = useApp();
  const account = useAccount();
  const [typed, type] = useState<string>();
  const [used, setUsed] = useState<Used>({});
  // A smart account on one chain need not exist on another.
  const own = evm.chain && evm.account && showRemoteAddress(evm.account);
  const recipient = typed ?? own ?? "";
  const problem = addressProblem(network, route, recipient);
  const exchange = sendOver(network, route, problem === undefined ? recipient : undefined);
  const limits = sendLimits(route);
  const chain = titleCase(route.name);
  return (
    <div className="desk">
      <ExchangeForm
        exchange={exchange}
        place="transfer"
        subject={`${route.name} ${recipient}`}
        limits={limits}
        using={setUsed}
        secondary
        above={
          <>
            <Deficit route={route} evm={evm} />
            {route.out.daily === 0n && (
              <p className="note warn">{t("This route is open only for deposits.")}</p>
            )}
          </>
        }
      >
        <ReceiverField
          to={chain}
          value={recipient}
          own={own}
          placeholder="0x…"
          checked={problem === undefined ? { address: recipient } : recipient ? { problem } : {}}
          type={type}
        />
      </ExchangeForm>
      <section className="limits">
        <Rulers limits={limits} used={used} />
        <section>
          <h2>{t("Your wallet on {chain}", { chain })}</h2>
          <EvmConnection route={route} evm={evm} className="button quiet" />
        </section>
        {account && <SentList route={route} evm={evm} sender={account.address} />}
      </section>
    </div>
  );
}
