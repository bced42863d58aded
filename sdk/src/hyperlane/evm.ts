// USDM on an EVM chain. The arguments and results of these calls are plain words, so they need no ABI library.

import { showAmount } from "../amount.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import type { GiftOptions } from "../recipient/loss.js";
import { localWord, parseRemoteAddress, showRemoteAddress } from "./address.js";
import { HyperlaneError } from "./error.js";
import { bare, keccak, toWord, unpadded, WORD_DIGITS } from "./hex.js";
import { entersTree } from "./hooks.js";
import { decodeMessage, type TransferMessage } from "./message.js";
import { checkReturnRecipient } from "./return.js";
import type { RemoteRoute } from "./routes.js";

type Hex = `0x${string}`;
type Argument = string | number | bigint;

/** A wallet or a node's client, as in EIP-1193. */
export type EvmProvider = { request(call: { method: string; params?: unknown }): Promise<unknown> };

export type EvmLog = { address: string; topics: readonly string[]; data: string };

/** For `eth_sendTransaction`. Its `value` is what the token charges for delivery, in the chain's own coin. */
export type EvmTransaction = { from: Hex; to: Hex; data: Hex; value: Hex };

type ReturnOptions = GiftOptions & {
  /** Allows an amount of zero, which needs no tokens and tests that transfers back to this chain arrive. */
  allowZero?: boolean;
};

export type ReturnRequest = {
  /** The account on the EVM chain. */
  from: string;
  /** The account on this chain. */
  recipient: string;
  /** In uusdm. */
  amount: bigint;
};

const addressOf = (word: string): Hex => `0x${unpadded(word)}`;
const numberOf = (word: string): bigint => BigInt(`0x${word}`);
const topicsOf = (event: string, ...indexed: Argument[]): Hex[] =>
  [keccak(event), ...indexed].map((each): Hex => `0x${toWord(each)}`);
const encodeCall = (signature: string, ...values: Argument[]): Hex =>
  `0x${keccak(signature).slice(0, 8)}${values.map(toWord).join("")}`;

/** Reads a log's only value, of type `bytes`, which follows its offset and length. */
function bytesOf({ data }: EvmLog): string {
  const start = 2 * WORD_DIGITS;
  const length = Number.parseInt(bare(data).slice(WORD_DIGITS, start), 16);
  return bare(data).slice(start, start + 2 * length);
}

/** A route's token. It only reads from the provider. */
export class EvmToken {
  private readonly provider: EvmProvider;
  private readonly network: Network;
  private readonly route: RemoteRoute;

  constructor(provider: EvmProvider, network: Network, route: RemoteRoute) {
    if (route.terms.address_bytes !== 20)
      throw new HyperlaneError("wrong_chain", `${route.name} is not an EVM chain.`);
    this.provider = provider;
    this.network = network;
    this.route = route;
  }

  async balance(account: string): Promise<bigint> {
    return numberOf(await this.read(this.route.token, "balanceOf(address)", parseRemoteAddress(account, 20)));
  }

  /** All the USDM on this chain, for `returnOutlook`. */
  async supply(): Promise<bigint> {
    return numberOf(await this.read(this.route.token, "totalSupply()"));
  }

  /** Whether the outbound transfer with this message ID has arrived. */
  async delivered(id: string): Promise<boolean> {
    return numberOf(await this.read(await this.mailbox(), "delivered(bytes32)", id)) === 1n;
  }

  /**
   * The transaction that burns tokens for a return. Show `returnOutlook` before it is signed.
   *
   * A burn that would miss the route's tree, or a return to a contract or a module account, throws
   * `HyperlaneError`, whose `code` names the cause. To check the recipient in a form, use
   * `checkReturnRecipient`.
   *
   * @example
   * ```ts
   * import { type EvmProvider, EvmToken, remoteRoute, returnOutlook } from "mars-sdk/hyperlane";
   *
   * declare const provider: EvmProvider; // such as a browser wallet
   * declare const from: string; // 0x…
   *
   * const amount = 10_000_000n; // 10 USDM
   * const route = await remoteRoute(mars, mars.network, "ethereum");
   * const token = new EvmToken(provider, mars.network, route);
   * const { paused, deficit, wait } = returnOutlook(route, amount, await token.supply());
   * if (paused || deficit > 0n || wait > 0) throw new Error("It may not be paid at once.");
   *
   * const burn = await token.prepareReturn(mars, { from, recipient: me.address, amount });
   * await provider.request({ method: "eth_sendTransaction", params: [burn] });
   * ```
   */
  async prepareReturn(
    querier: Querier,
    { from, recipient, amount }: ReturnRequest,
    { allowZero = false, gift }: ReturnOptions = {},
  ): Promise<EvmTransaction> {
    const { token, homeDomain, name } = this.route;
    const usdm = (amount: bigint) => showAmount({ asset: this.network.asset("USDM"), amount });
    if (amount < (allowZero ? 0n : 1n))
      throw new HyperlaneError("bad_amount", `${usdm(amount)} is not a positive amount.`);
    const word = await checkReturnRecipient(querier, this.network, recipient, { gift });
    await this.checkPairing();
    await this.checkTree(amount);
    const balance = await this.balance(from);
    if (amount > balance)
      throw new HyperlaneError(
        "balance",
        `${from} has ${usdm(balance)} on ${name}, less than ${usdm(amount)}.`,
      );
    const payment = numberOf(await this.read(token, "quoteGasPayment(uint32)", homeDomain));
    return {
      from: addressOf(parseRemoteAddress(from, 20)),
      to: addressOf(token),
      data: encodeCall("transferRemote(uint32,bytes32,uint256)", homeDomain, word, amount),
      value: `0x${payment.toString(16)}`,
    };
  }

  /** The returns among a receipt's logs. Only those of the token's mailbox count, because anyone can imitate them. */
  async returnsIn(logs: readonly EvmLog[]): Promise<TransferMessage[]> {
    const { token, homeDomain } = this.route;
    const mailbox = await this.mailbox();
    const wanted = topicsOf(
      "Dispatch(address,uint32,bytes32,bytes)",
      token,
      homeDomain,
      this.contract,
    ).join();
    return logs
      .filter(({ address, topics }) => addressOf(address) === mailbox && topics.join() === wanted)
      .map((log) => decodeMessage(bytesOf(log)));
  }

  /** The hashes of the transactions that burned an account's tokens, from a block on. Nodes limit that range. */
  async burns(account: string, fromBlock: number): Promise<string[]> {
    const filter = {
      address: addressOf(this.route.token),
      topics: topicsOf("Transfer(address,address,uint256)", parseRemoteAddress(account, 20), 0),
      fromBlock: `0x${fromBlock.toString(16)}`,
      toBlock: "latest",
    };
    const logs = await this.provider.request({ method: "eth_getLogs", params: [filter] });
    return (logs as { transactionHash: string }[]).map(({ transactionHash }) => transactionHash);
  }

  private get contract(): string {
    return localWord(this.network.address("hyperlane"));
  }

  /** Checks that the contract would accept the token's messages. The token's owner can redirect them. */
  private async checkPairing(): Promise<void> {
    const { token, domain, homeDomain, name } = this.route;
    const found = numberOf(await this.read(token, "localDomain()"));
    if (found !== BigInt(domain))
      throw new HyperlaneError(
        "wrong_chain",
        `The node's chain has domain ${found}, but ${name} has ${domain}.`,
      );
    const router = await this.read(token, "routers(uint32)", homeDomain);
    if (router !== this.contract) {
      throw new HyperlaneError(
        "not_enrolled",
        `The token on ${name} sends returns to 0x${router} instead of this network's contract, 0x${this.contract}.`,
      );
    }
  }

  /** Checks that the route's validators would sign a burn. The owners of token and mailbox can change that. */
  private async checkTree(amount: bigint): Promise<void> {
    const { token, homeDomain, name, terms } = this.route;
    const burn = { token, mailbox: toWord(await this.mailbox()), destination: homeDomain, amount };
    if (await entersTree(this.readWords.bind(this), burn, toWord(terms.tree))) return;
    throw new HyperlaneError(
      "wrong_tree",
      `A burn on ${name} would not enter the route's tree, ${addressOf(terms.tree)}, so it could not be paid.`,
    );
  }

  private async mailbox(): Promise<Hex> {
    return addressOf(await this.read(this.route.token, "mailbox()"));
  }

  private async read(contract: string, signature: string, ...values: Argument[]): Promise<string> {
    return (await this.readWords(contract, signature, ...values))[0];
  }

  private async readWords(
    contract: string,
    signature: string,
    ...values: Argument[]
  ): Promise<[string, ...string[]]> {
    const call = { to: addressOf(contract), data: encodeCall(signature, ...values) };
    const result = await this.provider.request({ method: "eth_call", params: [call, "latest"] });
    const words =
      typeof result === "string" && /^0x([\da-f]{64})+$/i.test(result) && bare(result).match(/.{64}/g);
    if (words) return [words[0], ...words.slice(1)];
    throw new HyperlaneError(
      "bad_response",
      `${showRemoteAddress(contract)} does not answer ${signature}. Check that the node runs ${this.route.name}.`,
    );
  }
}
