import assert from "node:assert/strict";
import { afterEach, beforeEach } from "node:test";
import {
  type Address,
  concat,
  encodeAbiParameters,
  encodeFunctionData,
  getAddress,
  type Hex,
  pad,
  parseAbi,
  parseAbiParameters,
  parseEther,
  testActions,
  toHex,
} from "viem";
import type { LocalEvm } from "../../src/dev/local-evm.ts";
import type { LocalMars } from "../../src/dev/local-mars.ts";
import { testSigner } from "../../src/dev/test-keys.ts";

export const DEPLOYER = testSigner("another deployer").address;

export function encode(signature: string, ...args: unknown[]): Hex {
  const signatures: string[] = [`function ${signature}`];
  return encodeFunctionData({ abi: parseAbi(signatures), args });
}

/** Acts for any account of a local chain. */
export class Anvil {
  readonly evm: LocalEvm;
  private readonly controls;

  constructor(evm: LocalEvm) {
    this.evm = evm;
    this.controls = testActions({ mode: "anvil" })(evm.client);
  }

  /** Undoes each test of the current suite. The agents must not sign during one. */
  revertEachTest(): void {
    let id: Hex;
    beforeEach(async () => {
      id = await this.controls.snapshot();
    });
    afterEach(() => this.controls.revert({ id }));
  }

  async transact(from: Address, call: { to?: Address; data: Hex; value?: bigint; gas?: bigint }) {
    await this.controls.setBalance({ address: from, value: parseEther("1000") });
    const hash = await this.controls.sendUnsignedTransaction({ from, gas: 8_000_000n, ...call });
    await this.controls.mine({ blocks: 1 });
    const receipt = await this.evm.client.getTransactionReceipt({ hash });
    assert.equal(receipt.status, "success");
    return receipt;
  }

  send(from: Address, to: Address, signature: string, ...args: unknown[]) {
    return this.transact(from, { to, data: encode(signature, ...args) });
  }

  async create(code: Hex, types = "", ...args: unknown[]): Promise<Address> {
    const data = types ? concat([code, encodeAbiParameters(parseAbiParameters(types), args)]) : code;
    return getAddress((await this.transact(DEPLOYER, { data })).contractAddress ?? "");
  }

  /** Mints without a transfer from Mars, as a token's owner can by replacing its security module for a moment. */
  mint({ domain, contract }: LocalMars, token: Address, to: Address, amount: bigint) {
    const body = concat([pad(to), pad(toHex(amount))]);
    return this.send(this.evm.core.mailbox, token, "handle(uint32,bytes32,bytes)", domain, contract, body);
  }
}
