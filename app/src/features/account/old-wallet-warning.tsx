import { t } from "../../i18n";
import { useStore } from "../../state/hooks";
import { watchStorage } from "../../state/storage";
import { hasCheckedBackup } from "../../wallet/passkey/backed-up";
import { addressOf, type Passkey } from "../../wallet/passkey/store";
import { relatedWallets } from "../../wallet/passkey/succession";

/** The newest wallet that has replaced this address. One without a backup is no better place for money yet. */
export function useSuccessor(address: string): Passkey | undefined {
  const newest = () =>
    relatedWallets("successor", address).findLast((each) => hasCheckedBackup(addressOf(each)));
  useStore(watchStorage, () => newest()?.id);
  return newest();
}

/** Goes wherever the user has others pay an address. Empty unless the user has moved away from it. */
export function OldWalletWarning({ address }: { address: string }) {
  const successor = useSuccessor(address);
  if (successor === undefined) return null;
  return (
    <p className="note warn" role="alert">
      {t(
        "Payments go to your old wallet, which anyone with its passkey can still open. Have them sent to Wallet {tag} instead.",
        {
          tag: successor.tag,
        },
      )}
    </p>
  );
}
