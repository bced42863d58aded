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
import { SOLANA, startSolana } from "../dev/local-solana.ts";
import { LOOPBACK } from "../dev/loopback.ts";
import { Processes } from "../dev/processes.ts";
import { type LocalRoute, openRoutes, type SolanaRoute, solanaRoute } from "../dev/routes.ts";
import { ANVIL_MNEMONIC, solanaKeypairFile } from "../dev/test-keys.ts";

type Options = {
  home: string;
  portOffset: number;
  chains: (ChainName | typeof SOLANA.name)[];
  readyFile?: string;
};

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
    const names = [...new Set(options.chains)];
    const [mars, solana, ...evms] = await Promise.all([
      startMars(processes, home, offset),
      names.includes(SOLANA.name) ? startSolana(processes, home, offset) : undefined,
      ...names.filter((name) => name !== SOLANA.name).map((name) => startEvm(processes, home, offset, name)),
    ]);
    console.error("[2/2] deploying the tokens, and voting for their routes");
    const routes: (LocalRoute | SolanaRoute)[] = await openRoutes(mars, evms, solana);
    if (solana) routes.push(await solanaRoute(mars, solana));
    const chains = routes.map(summaryOf);
    await writeSettings(home, mars, chains);
    await writeReadyFile(readyFile, mars, chains);
    console.log(welcome(home, offset, chains));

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

/** What a user needs to know about a route's chain. */
function summaryOf(route: LocalRoute | SolanaRoute) {
  if ("evm" in route) {
    const { evm, token } = route;
    const holder = mnemonicToAccount(ANVIL_MNEMONIC).address;
    return {
      ...evm,
      kind: "EVM",
      token,
      mint: undefined,
      holder,
      facts: `chain ID ${evm.domain}, USDM ${token}`,
    };
  }
  const { solana, remote, mint } = route;
  const [token, holder] = [remote.token.router, solana.roles.holder.address];
  return {
    ...solana,
    kind: "SOLANA",
    token,
    mint,
    holder,
    facts: `LiteSVM, domain ${solana.domain}, USDM mint ${mint}`,
  };
}

type Summary = ReturnType<typeof summaryOf>;

const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

/** Writes funded test keys, and for each chain a file that a shell can source. */
async function writeSettings(home: string, mars: LocalMars, summaries: Summary[]): Promise<void> {
  await writeFile(join(home, "evm.key"), `${ANVIL_MNEMONIC}\n`);
  await writeFile(join(home, "mars.key"), `${testAccount("minter").mnemonic}\n`);
  await writeFile(join(home, "solana.key"), await solanaKeypairFile("holder"));
  for (const { name: chain, kind, rpc, core, registry } of summaries) {
    const variables = {
      ...mars.env,
      [`MARS_${kind}_RPC`]: rpc,
      [`MARS_${kind}_ANNOUNCE`]: core.validatorAnnounce,
      ...(kind === "EVM" && { MARS_EVM_REGISTRY: registry.folder }),
    };
    const lines = [
      "unset MARSD_NODE MARSD_CHAIN_ID MARS_EVM_RPC MARS_EVM_ANNOUNCE MARS_SOLANA_RPC MARS_SOLANA_ANNOUNCE",
      `export PATH=${quoted(dirname(MARSD))}:"$PATH"`,
      ...Object.entries(variables).map(([name, value]) => `export ${name}=${quoted(value)}`),
    ];
    await writeFile(join(home, `${chain}.env`), `${lines.join("\n")}\n`);
  }
}

async function writeReadyFile(path: string, { env }: LocalMars, summaries: Summary[]): Promise<void> {
  const chains = summaries.map(({ name, domain, rpc, core, token, mint }) => ({
    name,
    domain,
    rpc,
    token,
    mint,
    mailbox: core.mailbox,
  }));
  await mkdir(dirname(path), { recursive: true });
  await writeFile(
    `${path}.new`,
    JSON.stringify({ network: env.MARSD_NETWORK, home: env.MARSD_HOME, chains }),
  );
  await rename(`${path}.new`, path);
}

function welcome(home: string, offset: number, summaries: Summary[]): string {
  const rows = summaries.map(({ name, rpc, facts }) => `${name.padEnd(10)} ${rpc}, ${facts}`);
  const { name: chain, holder } = summaries[0] ?? {};
  return `
Ready after ${Math.round(process.uptime())} s. Ctrl-C stops the chains, and the next start creates new ones.

  web app    http://${LOOPBACK}:${8180 + offset}
  ${rows.join("\n  ")}

To send USDM to a funded test account, paste this into another terminal:

  source ${quoted(join(home, `${chain}.env`))}
  marsd tx hyperlane send 100USDM ${chain} ${holder} --from minter
`;
}
