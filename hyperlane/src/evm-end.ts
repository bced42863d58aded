import type { Network } from "mars-sdk";
import { EvmToken, type RemoteRoute, type TransferMessage } from "mars-sdk/hyperlane";
import {
  type Address,
  encodeFunctionData,
  getContract,
  type Hex,
  isAddressEqual,
  isHash,
  type LocalAccount,
  type PublicClient,
  parseEventLogs,
} from "viem";
import { announceAbi, ModuleType, mailboxAbi, moduleAbi, tokenAbi, treeAbi } from "./abi.ts";
import { aggregated } from "./checkpoint.ts";
import { type End, missingAnnounce } from "./deliver.ts";
import { Failure } from "./errors.ts";
import { transact } from "./evm.ts";
import { addressOf, prefixed } from "./hex.ts";

export type EvmAccess = {
  client: PublicClient;
  account: LocalAccount;
  /** Hyperlane's `validatorAnnounce` on that chain, which no other contract names. Only returns need it. */
  announce?: Address | undefined;
};

/** A route's end on an EVM chain, whose token was deployed from deploy/hyperlane/token.yaml. */
export class EvmEnd implements End {
  readonly name: string;
  readonly token: EvmToken;
  private readonly route: RemoteRoute;
  private readonly access: EvmAccess;

  constructor(network: Network, route: RemoteRoute, access: EvmAccess) {
    this.name = route.name;
    this.token = new EvmToken(access.client, network, route);
    this.route = route;
    this.access = access;
  }

  async dispatchesIn(hash: string) {
    if (!isHash(hash)) return undefined;
    const receipt = await this.access.client.request({ method: "eth_getTransactionReceipt", params: [hash] });
    if (receipt === null) return undefined;
    const { domain, tree } = this.route.terms;
    const logs = receipt.logs.filter(({ address }) => isAddressEqual(address, addressOf(tree)));
    const leaves = parseEventLogs({ abi: treeAbi, logs }).map(({ args }) => args);
    return (await this.token.returnsIn(receipt.logs)).map((message) => {
      const leaf = leaves.find(({ id }) => id === prefixed(message.id));
      if (leaf) return { message, leaf: { ...leaf, domain, tree: prefixed(tree) } };
      throw new Failure("not_found", `Message ${message.id} is not in the route's tree, ${addressOf(tree)}.`);
    });
  }

  async locationsOf(validators: readonly Address[]) {
    const { client, announce: address } = this.access;
    if (address === undefined) throw missingAnnounce(this.name);
    return getContract({ client, address, abi: announceAbi }).read.getAnnouncedStorageLocations([validators]);
  }

  hasDelivered({ id }: TransferMessage) {
    return this.token.delivered(id);
  }

  async quorumFor(message: TransferMessage) {
    const { multisig } = await this.securityFor(message);
    const [validators, threshold] = await this.module(multisig).validatorsAndThreshold([
      prefixed(message.bytes),
    ]);
    return { validators, threshold };
  }

  async process(message: TransferMessage, proof: Hex) {
    const { mailbox, modules } = await this.securityFor(message);
    const args = [aggregated(proof, modules.length), prefixed(message.bytes)] as const;
    const data = encodeFunctionData({ abi: mailboxAbi, functionName: "process", args });
    const { transactionHash } = await transact(this.access.client, this.access.account, {
      to: mailbox,
      data,
    });
    return { hash: transactionHash, unpaid: 0n };
  }

  /** The contracts that verify a message. The token's owner can replace the modules at any time. */
  async securityFor(message: TransferMessage) {
    const [{ client }, token] = [this.access, addressOf(this.route.terms.router)];
    const mailbox = await getContract({ client, address: token, abi: tokenAbi }).read.mailbox();
    const top = await getContract({ client, address: mailbox, abi: mailboxAbi }).read.recipientIsm([token]);
    if ((await this.module(top).moduleType()) === ModuleType.aggregation) {
      const [modules] = await this.module(top).modulesAndThreshold([prefixed(message.bytes)]);
      const types = await Promise.all(modules.map((address) => this.module(address).moduleType()));
      const multisig = modules[types.indexOf(ModuleType.multisig)];
      if (multisig && types.filter((type) => type !== ModuleType.none).length === 1)
        return { mailbox, modules, multisig };
    }
    throw new Failure(
      "unsupported",
      `The token's security module, ${top}, is not an aggregation with one multisig.`,
    );
  }

  private module(address: Address) {
    return getContract({ client: this.access.client, address, abi: moduleAbi }).read;
  }
}
