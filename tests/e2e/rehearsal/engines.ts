// The chain of the rehearsal, on either engine. Like the Mars chain, it has both coins and no MARS.

import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { home, MARSD, marsd, output, serve, setting, until, write } from "./programs.ts";

const CHAIN_ID = "rehearsal-1";
const PREFIX = "orbit";
/** The default home of wasmd with that prefix. It reads its choice of keyring only from there. */
const NODE = ".orbitd";
const GAS_PRICES = { uusdm: 0.02, uxms: 0.08 };
const MIN_GAS_PRICES = Object.entries(GAS_PRICES)
  .map(([denom, price]) => `${price}${denom}`)
  .join();
const FEE_MONEY = 10_000_000_000n;
export const BTC = "factory/issuer/sat";
export const USDC = "factory/issuer/uusdc";

export interface Engine {
  rpc: string;
  guardian: string;
  /** The validator for the DAO's bond, if the engine can stake. */
  validator?: string;
  /** Sends a `marsd tx` command as the guardian. */
  guard(...command: string[]): Promise<unknown>;
  /** Puts the chain's time ahead of the system clock. */
  skip(seconds: number): Promise<unknown>;
}

/** Writes the network file of a main network whose node is at `rpc`. */
export function describeNetwork(rpc?: string): void {
  const asset = (base: string, symbol: string, exponent: number): object => {
    const display = symbol.toLowerCase();
    return {
      base,
      symbol,
      name: symbol,
      display,
      denom_units: [
        { denom: base, exponent: 0 },
        { denom: display, exponent },
      ],
    };
  };
  write("network.json", {
    chain_id: CHAIN_ID,
    network_type: "mainnet",
    bech32_prefix: PREFIX,
    fees: {
      fee_tokens: Object.entries(GAS_PRICES).map(([denom, average_gas_price]) => ({
        denom,
        average_gas_price,
      })),
    },
    apis: { rpc: rpc ? [{ address: rpc }] : [] },
    assets: [asset(USDC, "USDC", 6), asset(BTC, "BTC", 8)],
    mars: { convert: true },
  });
}

export const newKey = async (name: string): Promise<string> =>
  (await marsd<{ address: string }>("keys", "add", name, "--no-backup")).address;

/** The balances of the genesis. The deployer holds all coins of USDM, and those of XMS that others do not. */
function balances(deployer: string, others: string[]): { address: string; coins: string }[] {
  const xms = 10n ** 15n - FEE_MONEY * BigInt(others.length);
  return [
    { address: deployer, coins: `${10n ** 10n}${BTC},${10n ** 14n}${USDC},${10n ** 18n}uusdm,${xms}uxms` },
    ...others.map((address) => ({ address, coins: `${10n ** 11n}${USDC},${FEE_MONEY}uxms` })),
  ];
}

/** The embedded chain, with one key as the guardian. */
export async function embedded(deployer: string, others: string[]): Promise<Engine> {
  const guardian = await newKey("guardian");
  const accounts = balances(deployer, [...others, guardian]);
  const genesis = {
    chain_id: CHAIN_ID,
    prefix: PREFIX,
    time: 1e18,
    bond_denom: "ustake",
    min_gas_prices: MIN_GAS_PRICES,
    accounts,
  };
  const ready = join(home, "ready.json");
  const ports = ["--rpc-port=0", "--rest-port=0", "--grpc-port=0", "--no-faucet"];
  serve(
    MARSD,
    "start",
    "--home=node",
    "--memory",
    "--block-time=250ms",
    "--genesis",
    write("genesis.json", genesis),
    "--ready-file",
    ready,
    ...ports,
  );
  await until("the chain", () => existsSync(ready));
  const { rpc } = JSON.parse(readFileSync(ready, "utf8")) as { rpc: string };
  return {
    rpc,
    guardian,
    guard: (...command) => marsd("tx", ...command, "--from", "guardian", "--yes"),
    skip: (seconds) => marsd("dev", "time", "increase", `${seconds}s`, "--node", rpc),
  };
}

/** wasmd with XMS as its stake, the default limits of requests and transactions, and a guardian that needs two of three keys. */
export async function wasmd(deployer: string, others: string[]): Promise<Engine> {
  const [program, offset, node] = [setting("WASMD"), Number(setting("MARS_PORT_OFFSET")), join(home, NODE)];
  const rpc = `http://127.0.0.1:${26657 + offset}`;
  const daemon = (...args: string[]): Promise<string> => output(program, ...args, "--home", node);
  const edit = (name: string, pattern: RegExp, text: string): string =>
    write(`${NODE}/config/${name}`, readFileSync(join(node, "config", name), "utf8").replace(pattern, text));

  await daemon("init", "rehearsal", "--chain-id", CHAIN_ID, "--default-denom", "uxms");
  write(
    `${NODE}/config/client.toml`,
    `chain-id = "${CHAIN_ID}"\nkeyring-backend = "test"\nnode = "${rpc}"\n`,
  );
  for (const name of ["operator", "alice", "bob", "carol"]) await daemon("keys", "add", name, "--no-backup");
  await daemon("keys", "add", "guardian", "--multisig", "alice,bob,carol", "--multisig-threshold", "2");
  const guardian = await daemon("keys", "show", "guardian", "--address");
  for (const { address, coins } of balances(deployer, [
    ...others,
    guardian,
    await daemon("keys", "show", "operator", "--address"),
  ])) {
    await daemon("genesis", "add-genesis-account", address, coins);
  }
  await daemon(
    "genesis",
    "gentx",
    "operator",
    `${FEE_MONEY}uxms`,
    "--chain-id",
    CHAIN_ID,
    "--ip",
    "127.0.0.1",
  );
  await daemon("genesis", "collect-gentxs");
  edit("genesis.json", /("inflation\w*": )"[\d.]+"/g, '$1"0"');
  edit("genesis.json", /("max_gas": )"-1"/, '$1"50000000"');
  edit("config.toml", /^(timeout_commit =).*/m, '$1 "1s"');
  // By default, CometBFT rejects a block that is more than a minute ahead of the system clock.
  edit("config.toml", /^block_time_tolerance =.*/m, "");
  edit("config.toml", /^\[consensus\]/m, '$&\nblock_time_tolerance = "1h"');
  // Also the time limit of every response. A busy machine needs longer to compile a contract.
  edit("config.toml", /^(timeout_broadcast_tx_commit =).*/m, '$1 "60s"');

  const socket = join(node, "clock.sock");
  serve(join(dirname(program), "clock"), CHAIN_ID, node, socket);
  serve(
    program,
    "start",
    "--home",
    node,
    `--priv_validator_laddr=unix://${socket}`,
    `--minimum-gas-prices=${MIN_GAS_PRICES}`,
    `--rpc.laddr=${rpc.replace("http", "tcp")}`,
    `--p2p.laddr=tcp://127.0.0.1:${26656 + offset}`,
    "--rpc.pprof_laddr=",
    "--grpc.enable=false",
    "--api.enable",
    `--api.address=tcp://127.0.0.1:${1317 + offset}`,
    "--log_level=warn",
  );
  await until("the chain", () =>
    fetch(`${rpc}/block?height=2`)
      .then((response) => response.text())
      .then(
        (text) => text.includes(CHAIN_ID),
        () => false,
      ),
  );

  async function guard(...command: string[]): Promise<unknown> {
    const tx = write("tx.json", await output(MARSD, "tx", ...command, "--from", guardian, "--generate-only"));
    const sign = async (member: string): Promise<string> =>
      write(
        `${member}.json`,
        await daemon(
          "tx",
          "sign",
          tx,
          "--multisig",
          "guardian",
          "--from",
          member,
          "--sign-mode",
          "amino-json",
        ),
      );
    const signed = await daemon("tx", "multisign", tx, "guardian", await sign("alice"), await sign("carol"));
    return marsd("tx", "broadcast", write("signed.json", signed));
  }
  const validator = await daemon("keys", "show", "operator", "--address", "--bech", "val");
  return {
    rpc,
    guardian,
    validator,
    guard,
    skip: async (seconds) => write(`${NODE}/clock`, String(seconds)),
  };
}
