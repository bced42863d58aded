import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { useRelease } from "../../state/use-release";
import { Icon } from "../../ui/marks";

/** The guarantees that matter most to a holder. Nothing is promised for older contracts. */
export function Guarantees() {
  const current = [useRelease("treasury", "0.17.0"), useRelease("oracle", "0.17.0")];
  const positions = useAnswer(useApp().network.query("treasury", { positions: {} })).value?.positions;
  const guarantees = [
    // Exits cannot reach assets that the DAO has put in a pool.
    ...(positions?.length ? [] : [t("Everybody can cash out at once.")]),
    t("A DAO vote to lower your payout waits seven days."),
    t("No transaction takes more than you allowed."),
  ];
  return (
    <section className="points">
      <h2 className="title">{t("The guarantees")}</h2>
      {current.includes(false) ? (
        <p className="note warn">
          {t("This network runs older contracts, for which the guarantees do not hold.")}
        </p>
      ) : (
        <ul>
          {guarantees.map((sentence) => (
            <li key={sentence}>
              <Icon name="shield" />
              {sentence}
            </li>
          ))}
        </ul>
      )}
      <Link href="/manual/protocol/guarantees">{t("Their conditions")}</Link>
    </section>
  );
}
