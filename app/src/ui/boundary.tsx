import { Component, type ReactNode } from "preact/compat";
import { t } from "../i18n";
import { Details } from "./problem";

type State = { error?: string };

/** Keeps the rest of the app alive if a part cannot be shown. */
export class Boundary extends Component<{ children: ReactNode }, State> {
  override state: State = {};

  static override getDerivedStateFromError = (error: unknown): State => ({ error: String(error) });

  override render() {
    return this.state.error === undefined ? this.props.children : <Broken error={this.state.error} />;
  }
}

export const ReloadButton = ({ className }: { className: string }) => (
  <button type="button" className={className} onClick={() => location.reload()}>
    {t("Reload the page")}
  </button>
);

export const Broken = ({ error }: { error: string }) => (
  <section className="stack narrow" role="alert">
    <h1>{t("This could not be shown")}</h1>
    <p>
      {t(
        "The connection may have dropped, or the app was updated. Transactions that you sent are not affected.",
      )}
    </p>
    <ReloadButton className="button main" />
    <Details of={error} />
  </section>
);
