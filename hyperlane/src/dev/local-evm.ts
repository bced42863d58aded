// An anvil chain with Hyperlane's core contracts.

import { join } from "node:path";
import {
  type Address,
  encodeFunctionData,
  getAddress,
  type PublicClient,
  pad,
  parseEther,
  testActions,
  zeroAddress,
} from "viem";
import { deployContract } from "viem/actions";
import { announceAbi } from "../abi.ts";
import { connectEvm, transact } from "../evm.ts";
import { TIMELOCK_DELAY } from "../verify/settings.ts";
import { inCheckout, installedJson } from "./checkout.ts";
import { LOOPBACK, requireFreePort } from "./loopback.ts";
import type { Processes } from "./processes.ts";
import { Registry } from "./registry.ts";
import { testKey, testSigner } from "./test-keys.ts";
import { TestValidators } from "./validators.ts";

/** The domains are also the chain IDs. They differ from the real chains', where a signature could be replayed. */
export const CHAINS = {
  ethereum: { domain: 31337, port: 8545, coin: "ETH" },
  avalanche: { domain: 31338, port: 8546, coin: "AVAX" },
};
export type ChainName = keyof typeof CHAINS;

export const ROLES = {
  owner: testSigner("owner"),
  guardian: testSigner("guardian"),
  relayer: testSigner("relayer"),
};

export const TIMELOCK_BUILD = "@openzeppelin/contracts/build/contracts/TimelockController.json";

type CoreContract =
  | "mailbox"
  | "merkleTreeHook"
  | "validatorAnnounce"
  | "staticAggregationHookFactory"
  | "staticAggregationIsmFactory"
  | "staticMessageIdMultisigIsmFactory";

export type LocalEvm = {
  name: ChainName;
  domain: number;
  rpc: string;
  client: PublicClient;
  registry: Registry;
  core: Record<CoreContract, Address>;
  /** It owns the token, and obeys `ROLES.owner`. */
  timelock: Address;
  validators: TestValidators;
};

export async function startEvm(
  processes: Processes,
  home: string,
  offset: number,
  name: ChainName,
): Promise<LocalEvm> {
  const { domain, port, coin } = CHAINS[name];
  const rpc = await startAnvil(processes, home, port + offset, domain);
  const client = connectEvm(rpc);
  await processes.retry(name, () => client.getChainId());
  // With a deployer of its own, each chain's contracts get other addresses.
  const deployer = `deployer on ${name}`;
  const fund = (address: Address) =>
    testActions({ mode: "anvil" })(client).setBalance({ address, value: parseEther("1000") });
  for (const { address } of [testSigner(deployer), ...Object.values(ROLES)]) await fund(address);
  const timelock = await deployTimelock(client);
  // For whoever impersonates it instead of waiting.
  await fund(timelock);

  const registry = new Registry(processes, join(home, "registries", name), testKey(deployer));
  await registry.write(`chains/${name}/metadata.yaml`, {
    name,
    protocol: "ethereum",
    chainId: domain,
    domainId: domain,
    isTestnet: true,
    rpcUrls: [{ http: rpc }],
    nativeToken: { name: coin, symbol: coin, decimals: 18 },
    blocks: { confirmations: 1, estimateBlockTime: 1 },
  });
  const owner = testSigner(deployer).address;
  await registry.write("core.yaml", {
    owner,
    // Our token has its own modules.
    defaultIsm: { type: "trustedRelayerIsm", relayer: owner },
    defaultHook: { type: "merkleTreeHook" },
    // A fee in wei, so that a return fails unless it pays `quoteGasPayment`.
    requiredHook: {
      type: "protocolFee",
      maxProtocolFee: "1000000000000",
      protocolFee: "1000000000000",
      beneficiary: owner,
      owner,
    },
  });
  await registry.hyperlane("core", "deploy", "--chain", name, "--config", "core.yaml");
  const core = await registry.read<LocalEvm["core"]>(`chains/${name}/addresses.yaml`);
  const evm = {
    name,
    domain,
    rpc,
    client,
    registry,
    core,
    timelock,
    validators: new TestValidators(name, home),
  };
  await announceOnEvm(evm);
  return evm;
}

async function deployTimelock(client: PublicClient): Promise<Address> {
  const { abi, bytecode } = installedJson(TIMELOCK_BUILD);
  const owners = [ROLES.owner.address];
  const args = [TIMELOCK_DELAY, owners, owners, zeroAddress];
  const hash = await deployContract(client, { abi, bytecode, args, account: ROLES.owner, chain: null });
  return getAddress((await client.waitForTransactionReceipt({ hash })).contractAddress ?? "");
}

/** Publishes the validators: on the chain for `deliver`, and in the registry for `verify`. */
export async function announceOnEvm(evm: LocalEvm): Promise<void> {
  const { name, client, core, domain, registry, validators } = evm;
  const { threshold, addresses } = validators;
  await registry.write(`chains/${name}/validators.yaml`, { threshold, validators: addresses });
  for (const { validator, location, signature } of await validators.announcements(
    domain,
    pad(core.mailbox),
  )) {
    const data = encodeFunctionData({
      abi: announceAbi,
      functionName: "announce",
      args: [validator, location, signature],
    });
    await transact(client, ROLES.relayer, { to: core.validatorAnnounce, data });
  }
}

async function startAnvil(
  processes: Processes,
  home: string,
  port: number,
  chainId: number,
): Promise<string> {
  await requireFreePort(port);
  // The keeper needs new blocks even when nobody sends anything.
  const args = `--quiet --host ${LOOPBACK} --port ${port} --chain-id ${chainId} --block-time 2 --mixed-mining`;
  const anvil = inCheckout("hyperlane/node_modules/@foundry-rs/anvil/bin.mjs");
  processes.serve("anvil", process.execPath, [anvil, ...args.split(" ")], { cwd: home, env: { HOME: home } });
  return `http://${LOOPBACK}:${port}`;
}
