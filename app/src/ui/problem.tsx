import type { ReactNode } from "preact/compat";
import { t } from "../i18n";

/** What went wrong and what to do, in the reader's language. `details` is the raw text of a node or a wallet. */
export type Explanation = { problem: string; advice: string; details?: string | undefined };

export const Details = ({ of }: { of: string | undefined }) =>
  of ? (
    <details>
      <summary>{t("Details")}</summary>
      <span className="dim small" translate={false}>
        {of}
      </span>
    </details>
  ) : null;

/** `children` offer the next step. */
export const Problem = ({ of, children }: { of: Explanation; children?: ReactNode }) => (
  <div className="note bad" role="alert">
    <b>{of.problem}</b> {of.advice} {children}
    <Details of={of.details} />
  </div>
);
