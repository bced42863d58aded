import type { Loss } from "mars-sdk";
import { t } from "../i18n";

/** The package's verdict on a recipient, in the reader's language. */
export function lossWarning(loss: Loss): string {
  switch (loss.kind) {
    case "burn":
      return t("This is a burn address. Anything sent to it is lost.");
    case "module":
      return t("This account belongs to the chain itself. Anything sent to it is lost.");
    case "token":
      return t("This is the address of a token. Anything sent to it is lost.");
    case "contract":
      return t("This is the address of the {contract} contract. Anything sent directly to it is lost.", {
        contract: loss.name,
      });
    case "unknown":
      return t("This looks like a contract. Most credit nobody for a transfer, so all of it may be lost.");
  }
}
