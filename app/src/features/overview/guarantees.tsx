import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { useIsOlder } from "../../state/use-older";
import { Icon } from "../../ui/marks";

/** The guarantees that matter most to a holder. Nothing is promised for older contracts. */
export function Guarantees() {
  const isOlder = useIsOlder();
  const positions = useAnswer(useApp().network.query("treasury", { positions: {} })).value?.positions;
  if (isOlder) return null;
  const guarantees = [
    // Exits cannot reach assets that the DAO has put in a pool.
    ...(positions?.some(({ fair }) => fair.some((amount) => amount !== "0"))
      ? []
      : [t("Everybody can cash out at once.")]),
    t("A DAO vote to lower your payout waits seven days."),
    t("No transaction takes more than you allowed."),
  ];
  return (
    <section className="points">
      <h2 className="title">{t("The guarantees")}</h2>
      <ul>
        {guarantees.map((sentence) => (
          <li key={sentence}>
            <Icon name="shield" />
            {sentence}
          </li>
        ))}
      </ul>
      <Link href="/manual/protocol/guarantees">{t("Their conditions")}</Link>
    </section>
  );
}
