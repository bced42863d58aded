import { useEffect, useState } from "preact/compat";
import { t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";

type Module = typeof import("../../wallet/test-account");

/** Accounts with published keys, to try the app without a wallet. Shown on test chains only. */
export function TestAccounts() {
  const { link } = useApp();
  const account = useAccount();
  const [accounts, set] = useState<Module>();
  useEffect(() => {
    void import("../../wallet/test-account").then(set);
  }, []);
  const choose = (name: string) => {
    accounts?.chooseAccount(name);
    void link.connect("Test account");
  };
  return (
    <section className="test-accounts">
      <h3>{t("Use a test account")}</h3>
      <p className="dim">
        {t("No wallet needed. The keys of these accounts are public: use them for testing only.")}
      </p>
      <div className="chips">
        {accounts?.testAccounts.map(({ name }) => (
          <button
            key={name}
            type="button"
            className="chip"
            aria-pressed={account?.wallet === "Test account" && account.name === name}
            onClick={() => choose(name)}
          >
            {name}
          </button>
        ))}
      </div>
    </section>
  );
}
