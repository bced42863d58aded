// A script fails to load when the connection drops, or once the host has updated the app. Browsers remember the
// failure, so only a reload helps.

import { t } from "../i18n";

export const NOT_LOADED = t("Part of the app could not be loaded. Reload the page.");

/** Gives every failed `import()` this message. Whoever needs the script shows it, so a mere prefetch stays silent. */
export function explainFailedImports(): void {
  addEventListener("vite:preloadError", ({ payload }) => {
    console.warn(String(payload));
    Object.defineProperty(payload, "message", { value: NOT_LOADED });
  });
}
