// Finds Chromium.

import { accessSync, constants } from "node:fs";
import { join } from "node:path";

export const BROWSER_ARGUMENTS = [
  "--disable-gpu",
  "--disable-quic",
  "--disable-background-networking",
  "--disable-component-update",
];

const FULL_BROWSERS = ["chromium", "chromium-browser", "google-chrome"];

/** The full browser, which Lighthouse and the installation of the app need. */
export const browserPath = (): string => find(FULL_BROWSERS);

/** Prefers the headless shell: the full browser spends seconds on each new window, even when it is headless. */
export const headlessPath = (): string => find(["chromium-headless-shell", ...FULL_BROWSERS]);

function find(names: string[]): string {
  const folders = (process.env.PATH ?? "").split(":");
  const all = [process.env.CHROMIUM, ...names.flatMap((name) => folders.map((folder) => join(folder, name)))];
  const found = all.find((path) => {
    try {
      accessSync(path ?? "", constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
  if (found === undefined) throw new Error("Chromium is not on the PATH; install it, or name it in CHROMIUM");
  return found;
}
