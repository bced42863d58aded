// What ckERC20, the Internet Computer's bridge, requires of an Ethereum token. None of its own code runs here.

import assert from "node:assert/strict";
import { it } from "node:test";
import { testSigner } from "../../src/dev/test-keys.ts";
import { Anvil, encode } from "./anvil.ts";
import { USDM, type World } from "./world.ts";

const WITHDRAWAL_GAS = 65_000n;

export function icp(world: World): void {
  const { evm, token, remote } = world.route("ethereum");
  const account = (role: string) => testSigner(`ckERC20 ${role}`).address;
  const [user, helper, minter] = [account("user"), account("helper"), account("minter")];
  const anvil = new Anvil(evm);
  anvil.revertEachTest();

  it("a deposit by approve and transferFrom arrives in full", async () => {
    const amount = 12_345_679n;
    await anvil.mint(world.mars, token, user, amount);
    await anvil.send(user, token, "approve(address,uint256)", helper, amount);
    const deposit = {
      to: token,
      data: encode("transferFrom(address,address,uint256)", user, minter, amount),
    };
    assert.equal(Number((await evm.client.call({ account: helper, ...deposit })).data), 1);
    await anvil.transact(helper, deposit);
    assert.deepEqual([await remote.token.balance(user), await remote.token.balance(minter)], [0n, amount]);
  });

  it("a withdrawal to a new holder fits the fixed gas limit", async (test) => {
    await anvil.mint(world.mars, token, minter, 500_000n * USDM);
    const amount = 499_999_999_999n;
    const data = encode("transfer(address,uint256)", user, amount);
    const { gasUsed } = await anvil.transact(minter, { to: token, data, gas: WITHDRAWAL_GAS });
    test.diagnostic(`${gasUsed} of ${WITHDRAWAL_GAS} gas`);
    assert(gasUsed < WITHDRAWAL_GAS);
    assert.equal(await remote.token.balance(user), amount);
  });
}
