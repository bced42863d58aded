// CosmJS and InterchainJS with their defaults, on marschaind behind nginx.

import "../keplr/loopback";

import { toAscii, toBech32 } from "@cosmjs/encoding";
import { coins, decodeTxRaw, type EncodeObject } from "@cosmjs/proto-signing";
import { calculateFee, GasPrice, SigningStargateClient, StargateClient } from "@cosmjs/stargate";
import { Comet38Client, HttpBatchClient } from "@cosmjs/tendermint-rpc";
import { createCosmosQueryClient, DirectSigner, Secp256k1HDWallet } from "@interchainjs/cosmos";
import { GenericAuthorization } from "cosmjs-types/cosmos/authz/v1beta1/authz";
import { MsgGrant } from "cosmjs-types/cosmos/authz/v1beta1/tx";
import { MsgMultiSend, MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { VoteOption } from "cosmjs-types/cosmos/gov/v1/gov";
import { MsgSubmitProposal, MsgSubmitProposalResponse, MsgVote } from "cosmjs-types/cosmos/gov/v1/tx";
import { expect, test } from "vitest";
import { WAIT_LIMIT } from "../limits";
import { type Account, file, marsd, newAccount, proxy } from "./network";

const GAS_PRICE = "0.02uusdc";
const DEPOSIT = "2500000000000";
const deployer = await marsd("keys show deployer --address");

async function withCosmJs({ wallet, address }: Account, message: EncodeObject) {
  const gasPrice = GasPrice.fromString(GAS_PRICE);
  const client = await SigningStargateClient.connectWithSigner(proxy, wallet, { gasPrice });
  return client.signAndBroadcast(address, [message], "auto");
}

async function withInterchainJs({ wallet, address }: Account, message: EncodeObject) {
  const derivations = [{ prefix: file.bech32_prefix, hdPath: "m/44'/118'/0'/0/0" }];
  const signer = new DirectSigner(await Secp256k1HDWallet.fromMnemonic(wallet.mnemonic, { derivations }), {
    queryClient: await createCosmosQueryClient(proxy),
    addressPrefix: file.bech32_prefix,
    gasPrice: GAS_PRICE,
  });
  signer.addEncoders([MsgSend, MsgVote, MsgGrant]);
  return (await signer.signAndBroadcast(address, [message], "auto")).wait(WAIT_LIMIT);
}

/** Returns the id of a new proposal of the chain, which is open for two minutes. */
async function propose(): Promise<bigint> {
  const proposer = await newAccount(`1USDC,${DEPOSIT}uxms`);
  const text = { title: "A text", summary: "A text", metadata: "A text" };
  const { msgResponses, rawLog } = await withCosmJs(proposer, {
    typeUrl: MsgSubmitProposal.typeUrl,
    value: { ...text, proposer: proposer.address, initialDeposit: coins(DEPOSIT, "uxms") },
  });
  return MsgSubmitProposalResponse.decode(msgResponses[0]?.value ?? expect.fail(rawLog)).proposalId;
}

test.each([
  ["CosmJS", withCosmJs],
  ["InterchainJS", withInterchainJs],
])('"auto" gas in %s pays for a send, a vote and a grant', async (_, send) => {
  const account = await newAccount("1USDC");
  const { address } = account;
  const payment = { fromAddress: address, toAddress: deployer, amount: coins(1, "uusdc") };
  const vote = MsgVote.fromPartial({
    proposalId: await propose(),
    voter: address,
    option: VoteOption.VOTE_OPTION_YES,
  });
  const authorization = {
    typeUrl: GenericAuthorization.typeUrl,
    value: GenericAuthorization.encode({ msg: MsgVote.typeUrl }).finish(),
  };
  for (const [{ typeUrl }, value] of [
    // An account's first transaction also stores its key, so its margin is larger.
    [MsgSend, payment],
    [MsgVote, vote],
    [MsgGrant, { granter: address, grantee: deployer, grant: { authorization } }],
    [MsgSend, payment],
  ] as const) {
    const { code, rawLog } = await send(account, { typeUrl, value });
    expect.soft(code, `${typeUrl}: ${rawLog}`).toBe(0);
  }
});

test("CosmJS's dynamic gas price is that of the coin in which it pays", async () => {
  const { wallet, address } = await newAccount("1USDC");
  const gasPrice = { denom: "uusdc", minGasPrice: GasPrice.fromString(GAS_PRICE) };
  const client = await SigningStargateClient.connectWithSigner(proxy, wallet, { gasPrice });
  const { transactionHash } = await client.sendTokens(address, deployer, coins(1, "uusdc"), "auto");
  const { code, tx, gasWanted } = (await client.getTx(transactionHash)) ?? expect.fail("it is not indexed");
  expect(code).toBe(0);
  // CosmJS adds 30% to the node's price. If its query fails, it pays the minimum.
  expect(decodeTxRaw(tx).authInfo.fee?.amount).toEqual(calculateFee(Number(gasWanted), "0.026uusdc").amount);
});

// The client never notices that a batch was refused, so a failure is a timeout.
test("CosmJS's batch client gets all its answers", { timeout: WAIT_LIMIT }, async ({ onTestFinished }) => {
  const { address } = await newAccount("7uusdc");
  const client = StargateClient.create(Comet38Client.create(new HttpBatchClient(proxy)));
  onTestFinished(() => client.disconnect());
  const balances = await Promise.all(Array.from({ length: 50 }, () => client.getAllBalances(address)));
  expect(balances).toEqual(Array(50).fill(coins(7, "uusdc")));
});

test("a payment to 500 new accounts can be simulated", async () => {
  const { wallet, address } = await newAccount("1USDC");
  const client = await SigningStargateClient.connectWithSigner(proxy, wallet);
  const outputs = Array.from({ length: 500 }, (_, index) => ({
    address: toBech32(file.bech32_prefix, toAscii(String(index).padStart(20))),
    coins: coins(1, "uusdc"),
  }));
  const value = { inputs: [{ address, coins: coins(500, "uusdc") }], outputs };
  expect(await client.simulate(address, [{ typeUrl: MsgMultiSend.typeUrl, value }], "")).toBeGreaterThan(
    10_000_000,
  );
});
