// Hyperlane's real contracts against ours. The tests run in order and share one deployment, which is slow to make.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe } from "node:test";
import { startEvm } from "../../src/dev/local-evm.ts";
import { startMars } from "../../src/dev/local-mars.ts";
import { Processes } from "../../src/dev/processes.ts";
import { commands } from "./commands.ts";
import { control } from "./control.ts";
import { hooks } from "./hooks.ts";
import { icp } from "./icp.ts";
import { realNode } from "./real-node.ts";
import { roundTrips } from "./round-trips.ts";
import { thefts } from "./thefts.ts";
import { verification } from "./verify.ts";
import { PORT_OFFSET, World } from "./world.ts";

const home = await mkdtemp(join(tmpdir(), "mars-hyperlane-"));
const processes = new Processes();

async function cleanUp(): Promise<void> {
  await processes.stop();
  await rm(home, { recursive: true });
}

const world = await Promise.all([
  startMars(processes, home, PORT_OFFSET),
  startEvm(processes, home, PORT_OFFSET, "ethereum"),
  startEvm(processes, home, PORT_OFFSET, "avalanche"),
])
  .then(([mars, ...evms]) => World.open(mars, evms))
  .catch(async (error) => {
    await cleanUp();
    throw error;
  });
after(cleanUp);

describe("round trips", () => roundTrips(world));
describe("the command line", () => commands(world));
describe("verify", () => verification(world));
describe("who controls the contract", () => control(world));
describe("the mailbox's hooks", () => hooks(world));
describe("the Internet Computer's conditions", () => icp(world));
describe("the keeper and thefts", () => thefts(world));
describe("the Mars chain's own node", () => realNode(join(home, "network"), world.route("ethereum").evm));
