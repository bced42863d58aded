import { existsSync } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { mnemonicToAccount } from "viem/accounts";
import { Agents } from "../dev/agents.ts";
import { testAccount } from "../dev/checkout.ts";
import { claimHome } from "../dev/home.ts";
import { type ChainName, startEvm } from "../dev/local-evm.ts";
import { type LocalMars, MARSD, startMars } from "../dev/local-mars.ts";
import { LOOPBACK } from "../dev/loopback.ts";
import { Processes } from "../dev/processes.ts";
import { type LocalRoute, openRoutes } from "../dev/routes.ts";
import { ANVIL_MNEMONIC } from "../dev/test-keys.ts";

type Options = { home: string; portOffset: number; chains: ChainName[]; readyFile?: string };

/** Runs local chains with open routes, until a signal arrives or a chain fails. */
export async function devCommand(options: Options): Promise<void> {
  const [home, offset] = [resolve(options.home), options.portOffset];
  const release = await claimHome(home);
  const readyFile = options.readyFile ?? join(home, "ready.json");
  await rm(readyFile, { force: true });
  const processes = new Processes();
  let interrupted = false;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    process.on(signal, () => {
      interrupted = true;
      processes.stop();
    });
  }
  try {
    console.error("[1/2] starting the chains, and deploying Mars and Hyperlane");
    const evms = [...new Set(options.chains)].map((name) => startEvm(processes, home, offset, name));
    const [mars, ...abroad] = await Promise.all([startMars(processes, home, offset), ...evms]);
    console.error("[2/2] deploying the tokens, and voting for their routes");
    const routes = await openRoutes(mars, abroad);
    await writeSettings(home, mars, routes);
    await writeReadyFile(readyFile, mars, routes);
    console.log(welcome(home, offset, routes));

    const agents = new Agents(mars, routes);
    for (; ; await sleep(500)) {
      processes.signal.throwIfAborted();
      await agents.sign();
      if (!existsSync(join(home, "hold"))) await agents.relay(console.log);
    }
  } catch (error) {
    if (!interrupted) throw processes.signal.reason ?? error;
  } finally {
    await processes.stop();
    await rm(readyFile, { force: true });
    await release();
  }
}

const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

/** Writes two funded test keys, and for each chain a file that a shell can source. */
async function writeSettings(home: string, mars: LocalMars, routes: LocalRoute[]): Promise<void> {
  await writeFile(join(home, "evm.key"), `${ANVIL_MNEMONIC}\n`);
  await writeFile(join(home, "mars.key"), `${testAccount("minter").mnemonic}\n`);
  for (const { evm } of routes) {
    const variables = { ...mars.env, MARS_EVM_RPC: evm.rpc, MARS_EVM_ANNOUNCE: evm.core.validatorAnnounce };
    const lines = [
      "unset MARSD_NODE MARSD_CHAIN_ID",
      `export PATH=${quoted(dirname(MARSD))}:"$PATH"`,
      ...Object.entries(variables).map(([name, value]) => `export ${name}=${quoted(value)}`),
    ];
    await writeFile(join(home, `${evm.name}.env`), `${lines.join("\n")}\n`);
  }
}

async function writeReadyFile(path: string, { env }: LocalMars, routes: LocalRoute[]): Promise<void> {
  const chains = routes.map(({ evm: { name, domain, rpc, core }, token }) => ({
    name,
    domain,
    rpc,
    token,
    mailbox: core.mailbox,
  }));
  await mkdir(dirname(path), { recursive: true });
  await writeFile(
    `${path}.new`,
    JSON.stringify({ network: env.MARSD_NETWORK, home: env.MARSD_HOME, chains }),
  );
  await rename(`${path}.new`, path);
}

function welcome(home: string, offset: number, routes: LocalRoute[]): string {
  const rows = routes.map(
    ({ evm, token }) => `${evm.name.padEnd(10)} ${evm.rpc}, chain ID ${evm.domain}, USDM ${token}`,
  );
  const chain = routes[0]?.evm.name;
  return `
Ready after ${Math.round(process.uptime())} s. Ctrl-C stops the chains, and the next start creates new ones.

  web app    http://${LOOPBACK}:${8180 + offset}
  ${rows.join("\n  ")}

To send USDM to anvil's first account, paste this into another terminal:

  source ${quoted(join(home, `${chain}.env`))}
  marsd tx hyperlane send 100USDM ${chain} ${mnemonicToAccount(ANVIL_MNEMONIC).address} --from minter
`;
}
