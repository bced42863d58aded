// LiteSVM with Hyperlane's core programs.

import { join } from "node:path";
import { type Address, type Instruction, type KeyPairSigner, lamports } from "@solana/kit";
import { concat, hexToBytes, keccak256, toHex } from "viem";
import { hexOf, ofAnnounce, SYSTEM_PROGRAM } from "../solana/addresses.ts";
import { bytes, read, sign, sized, write } from "../solana/instructions.ts";
import { connectSolana, type SolanaRpc } from "../solana/rpc.ts";
import { transact } from "../solana/transact.ts";
import { LOOPBACK, requireFreePort } from "./loopback.ts";
import type { Processes } from "./processes.ts";
import { Registry } from "./registry.ts";
import { solanaTestSigner, testKey } from "./test-keys.ts";
import { type Announcement, TestValidators } from "./validators.ts";

/** The domain differs from the real chain's, where a signature could be replayed. */
export const SOLANA = { name: "solana", domain: 31339, port: 8899 } as const;

const FUNDS = lamports(1_000n * 10n ** 9n);
const ANNOUNCE = 1;

export type LocalSolana = {
  name: string;
  domain: number;
  rpc: string;
  client: SolanaRpc;
  registry: Registry;
  core: Record<"mailbox" | "validatorAnnounce", Address>;
  roles: Record<"deployer" | "owner" | "relayer" | "holder", KeyPairSigner>;
  validators: TestValidators;
};

export async function startSolana(processes: Processes, home: string, offset: number): Promise<LocalSolana> {
  const [{ name, domain }, port] = [SOLANA, SOLANA.port + offset];
  await requireFreePort(port);
  processes.serve("LiteSVM", process.execPath, [join(import.meta.dirname, "litesvm.ts"), `${port}`], {
    env: {},
  });
  const rpc = `http://${LOOPBACK}:${port}`;
  const client = connectSolana(rpc);
  await processes.retry(name, () => client.getHealth().send());
  const roles = {
    deployer: await solanaTestSigner("deployer"),
    owner: await solanaTestSigner("owner"),
    relayer: await solanaTestSigner("relayer"),
    holder: await solanaTestSigner("holder"),
  };
  for (const { address } of Object.values(roles)) await client.requestAirdrop(address, FUNDS).send();

  const registry = new Registry(
    processes,
    join(home, "registries", name),
    testKey("deployer"),
    "HYP_KEY_SEALEVEL",
  );
  await registry.write(`chains/${name}/metadata.yaml`, {
    name,
    protocol: "sealevel",
    chainId: domain,
    domainId: domain,
    isTestnet: true,
    rpcUrls: [{ http: rpc }],
    nativeToken: { name: "SOL", symbol: "SOL", decimals: 9, denom: "SOL" },
    blocks: { confirmations: 1, estimateBlockTime: 0.4, reorgPeriod: 0 },
  });
  await registry.write("core.yaml", {
    owner: roles.deployer.address,
    // Our token has its own module.
    defaultIsm: { type: "testIsm" },
    defaultHook: { type: "merkleTreeHook" },
    requiredHook: { type: "merkleTreeHook" },
  });
  await registry.hyperlane("core", "deploy", "--chain", name, "--config", "core.yaml");
  const core = await registry.read<LocalSolana["core"]>(`chains/${name}/addresses.yaml`);
  const validators = new TestValidators(name, home);
  for (const each of await validators.announcements(domain, hexOf(core.mailbox)))
    await transact(
      client,
      roles.relayer,
      await announceInstruction(core.validatorAnnounce, roles.relayer, each),
    );
  return { name, domain, rpc, client, registry, core, roles, validators };
}

async function announceInstruction(
  program: Address,
  payer: KeyPairSigner,
  { validator, location, signature }: Announcement,
): Promise<Instruction> {
  return {
    programAddress: program,
    data: bytes([ANNOUNCE], hexToBytes(validator), sized(toHex(location)), sized(signature)),
    accounts: [
      sign(payer),
      read(SYSTEM_PROGRAM),
      read(await ofAnnounce.state(program)),
      write(await ofAnnounce.locations(program, validator)),
      write(await ofAnnounce.replayGuard(program, keccak256(concat([validator, toHex(location)])))),
    ],
  };
}
