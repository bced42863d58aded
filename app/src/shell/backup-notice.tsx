import { Suspense } from "preact/compat";
import { Backup } from "../features/account/backup";
import { rich, t } from "../i18n";
import { lazy } from "../ui/lazy";
import { useBackedUp } from "../wallet/passkey/backed-up";
import { addressOf, currentPasskey, strayPasskey, survivesReload } from "../wallet/passkey/store";
import { arrivalLink, relatedWallets } from "../wallet/passkey/succession";
import { RestoredNotice } from "./restored-notice";

const OldDebt = lazy(() => import("../features/move/old-debt"));

/** What the user of a passkey wallet still has to attend to, above all its recovery phrase. */
export default function BackupNotice({ address }: { address: string }) {
  const backedUp = useBackedUp(address);
  const stray = strayPasskey()?.accounts[0]?.address;
  const passkey = currentPasskey();
  return (
    <>
      {!survivesReload() && (
        <div className="band" role="alert">
          {t("This browser could not save your wallet: its storage is full or blocked.")}{" "}
          {passkey?.restored
            ? t("You will need your 24 words again next time.")
            : t("Next time, press “I already have a passkey”.")}
        </div>
      )}
      {stray && (
        <div className="band" role="alert">
          {rich(
            "An older version of this app showed you a wrong address: <address>{stray}</address>. Do not use it. If it has received money, keep your passkey and contact this site's operator.",
            { stray },
          )}
        </div>
      )}
      {passkey?.restored && <RestoredNotice key={passkey.id} id={passkey.id} />}
      <Suspense fallback={null}>
        {relatedWallets("predecessor", address).map((old) => (
          <OldDebt key={old.id} address={addressOf(old)} href={arrivalLink(address)} />
        ))}
      </Suspense>
      {!backedUp && (
        <div className="band reminder">
          {t("Without a backup, losing your passkey means losing your money.")}{" "}
          <Backup address={address} className="plain" />
        </div>
      )}
    </>
  );
}
