import type { Asset } from "mars-sdk";
import { type ComponentProps, Suspense } from "preact/compat";
import { turned } from "../../actions/channels";
import type { Exchange } from "../../actions/exchange";
import { acrossChains } from "../../actions/gateway";
import { chainName } from "../../chain/name";
import { located } from "../../chain/reach";
import { t } from "../../i18n";
import { isForeign } from "../../money/located";
import { useAccount, useApp } from "../../state/hooks";
import { lazy } from "../../ui/lazy";
import { OnChain, useAddressOn } from "../account/other-chains";
import { ExchangeForm } from "../forms/exchange";
import { EscrowWarning } from "../treasury/escrows";
import { useTreasuryWarning } from "../treasury/use-treasury-warning";
import { Outbox } from "./outbox";

const History = lazy(async () => ({ default: (await import("./transfers")).Transfers }));

/** A visitor without an account has no transfers, and loads none of the code that follows them. */
const Transfers = (props: ComponentProps<typeof History>) => (
  <Suspense fallback={null}>{useAccount() && <History {...props} />}</Suspense>
);

type Props = {
  assets: Asset[];
  pay: Asset;
  get: Asset;
  choice: NonNullable<Exchange["choice"]>;
  search: string;
};

/** The trade form while one of its two assets is on another chain. */
export default function CrossingForm({ assets, choice, search, ...pair }: Props) {
  const { network } = useApp();
  const [pay, get] = [located(network, pair.pay), located(network, pair.get)];
  const owner = useAddressOn(network.file, "receive").address;
  const sender = useAddressOn(pay.chain.file, "sign");
  const receiver = useAddressOn(get.chain.file, "receive");
  const addresses = owner && receiver.address ? { owner, receiver: receiver.address } : undefined;
  const warning = useTreasuryWarning(get.symbol === "USDM" && pay.symbol !== "USDM" ? "mint" : "exit");
  const all = assets.map((asset) => located(network, asset));
  const exchange: Exchange = {
    verb: t("Trade"),
    pays: all,
    gets: all,
    exactOut: true,
    atPar: true,
    choice,
    warning,
    previews: () => [],
    trade: acrossChains(network, { pay, get, addresses, way: choice.way }),
  };
  const here = chainName(network);
  return (
    <div className="desk">
      <OnChain file={pay.chain.file}>
        <ExchangeForm
          exchange={exchange}
          place="trade"
          search={search}
          above={isForeign(pay) && <EscrowWarning of={pay.local} />}
          gate={sender.gate ?? receiver.gate}
        />
      </OnChain>
      <section className="limits">
        <Outbox />
        <OnChain file={pay.chain.file}>
          {isForeign(pay) ? (
            <Transfers channels={[turned(pay.channel)]} to={here} />
          ) : (
            isForeign(get) && <Transfers channels={[get.channel]} to={get.chain.name} />
          )}
        </OnChain>
        <p className="dim">
          {isForeign(pay) &&
            t(
              "You sign one transfer on {there}, and need no coins on {here}. If the order fails, you are refunded in full on {there}.",
              { here, there: pay.chain.name },
            )}{" "}
          {isForeign(get) &&
            t("If the {symbol} cannot be delivered to {there}, you get it on {here} instead.", {
              symbol: get.symbol,
              here,
              there: get.chain.name,
            })}
        </p>
      </section>
    </div>
  );
}
