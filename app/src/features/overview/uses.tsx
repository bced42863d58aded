import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { Icon, type IconName } from "../../ui/marks";
import { useLendingOffer } from "./use-lending-offer";

type Use = { href: string; needs: string; icon: IconName; name: string; about: string };

/** What one can do with USDM. */
export function Uses() {
  const { network } = useApp();
  const uses: Use[] = [
    { href: "/pay", needs: "payments", icon: "pay", name: t("Pay a shop"), about: t("Scan its QR code") },
    { href: "/till", needs: "payments", icon: "shop", name: t("Get paid"), about: t("With just a phone") },
    {
      href: "/notes",
      needs: "fixed-income",
      icon: "loans",
      name: t("Lend and borrow"),
      about: t("At a fixed rate"),
      ...useLendingOffer(),
    },
    {
      href: "/stake",
      needs: "staking",
      icon: "stake",
      name: t("Earn and vote"),
      about: t("Stake XMS, the voting token"),
    },
  ];
  return (
    <div className="uses">
      {uses
        .filter(({ needs }) => network.has(needs))
        .map(({ href, icon, name, about }) => (
          <Link key={icon} href={href} className="slip">
            <Icon name={icon} />
            <b>{name}</b> <span className="dim small">{about}</span>
          </Link>
        ))}
    </div>
  );
}
