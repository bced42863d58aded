import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { MARSD } from "../../src/dev/local-mars.ts";
import { LOOPBACK } from "../../src/dev/loopback.ts";
import type { Processes } from "../../src/dev/processes.ts";
import type { LocalRoute, SolanaRoute } from "../../src/dev/routes.ts";
import { PORT_OFFSET, type World } from "./world.ts";

/** In seconds, instead of a minute. That makes a false pause more likely, not less. */
const CONFIRMATION = 3;
const METRICS = `${LOOPBACK}:${9_400 + PORT_OFFSET}`;

type Route = LocalRoute | SolanaRoute;
const chainOf = (route: Route) => ("evm" in route ? route.evm : route.solana);

export async function startKeeper(
  world: World,
  processes: Processes,
  guarded: Route[] = world.routes,
): Promise<void> {
  const routes = guarded
    .map(chainOf)
    .map(
      ({ domain, rpc }) =>
        `{ domain = ${domain}, node = "${rpc}", interval = "1s", confirmation = "${CONFIRMATION}s" }`,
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
  for (const route of guarded)
    await processes.retry("the keeper's first verdict", () => metric(route, "deficit"));
}

export async function metric(route: Route, name: string): Promise<number> {
  const chain = chainOf(route);
  const text = await (await fetch(`http://${METRICS}/metrics`)).text();
  const [, value] =
    new RegExp(`^mars_keeper_route_${name}\\{domain="${chain.domain}"\\} (.+)$`, "m").exec(text) ?? [];
  return Number(value ?? assert.fail(`the keeper reports no ${name} for ${chain.name}`));
}

/** Waits until the keeper has judged the present state for longer than its confirmation, and expects no deficit. */
export async function assertCalm(world: World, route: Route): Promise<void> {
  const verdicts = new Set<number>();
  await world.mars.processes.retry("the keeper's verdicts", async () => {
    verdicts.add(await metric(route, "verdict_timestamp_seconds"));
    assert(verdicts.size > CONFIRMATION + 1);
  });
  const { out, home } = await world.state(chainOf(route).name);
  assert.deepEqual([await metric(route, "deficit"), out.paused, home.paused], [0, false, false]);
}
