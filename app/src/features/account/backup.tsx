import { useState } from "preact/compat";
import { t } from "../../i18n";
import { lazy } from "../../ui/lazy";
import { Sheet } from "../../ui/sheet";

const BackupSteps = lazy(() => import("./backup-steps"));

/** The button that shows the recovery phrase of a passkey wallet. */
export function Backup({ address, className }: { address: string; className: string }) {
  const [open, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <button type="button" className={className} onClick={() => setOpen(true)}>
        {t("Back up your wallet")}
      </button>
      {open && (
        <Sheet title={t("Back up your wallet")} close={close}>
          <BackupSteps address={address} close={close} />
        </Sheet>
      )}
    </>
  );
}
