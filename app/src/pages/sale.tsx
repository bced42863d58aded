import { saleIgnoresPauses } from "mars-sdk";
import { explain } from "../actions/explain";
import { buy, CANCEL_AFTER, saleOutcome, saleShare } from "../actions/sale";
import { CloseRaise, type Raise, RaisePage } from "../features/distribution/raise";
import { ActionButton } from "../features/forms/action-button";
import { ExchangeForm } from "../features/forms/exchange";
import { t } from "../i18n";
import { format, formatPrice, ratio } from "../money/amount";
import { formatCountdown, formatDuration, formatTime } from "../money/time";
import { useAnswer, useApp, useTitle } from "../state/hooks";
import { Meter } from "../ui/meter";
import { Row } from "../ui/row";

type Props = Raise<"sale">;

export default function Sale() {
  useTitle(t("Sale"));
  const { network } = useApp();
  return (
    <RaisePage
      contract="sale"
      title={title}
      intro={({ terms }) =>
        t("1 XMS costs {price} {symbol} for everyone.", {
          price: formatPrice(terms.price),
          symbol: network.assetOf(terms.asset).symbol,
        })
      }
      form={(raise) => <Form {...raise} />}
    >
      {(raise) => <Sold {...raise} />}
    </RaisePage>
  );
}

function title({ terms, event, stage, now }: Props): string {
  switch (stage) {
    case "before":
      return t("The sale opens in {duration}", { duration: formatCountdown(terms.start - now) });
    case "unfunded":
      return t("The sale opens once its XMS is funded");
    case "open":
      return t("{duration} left to buy", { duration: formatCountdown(event.end - now) });
    case "over":
      return t("The sale has ended");
    case "closed":
      return t("{amount} XMS were sold", { amount: format(BigInt(event.outcome?.sold ?? 0), 6, 0) });
    case "cancelled":
    case "expired":
      return t("The sale was cancelled");
  }
}

function Form(raise: Props) {
  const { terms, event, stage, had, now } = raise;
  const { network } = useApp();
  if (stage === "open") return <ExchangeForm exchange={buy(network, terms, had)} place="buy" />;
  if (stage === "over") return <Finish {...raise} />;
  return (
    <p className="slip">
      {t("The sale is open from {start} to {end}.", {
        start: formatTime(terms.start, now),
        end: formatTime(event.end, now),
      })}
    </p>
  );
}

/** While the treasury has paused its coin, the sale waits. After some days, anyone can cancel it instead. */
function Finish({ terms, event, now }: Props) {
  const { network } = useApp();
  const refusal = useAnswer(network.query("sale", { simulate_finish: {} })).value?.refusal;
  if (refusal?.code !== "paused") {
    return (
      <CloseRaise
        contract="sale"
        message="finish"
        about={t("Anyone can finish the sale now. After that, buyers can claim.")}
        button={() => t("Finish the sale")}
      />
    );
  }
  const from = event.end + CANCEL_AFTER;
  return (
    <section className="slip stack">
      <p className="note warn">
        <b>
          {t("The sale waits, because Mars has paused {symbol}.", {
            symbol: network.assetOf(terms.asset).symbol,
          })}
        </b>{" "}
        {explain(refusal, now).advice}
      </p>
      {now < from ? (
        <p>
          {t(
            "If it is still paused on {time}, anyone can cancel the sale, and buyers can claim a full refund.",
            {
              time: formatTime(from, now),
            },
          )}
        </p>
      ) : (
        <>
          <p>{t("Anyone can cancel the sale now. Buyers then get no XMS, and can claim a full refund.")}</p>
          <ActionButton place="cancel sale" review="none" calls={[network.call("sale", { cancel: {} })]}>
            {t("Cancel the sale")}
          </ActionButton>
        </>
      )}
    </section>
  );
}

/** How much is sold, and what this account would get. */
function Sold({ config, terms, event, stage, had }: Props) {
  const { network } = useApp();
  const asset = network.assetOf(terms.asset);
  const units = (amount: bigint) => `${format(amount, asset.decimals)} ${asset.symbol}`;
  const paid = BigInt(event.deposits);
  const own = BigInt(had?.amount ?? 0);
  const outcome = saleOutcome(terms, paid);
  const mine = saleShare(terms, own, paid);
  const cap = BigInt(terms.account_cap);
  const running = stage === "open" || stage === "over";
  return (
    <>
      {(running || stage === "closed") && (
        <Meter
          name={t("Sold")}
          says={`${format(outcome.sold, 6, 0)} XMS`}
          done={ratio(outcome.sold, BigInt(terms.supply))}
          from={t("{amount} paid", { amount: units(paid) })}
          to={format(BigInt(terms.supply), 6, 0)}
        />
      )}
      {running && own > 0n && (
        <section>
          <h2>{t("Yours")}</h2>
          <dl className="facts-list">
            <Row name={t("Paid")} value={units(own)} />
            <Row name={t("If it ended now")} value={`${format(mine.xms, 6)} XMS`} />
            <Row name={t("Amount refunded")} value={units(mine.refund)} />
          </dl>
        </section>
      )}
      <div className="stack dim">
        <p>
          {t(
            "If the sale is oversubscribed, every order is filled pro rata and the remainder is refunded. The XMS vests over {duration} from the end of the sale.",
            { duration: formatDuration(terms.release) },
          )}
        </p>
        <p>{t("Buyers share half of any unsold XMS as a bonus, up to a tenth of what they bought.")}</p>
        {event.status === "open" && !saleIgnoresPauses(config) && (
          <p>
            {t(
              "The sale cannot be finished while Mars has paused {symbol}. From three days after its end, anyone can then cancel it.",
              { symbol: asset.symbol },
            )}
          </p>
        )}
        {cap > 0n && (
          <p>
            {t(
              "One address can pay {amount} at most. This does not stop anyone from using several addresses.",
              { amount: units(cap) },
            )}
          </p>
        )}
      </div>
    </>
  );
}
