// Runs once: builds dist/, which the shop imports and the releases are compared with.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

export default function setup(): void {
  execFileSync(fileURLToPath(new URL("../build", import.meta.url)), { stdio: "inherit" });
}
