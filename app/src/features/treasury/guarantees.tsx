import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { useRelease } from "../../state/use-release";
import { Icon } from "../../ui/marks";

const GUARANTEES = [
  [
    t("Everybody can leave"),
    t(
      "All USDM on this chain can exit at once for its share of the assets, unless the MarsDAO has put some in a pool.",
    ),
  ],
  [
    t("Nobody is surprised"),
    t("Pauses apart, a proposal that could lower what an exit pays waits seven days."),
  ],
  [t("You set the limit"), t("A transaction takes no more than you allowed.")],
];

/** The guarantees that matter most to a holder. Nothing is promised for older contracts. */
export function Guarantees() {
  const current = [useRelease("treasury", "0.17.0"), useRelease("oracle", "0.17.0")];
  return (
    <section>
      <h2 className="title">{t("What the contracts guarantee")}</h2>
      {current.includes(false) ? (
        <p className="note warn">
          {t("This network runs older contracts, for which the guarantees do not hold.")}
        </p>
      ) : (
        <ul className="guarantees">
          {GUARANTEES.map(([name, sentence]) => (
            <li key={name}>
              <Icon name="shield" />
              <div>
                <h3>{name}</h3>
                <p className="dim">{sentence}</p>
              </div>
            </li>
          ))}
        </ul>
      )}
      <p className="more">
        {t(
          "These guarantees assume the standard parameters and a running keeper, they trust the chain's validators and governance, and the code has had no outside audit.",
        )}{" "}
        <Link href="/manual/protocol/guarantees">{t("All guarantees, and their conditions")}</Link>
      </p>
    </section>
  );
}
