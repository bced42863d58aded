import { useLocation } from "wouter-preact";
import { MoveLink, RestoredRisks } from "../features/account/restored-risks";
import { t } from "../i18n";
import { deviceStore } from "../state/storage";
import { useStored } from "../state/use-stored";
import { rescueFocus } from "../ui/focus";

/** Ends the restore under the passkey `id`, and stays until it is dismissed. The account's dialog repeats it. */
export function RestoredNotice({ id }: { id: string }) {
  const [at] = useLocation();
  const [isRead, setRead] = useStored<boolean>(deviceStore, `restore-read.${id}`, Boolean);
  if (isRead || at === "/move") return null;
  const dismiss = (): void => {
    setRead(true);
    rescueFocus();
  };
  return (
    <div className="band" role="status">
      <RestoredRisks />
      <div className="row">
        <MoveLink />
        <button type="button" className="plain" onClick={dismiss}>
          {t("Not now")}
        </button>
      </div>
    </div>
  );
}
