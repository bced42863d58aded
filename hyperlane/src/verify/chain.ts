import { setTimeout as sleep } from "node:timers/promises";
import type { EvmProvider } from "mars-sdk/hyperlane";
import {
  type Abi,
  type Address,
  type ContractFunctionName,
  type ContractFunctionReturnType,
  decodeFunctionResult,
  encodeFunctionData,
  getAddress,
  type Hex,
  keccak256,
  pad,
  slice,
  toHex,
} from "viem";
import { Failure, reasonOf } from "../errors.ts";
import { views } from "./abi.ts";

type View = ContractFunctionName<typeof views, "view">;
type Answer<Name extends View> = ContractFunctionReturnType<typeof views, "view", Name>;

/** Seconds to wait after each refusal of a node that limits its rate. */
const BACKOFF = [1, 2, 4, 8, 16];

/** In seconds. */
const MAX_AGE = 3_600;

export const unreadable = (problem: string) => new Failure("unreadable", `${problem} Try another node.`);

export function isThrottled(error: unknown): boolean {
  const { status, code } = Object(error);
  return status === 429 || code === 429 || /rate.limit|too many requests/i.test(reasonOf(error));
}

/** Older versions of Nethermind say so only in the error's data. */
const isRevert = (error: unknown): boolean => /revert/i.test(`${reasonOf(error)} ${Object(error).data}`);

/** An EVM chain as of one block. Nodes soon forget that block's state, so read it before the history. */
export class Chain implements EvmProvider {
  readonly head: bigint;
  private readonly node: EvmProvider;

  private constructor(node: EvmProvider, head: bigint) {
    this.node = node;
    this.head = head;
  }

  /** A node that lags would hide whatever has happened since. */
  static async atHead(node: EvmProvider): Promise<Chain> {
    const block = Object(await node.request({ method: "eth_getBlockByNumber", params: ["latest", false] }));
    const age = Math.round(Date.now() / 1000 - Number(block.timestamp));
    if (age <= MAX_AGE) return new Chain(node, BigInt(block.number));
    throw unreadable(`The node's newest block is ${age} s old, more than ${MAX_AGE} s.`);
  }

  /** A call that reverts has the empty answer, like one to an address without code. */
  async request(call: { method: string; params?: unknown }): Promise<unknown> {
    for (let attempt = 0; ; attempt++) {
      try {
        return await this.node.request(call);
      } catch (error) {
        if (call.method === "eth_call" && isRevert(error)) return "0x";
        const seconds = BACKOFF[attempt];
        if (seconds === undefined || !isThrottled(error)) throw error;
        await sleep(seconds * 1000);
      }
    }
  }

  ask<T = Hex>(method: string, ...params: unknown[]): Promise<T> {
    return this.request({ method, params }) as Promise<T>;
  }

  /** Undefined if the contract has no such function. */
  async tryRead<Name extends View>(
    to: Address,
    name: Name,
    ...args: unknown[]
  ): Promise<Answer<Name> | undefined> {
    const call: { abi: Abi; functionName: string } = { abi: views, functionName: name };
    const data = await this.ask(
      "eth_call",
      { to, data: encodeFunctionData({ ...call, args }) },
      toHex(this.head),
    );
    try {
      return decodeFunctionResult({ ...call, data }) as Answer<Name>;
    } catch {
      return undefined;
    }
  }

  async read<Name extends View>(to: Address, name: Name, ...args: unknown[]): Promise<Answer<Name>> {
    const answer = await this.tryRead(to, name, ...args);
    if (answer === undefined) throw new Failure("mismatch", `${to} does not answer ${name}().`);
    return answer;
  }

  /** An address that a proxy stores under EIP-1967. */
  async proxySlot(proxy: Address, name: "admin" | "implementation"): Promise<Address> {
    const slot = toHex(BigInt(keccak256(toHex(`eip1967.proxy.${name}`))) - 1n);
    return getAddress(slice(pad(await this.ask("eth_getStorageAt", proxy, slot, "latest")), 12));
  }

  /** An address, with what controls it. A key still controls an account that has delegated under EIP-7702. */
  async describe(address: Address): Promise<string> {
    const code = await this.ask("eth_getCode", address, "latest");
    return `${address} (${code === "0x" || code.startsWith("0xef0100") ? "a single key" : "a contract"})`;
  }
}
