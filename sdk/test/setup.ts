// Runs once: builds dist/, which the shop and the examples import.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

export default function setup(): void {
  execFileSync(fileURLToPath(new URL("../build", import.meta.url)), { stdio: "inherit" });
}
