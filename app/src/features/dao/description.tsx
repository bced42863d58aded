import type { ProposalResponse } from "mars-sdk/schema/governance";
import { t } from "../../i18n";
import { quote } from "../../proposal/text";
import { Markdown } from "../../ui/markdown";
import { Study, takeStudy } from "./study";

/** Everything that the proposer wrote, in a frame whose caption stays in view. */
export function Description({ of: { proposal, description, dry_run, messages } }: { of: ProposalResponse }) {
  const { table, rest } = takeStudy(description);
  return (
    <section className="description">
      <div className="caption">
        <h2>{t("The proposer's description")}</h2>
        <p className="small">{t("Unverified. It may differ from what the proposal does.")}</p>
      </div>
      <Markdown text={rest} />
      {table && <Study table={table} proposal={proposal} />}
      {dry_run && messages.length > 0 && (
        <p className="dim small">
          {t("The proposer's simulation result, unverified: {text}", { text: quote(dry_run) })}
        </p>
      )}
    </section>
  );
}
