import type { LaunchReceipt } from "mars-sdk/schema/genesis";

import { explain } from "../actions/explain";
import { deposit, launchFacts, launchShare, simulateLaunch } from "../actions/genesis";
import { CloseRaise, type Raise, RaisePage } from "../features/distribution/raise";
import { Answer } from "../features/figures/answer";
import { ExchangeForm } from "../features/forms/exchange";
import { t } from "../i18n";
import { format, ratio } from "../money/amount";
import { formatCountdown, formatTime } from "../money/time";
import { useAnswer, useApp, useTitle } from "../state/hooks";
import { Meter } from "../ui/meter";
import { Row } from "../ui/row";

type Props = Raise<"genesis">;

export default function Launch() {
  useTitle(t("Launch"));
  const { network } = useApp();
  return (
    <RaisePage
      contract="genesis"
      title={title}
      intro={({ terms }) =>
        t("Deposit {symbol}, and get USDM with a bonus of XMS. The terms are the same for everyone.", {
          symbol: network.assetOf(terms.asset).symbol,
        })
      }
      form={(raise) => <Form {...raise} />}
    >
      {(raise) =>
        ["closed", "cancelled", "expired"].includes(raise.stage) ? (
          <Result {...raise} />
        ) : (
          <Outlook {...raise} />
        )
      }
    </RaisePage>
  );
}

function title({ terms, event, stage, now }: Props): string {
  switch (stage) {
    case "before":
      return t("Deposits open in {duration}", { duration: formatCountdown(terms.start - now) });
    case "unfunded":
      return t("Deposits open once the bonus is funded");
    case "open":
      return t("{duration} left to deposit", { duration: formatCountdown(event.end - now) });
    case "over":
      return t("{duration} left to launch", { duration: formatCountdown(event.launch_until - now) });
    case "closed":
      return t("Launched with {amount} USDM", { amount: format(BigInt(event.launched?.usdm ?? 0), 6, 0) });
    case "cancelled":
      return t("The launch was cancelled");
    case "expired":
      return t("Nobody launched in time");
  }
}

function Form({ terms, event, stage, had, now }: Props) {
  const { network } = useApp();
  if (stage === "over") {
    return (
      <CloseRaise<LaunchReceipt>
        contract="genesis"
        message="launch"
        about={t("Anyone can launch now. After that, depositors can claim.")}
        button={(receipt) =>
          receipt
            ? t("Launch with {amount} USDM", { amount: format(BigInt(receipt.usdm), 6, 0) })
            : t("Launch")
        }
      />
    );
  }
  if (stage !== "open") {
    return (
      <p className="slip">
        {t("Deposits are possible from {start} to {end}.", {
          start: formatTime(terms.start, now),
          end: formatTime(event.end, now),
        })}
      </p>
    );
  }
  // The bonus shrinks by the second on the last day, and the form must not change with every block.
  const minute = Math.ceil(now / 60) * 60;
  return <ExchangeForm exchange={deposit(network, terms, event, had, minute)} place="deposit" />;
}

/** The time left, and what would happen with the deposits so far. */
function Outlook(raise: Props) {
  const { terms, event, now } = raise;
  const [opens, closes] = [formatTime(event.end, now), formatTime(event.launch_until, now)];
  const timeLeft =
    now < terms.start
      ? t("Not open yet")
      : now < event.end
        ? t("{duration} left", { duration: formatCountdown(event.end - now) })
        : t("Closed");
  return (
    <>
      <Meter
        name={t("Deposits")}
        says={timeLeft}
        done={(now - terms.start) / terms.duration}
        from={formatTime(terms.start, now)}
        to={opens}
      />
      <p className="dim">
        {t(
          "The bonus is weighted by deposit size and timing. During the last day, the weight of a new deposit falls to zero.",
        )}
      </p>
      <IfLaunchedNow {...raise} />
      <section>
        <h2>{t("If nobody launches")}</h2>
        <p className="dim">
          {t(
            "Anyone can launch from {opens} to {closes}. If nobody does, everyone gets their whole deposit back. Until then, deposits cannot be withdrawn.",
            { opens, closes },
          )}
        </p>
      </section>
    </>
  );
}

/** The launch as it would be now, and what this account would get. */
function IfLaunchedNow({ terms, event, had, now }: Props) {
  const { network } = useApp();
  const answer = useAnswer(simulateLaunch(network, terms, event));
  const own = { amount: BigInt(had?.amount ?? 0), weight: BigInt(had?.weight ?? 0) };
  const all = { amount: BigInt(event.deposits), weight: BigInt(event.weights) };
  const asset = network.assetOf(terms.asset);
  if (all.amount === 0n) return <p>{t("Nobody has deposited yet.")}</p>;
  return (
    <section className="stack">
      <h2>{t("If it launched now")}</h2>
      <Answer of={answer}>
        {({ receipt, refusal }) => {
          if (!receipt) return <p className="dim">{refusal && explain(refusal, now).problem}</p>;
          const [usdm, minimum] = [BigInt(receipt.usdm), BigInt(terms.minimum)];
          const short = usdm < minimum;
          return (
            <>
              <Meter
                name={short ? t("Needed for a launch") : t("Up to the cap")}
                says={`${format(usdm, 6, 0)} USDM`}
                done={ratio(usdm, short ? minimum : BigInt(terms.cap))}
                from="0"
                to={format(short ? minimum : BigInt(terms.cap), 6, 0)}
              />
              <dl className="facts-list">
                <Row
                  name={t("All deposits")}
                  value={`${format(all.amount, asset.decimals, 0)} ${asset.symbol}`}
                />
                {own.amount > 0n &&
                  launchFacts(asset, launchShare(own, all, receipt, terms)).map((fact) => (
                    <Row key={fact.name} {...fact} />
                  ))}
              </dl>
            </>
          );
        }}
      </Answer>
    </section>
  );
}

function Result({ terms, event: { deposits, launched } }: Props) {
  const { network } = useApp();
  const asset = network.assetOf(terms.asset);
  const units = (amount: string) => `${format(BigInt(amount), asset.decimals, 0)} ${asset.symbol}`;
  return (
    <section>
      <h2>{t("Result")}</h2>
      <dl className="facts-list">
        <Row name={t("Deposits")} value={units(deposits)} />
        <Row name={t("Accepted")} value={units(launched?.accepted ?? "0")} />
        <Row name={t("Bonus")} value={`${format(BigInt(launched?.bonus ?? 0), 6, 0)} XMS`} />
      </dl>
    </section>
  );
}
