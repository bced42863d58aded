import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { MARSD } from "../../src/dev/local-mars.ts";
import { LOOPBACK } from "../../src/dev/loopback.ts";
import type { Processes } from "../../src/dev/processes.ts";
import type { LocalRoute } from "../../src/dev/routes.ts";
import { PORT_OFFSET, type World } from "./world.ts";

/** In seconds, instead of a minute. That makes a false pause more likely, not less. */
const CONFIRMATION = 3;
const METRICS = `${LOOPBACK}:${9_400 + PORT_OFFSET}`;

export async function startKeeper(world: World, processes: Processes): Promise<void> {
  const routes = world.routes.map(
    ({ evm }) =>
      `{ domain = ${evm.domain}, node = "${evm.rpc}", interval = "1s", confirmation = "${CONFIRMATION}s" }`,
  );
  const lines = [
    'chain = { key = "keeper", max_gas_price = "0.1umars", max_daily_spend = "50MARS", max_block_age = "1d" }',
    `watch = { metrics = "${METRICS}" }`,
    'guard = { key = "guardian" }',
    `route = [${routes.join(", ")}]`,
  ];
  const file = world.path("guard.toml");
  await writeFile(file, lines.join("\n"));
  processes.serve("the keeper", MARSD, ["keeper", "run", "guard", "--config", file], { env: world.mars.env });
  await processes.retry("the keeper's first verdict", () => metric(world.route("ethereum"), "deficit"));
}

export async function metric({ evm }: LocalRoute, name: string): Promise<number> {
  const text = await (await fetch(`http://${METRICS}/metrics`)).text();
  const [, value] =
    new RegExp(`^mars_keeper_route_${name}\\{domain="${evm.domain}"\\} (.+)$`, "m").exec(text) ?? [];
  return Number(value ?? assert.fail(`the keeper reports no ${name} for ${evm.name}`));
}

/** Waits until the keeper has judged the present state for longer than its confirmation, and expects no deficit. */
export async function assertCalm(world: World, route: LocalRoute): Promise<void> {
  const verdicts = new Set<number>();
  await world.mars.processes.retry("the keeper's verdicts", async () => {
    verdicts.add(await metric(route, "verdict_timestamp_seconds"));
    assert(verdicts.size > CONFIRMATION + 1);
  });
  const { out, home } = await world.state(route.evm.name);
  assert.deepEqual([await metric(route, "deficit"), out.paused, home.paused], [0, false, false]);
}
