import { Component, type ReactNode } from "preact/compat";
import { t } from "../i18n";

type State = { error?: string };

/** Keeps the rest of the app alive if a part cannot be loaded or shown. */
export class Boundary extends Component<{ children: ReactNode }, State> {
  override state: State = {};

  static override getDerivedStateFromError = (error: unknown): State => ({ error: String(error) });

  override render() {
    return this.state.error === undefined ? this.props.children : <Broken error={this.state.error} />;
  }
}

/** Browsers remember that a script failed to load, so only a reload helps. */
export const Broken = ({ error }: { error: string }) => (
  <section className="stack narrow" role="alert">
    <h1>{t("This could not be shown")}</h1>
    <p>
      {t(
        "The connection may have dropped, or the app was updated. Transactions that you sent are not affected.",
      )}
    </p>
    <button type="button" className="button main" onClick={() => location.reload()}>
      {t("Reload the page")}
    </button>
    <p className="address">{error}</p>
  </section>
);
