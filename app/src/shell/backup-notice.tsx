import { Backup } from "../features/account/backup";
import { rich, t } from "../i18n";
import { useBackedUp } from "../wallet/passkey/backed-up";
import { currentPasskey, strayPasskey, survivesReload } from "../wallet/passkey/store";
import { RestoredNotice } from "./restored-notice";

/** Urges the user of a passkey wallet to write its recovery phrase down, or to keep it at hand. */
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
      {!backedUp && (
        <div className="band reminder">
          {t("Without a backup, losing your passkey means losing your money.")}{" "}
          <Backup address={address} className="plain" />
        </div>
      )}
    </>
  );
}
