import { t } from "../../i18n";
import { useCheckedBackup } from "../../wallet/passkey/backed-up";
import type { Passkey } from "../../wallet/passkey/store";
import { relatedWallet } from "../../wallet/passkey/succession";

/** The wallet that has replaced this address. One without a backup is no better place for money yet. */
export function useSuccessor(address: string): Passkey | undefined {
  const successor = relatedWallet("successor", address);
  return useCheckedBackup(successor?.accounts[0]?.address ?? "") ? successor : undefined;
}

/** Goes wherever the user has others pay an address. Empty unless the user has moved away from it. */
export function OldWalletWarning({ address }: { address: string }) {
  const successor = useSuccessor(address);
  if (successor === undefined) return null;
  return (
    <p className="note warn" role="alert">
      {t(
        "Payments go to your old wallet, which the lost passkey still opens. Have them sent to Wallet {tag} instead.",
        {
          tag: successor.tag,
        },
      )}
    </p>
  );
}
