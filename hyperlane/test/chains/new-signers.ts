// The steps of "Replace the signers of Mars" in hyperlane/OPERATING.md, with OpenZeppelin's timelock.

import type { TransferMessage } from "mars-sdk/hyperlane";
import { type Address, getContract, type LocalAccount, zeroHash } from "viem";
import { type LocalEvm, ROLES } from "../../src/dev/local-evm.ts";
import type { LocalRoute } from "../../src/dev/routes.ts";
import { transact } from "../../src/evm.ts";
import { views } from "../../src/verify/abi.ts";
import { encode } from "./anvil.ts";
import { DAY } from "./world.ts";

export const DELAY = 7 * DAY;

const read = ({ client }: LocalEvm, address: Address) => getContract({ client, address, abi: views }).read;

const send = ({ client }: LocalEvm, key: LocalAccount, to: Address, signature: string, ...args: unknown[]) =>
  transact(client, key, { to, data: encode(signature, ...args) });

export async function setPaused(
  { evm, remote }: LocalRoute,
  sample: TransferMessage,
  paused: boolean,
): Promise<void> {
  const { modules, multisig } = await remote.securityFor(sample);
  for (const module of modules.filter((each) => each !== multisig)) {
    if ((await read(evm, module).owner()) !== ROLES.guardian.address) continue;
    await send(evm, ROLES.guardian, module, paused ? "pause()" : "unpause()");
  }
}

/** Schedules an aggregation of new signers with the existing limit and pause. Returns a function that executes it. */
export async function scheduleSigners(
  { evm, remote, token }: LocalRoute,
  sample: TransferMessage,
  signers: Address[],
) {
  const deploy = async (factory: Address, members: Address[]) => {
    await send(evm, ROLES.relayer, factory, "deploy(address[],uint8)", members, 3);
    return read(evm, factory).getAddress([members, 3]);
  };
  const { modules, multisig } = await remote.securityFor(sample);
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
    evm.timelock,
    "schedule(address,uint256,bytes,bytes32,bytes32,uint256)",
    ...operation,
    DELAY,
  );
  return () =>
    send(evm, ROLES.owner, evm.timelock, "execute(address,uint256,bytes,bytes32,bytes32)", ...operation);
}
