import { useState } from "preact/compat";
import type { Outcome } from "../../actions/exchange";
import { isCovered } from "../../actions/requote";
import { t } from "../../i18n";

type Props = {
  of: Pick<Outcome, "warning" | "unchecked">;
  verb: string;
  agreed: boolean;
  agree: (agreed: boolean) => void;
};

/** Whether the user may go on despite `warning`. Consent lapses when the loss grows. */
export function useConsent(warning: Outcome["warning"], given = false): [boolean, Props["agree"]] {
  const [accepted, accept] = useState(given ? warning : undefined);
  return [isCovered(warning, accepted), (agreed) => accept(agreed ? warning : undefined)];
}

/** The warning of an outcome, with a box to confirm a severe one. */
export function Warning({ of: { warning, unchecked }, verb, agreed, agree }: Props) {
  if (warning === undefined && unchecked === undefined) return null;
  return (
    <div className={warning?.severe ? "note bad" : "note warn"}>
      {[unchecked, warning?.text].filter(Boolean).join(" ")}
      {warning?.severe && (
        <label className="tick">
          <input type="checkbox" checked={agreed} onChange={(event) => agree(event.currentTarget.checked)} />{" "}
          {t("{verb} anyway", { verb })}
        </label>
      )}
    </div>
  );
}
