import assert from "node:assert/strict";
import { join } from "node:path";
import { quoteSend, remoteRoute } from "mars-sdk/hyperlane";
import type { Sender } from "mars-sdk/signing";
import { erc20Abi, testActions } from "viem";
import { mnemonicToAccount } from "viem/accounts";
import { deliver, type End, findTransfers, type Transfer } from "../../src/deliver.ts";
import { Agents } from "../../src/dev/agents.ts";
import type { ChainName, LocalEvm } from "../../src/dev/local-evm.ts";
import { type LocalMars, testSender } from "../../src/dev/local-mars.ts";
import type { LocalSolana } from "../../src/dev/local-solana.ts";
import { type LocalRoute, openRoutes } from "../../src/dev/routes.ts";
import { ANVIL_MNEMONIC } from "../../src/dev/test-keys.ts";
import { callOf, transact } from "../../src/evm.ts";
import { prefixed } from "../../src/hex.ts";

export const PORT_OFFSET = Number(process.env.PORT_OFFSET ?? 4_300);
export const USDM = 1_000_000n;
export const DAY = 86_400;
export const HOLDER = mnemonicToAccount(ANVIL_MNEMONIC);

/** A Mars chain with open routes, and a user on each side. Nothing is signed or delivered unless a test asks. */
export class World {
  readonly mars: LocalMars;
  readonly routes: LocalRoute[];
  readonly user: Sender;
  agents: Agents;

  private constructor(mars: LocalMars, routes: LocalRoute[], user: Sender) {
    this.mars = mars;
    this.routes = routes;
    this.user = user;
    this.agents = new Agents(mars, routes);
  }

  static async open(mars: LocalMars, evms: LocalEvm[], solana?: LocalSolana): Promise<World> {
    return new World(mars, await openRoutes(mars, evms, solana), await testSender(mars.client, "minter"));
  }

  route(name: ChainName): LocalRoute {
    return this.routes.find(({ evm }) => evm.name === name) ?? assert.fail(`no route to ${name}`);
  }

  path(name: string): string {
    return join(this.mars.env.MARSD_HOME, name);
  }

  marsd(line: string): Promise<string> {
    return this.mars.marsd(...line.split(" "));
  }

  state(chain: string) {
    return remoteRoute(this.mars.client, this.mars.client.network, chain);
  }

  async balance(address = this.user.address): Promise<bigint> {
    return (await this.mars.client.balance(address, "USDM")).amount;
  }

  supply({ evm, token }: LocalRoute): Promise<bigint> {
    return evm.client.readContract({ address: token, abi: erc20Abi, functionName: "totalSupply" });
  }

  async send(route: LocalRoute, amount: bigint) {
    const { client } = this.mars;
    const request = {
      chain: route.evm.name,
      recipient: HOLDER.address,
      amount: { asset: client.network.asset("USDM"), amount },
    };
    const { hash } = await this.user.send(await quoteSend(client, client.network, request));
    return transferIn(route, prefixed(hash));
  }

  async burn(route: LocalRoute, amount: bigint) {
    const request = { from: HOLDER.address, recipient: this.user.address, amount };
    const call = callOf(
      await route.remote.token.prepareReturn(this.mars.client, request, { allowZero: true }),
    );
    return transferIn(route, (await transact(route.evm.client, HOLDER, call)).transactionHash);
  }

  /** Lets the validators sign, and delivers from their files. */
  async deliver(transfer: Transfer) {
    await this.agents.sign();
    return (await deliver(transfer, { allowFiles: true })) ?? assert.fail("it was already delivered");
  }

  /** Makes the current validators sign every chain's history, as a new agent does. */
  restartAgents(): void {
    this.agents = new Agents(this.mars, this.routes);
  }

  async skip(seconds: number): Promise<void> {
    await this.mars.client.rpc.call("dev_increaseTime", { seconds });
    await this.mars.client.rpc.call("dev_mine", { blocks: 1 });
    for (const { evm } of this.routes) {
      const anvil = testActions({ mode: "anvil" })(evm.client);
      await anvil.increaseTime({ seconds });
      await anvil.mine({ blocks: 1 });
    }
  }
}

export async function transferIn<Hash extends string>(
  { home, remote }: { home: End; remote: End },
  hash: Hash,
) {
  const [transfer, ...others] = await findTransfers(hash, home, remote);
  assert(transfer && others.length === 0);
  return { ...transfer, hash };
}
