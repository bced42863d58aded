// What a validator and a relayer ask of a Mars node, from their start to a delivery. No real agent runs.

import assert from "node:assert/strict";
import { ServiceClientImpl as Consensus } from "cosmjs-types/cosmos/base/tendermint/v1beta1/query";
import { QueryClientImpl as Wasm } from "cosmjs-types/cosmwasm/wasm/v1/query";
import type { TransferMessage } from "mars-sdk/hyperlane";
import type { Hex } from "viem";
import type { Dispatch } from "../../src/deliver.ts";
import type { LocalMars } from "../../src/dev/local-mars.ts";
import { rootOf, TestValidators } from "../../src/dev/validators.ts";
import { bare, prefixed } from "../../src/hex.ts";
import type { Agent } from "./agent.ts";
import { submit } from "./forgery.ts";

/** The account that pays for the agents' transactions, in USDM. */
const PAYER = "minter";

const hexOf = (address: Hex) => bare(address).toLowerCase();

/** Returns the gas of its announcement. */
export async function startValidator(agent: Agent, { domain, contract }: LocalMars) {
  const { blocks } = agent.settings;
  assert(!blocks || blocks.estimateBlockTime, "the agents refuse `blocks` without `estimateBlockTime`");
  const { blockHeight } = await new Consensus(agent.grpc()).GetLatestValidatorSet({});
  assert(blockHeight > 1n);

  const [first] = await new TestValidators("newcomers", "/").announcements(domain, contract);
  const { validator: address, location, signature } = first ?? assert.fail();
  const validator = hexOf(address);
  const announced = async (height?: number) =>
    (await agent.query({ get_announce_storage_locations: { validators: [validator] } }, height))
      .storage_locations;
  assert.deepEqual(await announced(), [[validator, []]]);
  const announce = { validator, storage_location: location, signature: bare(signature) };
  const { height, ...gas } = await agent.execute(PAYER, { announce });
  assert.deepEqual(await announced(height), [[validator, [location]]]);
  return gas;
}

/** Rebuilds the tree from the events of all transfers, and compares it with the contract's at each of their blocks. */
export async function followTree(agent: Agent, transfers: (Dispatch & { hash: string })[]) {
  const leaves: Hex[] = [];
  for (const [index, { message, hash }] of transfers.entries()) {
    const found = await agent.rpc("tx", { hash: Buffer.from(hash.slice(2), "hex").toString("base64") });
    const height = Number(found.height);
    assert.equal((await agent.event("mailbox_dispatch", height)).message, message.bytes);
    const leaf = await agent.event("hpl_hook_merkle::post_dispatch", height);
    assert.deepEqual([leaf.index, leaf.message_id], [`${index}`, message.id]);
    leaves.push(prefixed(message.id));

    const tree = (name: string, at: number) => agent.query({ merkle_hook: { [name]: {} } }, at);
    assert.deepEqual(await tree("count", height - 1), { count: index });
    assert.deepEqual(await tree("check_point", height), { root: bare(rootOf(leaves)), count: index });
    assert.equal((await tree("tree", height)).branch.length, 32);
    assert.deepEqual(await agent.query({ mailbox: { nonce: {} } }, height), { nonce: index + 1 });
  }
}

export async function relay(agent: Agent, burned: Dispatch, { addresses, threshold, keys }: TestValidators) {
  const { contract } = agent;
  const process = async ({ id, bytes: message }: TransferMessage, proof: Hex) => {
    const [delivery, isDelivered] = [
      { metadata: bare(proof), message },
      { mailbox: { message_delivered: { id } } },
    ];
    assert.equal((await new Wasm(agent.grpc()).ContractInfo({ address: contract })).address, contract);
    for (const [query, expected] of [
      [isDelivered, { delivered: false }],
      [{ mailbox: { default_ism: {} } }, { default_ism: contract }],
      [{ mailbox: { recipient_ism: { recipient_addr: contract } } }, { ism: contract }],
      [{ ism: { module_type: {} } }, { type: "message_id_multisig" }],
      [{ ism: { verify_info: { message } } }, { threshold, validators: addresses.map(hexOf) }],
      [{ ism: { verify: delivery } }, { verified: true }],
    ] as const)
      assert.deepEqual(await agent.query(query), expected);
    const { height } = await agent.execute(PAYER, { process: delivery });
    assert.equal((await agent.event("mailbox_process_id", height)).message_id, id);
    assert.deepEqual(await agent.query(isDelivered, height), { delivered: true });
  };
  await submit({ ...burned, to: { process } }, keys);
}
