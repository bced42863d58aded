import type { Outcome } from "../../actions/exchange";
import { t } from "../../i18n";

type Props = {
  of: Pick<Outcome, "warning">;
  verb: string;
  agreed: boolean;
  agree: (agreed: boolean) => void;
};

/** The warning of an outcome, with a box to confirm a severe one. */
export function Warning({ of: { warning }, verb, agreed, agree }: Props) {
  if (warning === undefined) return null;
  return (
    <div className={warning.severe ? "note bad" : "note warn"}>
      {warning.text}
      {warning.severe && (
        <label className="tick">
          <input type="checkbox" checked={agreed} onChange={(event) => agree(event.target.checked)} />{" "}
          {t("{verb} anyway", { verb })}
        </label>
      )}
    </div>
  );
}
