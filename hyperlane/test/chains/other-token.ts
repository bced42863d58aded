// The transactions of Hyperlane's CLI, which takes far longer and lets no test deviate from them.

import { type Address, concat, getAddress, type Hex, pad, slice, zeroAddress } from "viem";
import { ROLES } from "../../src/dev/local-evm.ts";
import type { LocalMars } from "../../src/dev/local-mars.ts";
import { PARTS, type Part } from "../../src/verify/registry.ts";
import { creationCode } from "../../tools/bundle.ts";
import { type Anvil, DEPLOYER, encode } from "./anvil.ts";
import { DAY, USDM } from "./world.ts";

export type Deviation = {
  mailbox?: Address;
  scale?: number;
  period?: number;
  delay?: number;
  timelockAdmin?: Address;
  signers?: Address[];
  agreeing?: number;
  /** This part's constructor also writes to its storage. */
  tampered?: Part;
  /** The proxy begins with `STORES_A_WORD`, which installs the real implementation without a log. */
  detour?: boolean;
};

/** Creates a contract that stores the second word of its input in the slot that the first names. */
export const STORES_A_WORD = "0x67602035600035550060005260086018f3";
const IMPLEMENTATION_SLOT = "0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc";

/** Replaces a constructor's refusal of payments with a write to storage. The deployed code stays the same. */
const tamper = (code: Hex) =>
  code.replace(/348015(60..|61....)575f5ffd5b50/, (guard) => "600160ff55".padEnd(guard.length, "5b")) as Hex;

/** A token without a hook, as release 0.19.0 deployed it, and with Hyperlane's build of the timelock. */
export async function deployOtherToken(anvil: Anvil, mars: LocalMars, deviation: Deviation = {}) {
  const { core, client } = anvil.evm;
  const { mailbox = core.mailbox, scale = 1, period = DAY, delay = 7 * DAY, agreeing = 3 } = deviation;
  const { timelockAdmin = zeroAddress, signers = mars.validators.addresses } = deviation;
  const create = (part: Part, types?: string, ...args: unknown[]) => {
    const code = creationCode(PARTS[part]);
    return anvil.create(part === deviation.tampered ? tamper(code) : code, types, ...args);
  };
  const fromFactory = async (to: Address, members: Address[], threshold: number) => {
    const call = { to, data: encode("deploy(address[],uint8)", members, threshold) };
    await anvil.transact(DEPLOYER, call);
    return getAddress(slice((await client.call(call)).data ?? "0x", 12));
  };

  const owners = [ROLES.owner.address];
  const timelock = await create(
    "timelock",
    "uint256,address[],address[],address",
    delay,
    owners,
    owners,
    timelockAdmin,
  );
  const admin = await create("proxy admin");
  const implementation = await create(
    "implementation",
    "uint8,uint256,uint256,address",
    6,
    scale,
    1,
    mailbox,
  );
  const settings = [0, "USD Mars", "USDM", zeroAddress, zeroAddress, DEPLOYER];
  const initialize = encode("initialize(uint256,string,string,address,address,address)", ...settings);
  const [first, call] = deviation.detour
    ? [await anvil.create(STORES_A_WORD), concat([IMPLEMENTATION_SLOT, pad(implementation)])]
    : [implementation, initialize];
  const token = await create("token", "address,address,bytes", first, admin, call);
  if (deviation.detour) await anvil.transact(DEPLOYER, { to: token, data: initialize });

  const limit = await create(
    "mint limit",
    "address,uint256,uint256,address",
    mailbox,
    55_000n * USDM,
    period,
    token,
  );
  const pause = await create("pausable module", "address", ROLES.guardian.address);
  const multisig = await fromFactory(core.staticMessageIdMultisigIsmFactory, signers, 3);
  const aggregation = await fromFactory(core.staticAggregationIsmFactory, [multisig, limit, pause], agreeing);
  await anvil.send(DEPLOYER, token, "setInterchainSecurityModule(address)", aggregation);
  await anvil.send(DEPLOYER, token, "enrollRemoteRouter(uint32,bytes32)", mars.domain, mars.contract);
  for (const each of [token, admin, limit])
    await anvil.send(DEPLOYER, each, "transferOwnership(address)", timelock);
  return { token, implementation, admin, limit, pause, timelock };
}
