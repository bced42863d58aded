import { Link } from "wouter-preact";
import { stageOf } from "../../actions/raise";
import { t } from "../../i18n";
import { useAnswer, useApp, useNow } from "../../state/hooks";

/** Leads to the launch while it takes deposits. It is one line, because it arrives late and moves what follows. */
export function LaunchLink() {
  const { network } = useApp();
  const now = useNow();
  const exists = network.has("genesis");
  const event = useAnswer(exists ? network.query("genesis", { event: {} }) : undefined).value;
  const terms = useAnswer(exists ? network.query("genesis", { config: {} }) : undefined).value?.terms;
  if (!event || !terms || stageOf(event, terms.start, now) !== "open") return null;
  return (
    <Link href="/launch" className="launch-link">
      {t("The USDM launch is open")}
    </Link>
  );
}
