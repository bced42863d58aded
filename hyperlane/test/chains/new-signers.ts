// The steps of "Replace the signers of Mars" in docs/operate/hyperlane.md, with OpenZeppelin's timelock.

import assert from "node:assert/strict";
import TIMELOCK from "@openzeppelin/contracts/build/contracts/TimelockController.json" with { type: "json" };
import type { TransferMessage } from "mars-sdk/hyperlane";
import {
  type Address,
  encodeFunctionData,
  getContract,
  type Hex,
  type LocalAccount,
  parseAbi,
  zeroAddress,
  zeroHash,
} from "viem";
import { deployContract } from "viem/actions";
import { type LocalEvm, ROLES } from "../../src/dev/local-evm.ts";
import type { LocalRoute } from "../../src/dev/routes.ts";
import { transact } from "../../src/evm.ts";
import { DAY } from "./world.ts";

export const DELAY = 7 * DAY;

const views = parseAbi([
  "function owner() view returns (address)",
  "function getAddress(address[] members, uint8 threshold) view returns (address)",
]);
const read = ({ client }: LocalEvm, address: Address) => getContract({ client, address, abi: views }).read;

function encode(signature: string, ...args: unknown[]): Hex {
  const signatures: string[] = [`function ${signature}`];
  return encodeFunctionData({ abi: parseAbi(signatures), args });
}

const send = ({ client }: LocalEvm, key: LocalAccount, to: Address, signature: string, ...args: unknown[]) =>
  transact(client, key, { to, data: encode(signature, ...args) });

export async function setPaused(
  { evm, abroad }: LocalRoute,
  sample: TransferMessage,
  paused: boolean,
): Promise<void> {
  const { modules, multisig } = await abroad.securityFor(sample);
  for (const module of modules.filter((each) => each !== multisig)) {
    if ((await read(evm, module).owner()) !== ROLES.guardian.address) continue;
    await send(evm, ROLES.guardian, module, paused ? "pause()" : "unpause()");
  }
}

/** On the local chains, a plain account owns the token at first. */
export async function handToTimelock({ evm, token }: LocalRoute): Promise<Address> {
  const { owner } = ROLES;
  const args = [DELAY, [owner.address], [owner.address], zeroAddress];
  const hash = await deployContract(evm.client, {
    abi: TIMELOCK.abi,
    bytecode: TIMELOCK.bytecode as Hex,
    args,
    account: owner,
    chain: null,
  });
  const { contractAddress } = await evm.client.waitForTransactionReceipt({ hash });
  assert(contractAddress);
  await send(evm, owner, token, "transferOwnership(address)", contractAddress);
  return contractAddress;
}

/** Schedules an aggregation of new signers with the existing limit and pause. Returns a function that executes it. */
export async function scheduleSigners(
  { evm, abroad, token }: LocalRoute,
  sample: TransferMessage,
  timelock: Address,
  signers: Address[],
) {
  const deploy = async (factory: Address, members: Address[]) => {
    await send(evm, ROLES.relayer, factory, "deploy(address[],uint8)", members, 3);
    return read(evm, factory).getAddress([members, 3]);
  };
  const { modules, multisig } = await abroad.securityFor(sample);
  const successor = await deploy(evm.core.staticMessageIdMultisigIsmFactory, signers);
  const aggregation = await deploy(
    evm.core.staticAggregationIsmFactory,
    modules.with(modules.indexOf(multisig), successor),
  );
  const operation = [
    token,
    0,
    encode("setInterchainSecurityModule(address)", aggregation),
    zeroHash,
    zeroHash,
  ];
  await send(
    evm,
    ROLES.owner,
    timelock,
    "schedule(address,uint256,bytes,bytes32,bytes32,uint256)",
    ...operation,
    DELAY,
  );
  return () =>
    send(evm, ROLES.owner, timelock, "execute(address,uint256,bytes,bytes32,bytes32)", ...operation);
}
