import { useLocation } from "wouter-preact";
import { useApp } from "../../state/hooks";
import { unlock } from "../../wallet/passkey/keys";
import { keep } from "../../wallet/passkey/open";
import { addressOf, type Passkey } from "../../wallet/passkey/store";
import { ErrorNote } from "../figures/error-note";
import { usePrompt } from "./use-prompt";

type Props = { to: Passkey; href: string; className: string; children: string };

/** Opens another of this browser's wallets, at the page `href`. If its passkey fails, the current one stays open. */
export function SwitchWallet({ to, href, className, children }: Props) {
  const { link, network } = useApp();
  const [, navigate] = useLocation();
  const { busy: asking, error, run: ask } = usePrompt();
  const open = async (): Promise<void> => {
    await unlock(to, network.file, addressOf(to));
    keep(to);
    navigate(href, { replace: true });
    await link.connect("Passkey");
    scrollTo(0, 0);
  };
  return (
    <>
      <button type="button" className={className} disabled={asking} onClick={() => ask(open)}>
        {children}
      </button>
      <ErrorNote of={error} />
    </>
  );
}
