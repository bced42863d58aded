import { Link } from "wouter";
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
  [t("Prices need a majority"), t("Two dishonest price feeders change little while the other three agree.")],
  [t("Damage is slow"), t("A wrong price mints at most one daily limit at once, and one more per day.")],
  [
    t("The guardian can hold out"),
    t("Prices fall at a limited speed, and the guardian can freeze them during its term."),
  ],
  [t("A false alarm costs little"), t("The guardian can end its pause within an hour.")],
  [t("Lenders can collect"), t("Lenders get the debt or the collateral, unless its price is paused.")],
  [t("Stakers can refuse"), t("A major change fails unless more staked XMS votes for it than against it.")],
];

/** What the contracts guarantee, in a sentence each. Older contracts do not, so nothing is promised for them. */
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
        <Link href="/manual/protocol/guarantees">{t("Their conditions, and what is not guaranteed")}</Link>
      </p>
    </section>
  );
}
