// Stock wasmd has no upgrade handlers, so a node must skip every upgrade plan whose block it executes.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { home, network } from "../control.ts";

/** The height of the last upgrade for which a node has stopped. */
export function lastUpgrade(node: number): number | undefined {
  const file = join(home, `mars-${node}/data/upgrade-info.json`);
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")).height : undefined;
}

/** The flag is also needed later, by a node that syncs from a snapshot taken before the upgrade. */
export async function startNode(node: number): Promise<void> {
  const upgrade = lastUpgrade(0);
  await network("start", `mars-${node}`, ...(upgrade ? ["--unsafe-skip-upgrades", String(upgrade)] : []));
}
