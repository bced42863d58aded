import { Link } from "wouter-preact";
import { stageOf } from "../actions/raise";
import { rich, t } from "../i18n";
import { formatTime } from "../money/time";
import { useAnswer, useApp, useNow } from "../state/hooks";
import { Icon } from "../ui/marks";

/** Announces the launch while it takes deposits. */
export default function LaunchNotice({ dismiss }: { dismiss: () => void }) {
  const { network } = useApp();
  const now = useNow();
  const event = useAnswer(network.query("genesis", { event: {} })).value;
  const terms = useAnswer(network.query("genesis", { config: {} })).value?.terms;
  if (!event || !terms || stageOf(event, terms.start, now) !== "open") return null;
  return (
    <section className="notice news" role="status" aria-label={t("Launch")}>
      <p>
        {rich(
          "<b>The launch is open</b> until {time}. <link>Deposit {symbol} for USDM and an XMS bonus.</link>",
          {
            time: formatTime(event.end, now),
            symbol: network.assetOf(terms.asset).symbol,
            link: <Link href="/launch" />,
          },
        )}
      </p>
      <button type="button" className="round" aria-label={t("Hide this announcement")} onClick={dismiss}>
        <Icon name="close" />
      </button>
    </section>
  );
}
