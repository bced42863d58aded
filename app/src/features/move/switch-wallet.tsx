import { useApp } from "../../state/hooks";
import { unlock } from "../../wallet/passkey/keys";
import { addressOf, keep } from "../../wallet/passkey/open";
import type { Passkey } from "../../wallet/passkey/store";
import { usePrompt } from "./use-prompt";

type Props = { to: Passkey; className: string; children: string };

/** Opens another of this browser's wallets. If its passkey fails, the current one stays open. */
export function SwitchWallet({ to, className, children }: Props) {
  const { link, network } = useApp();
  const { asking, failure, ask } = usePrompt();
  const open = async (): Promise<void> => {
    await unlock(to, network.file, addressOf(to));
    keep(to);
    await link.connect("Passkey");
    scrollTo(0, 0);
  };
  return (
    <>
      <button type="button" className={className} disabled={asking} onClick={() => ask(open)}>
        {children}
      </button>
      {failure}
    </>
  );
}
