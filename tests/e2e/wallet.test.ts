// People who have only USDM, on a network that converts. All accounts here are new, so that those of the other
// files keep their tokens.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { type SigningCosmWasmClient, toBinary } from "@cosmjs/cosmwasm";
import { toBech32 } from "@cosmjs/encoding";
import { coins, DirectSecp256k1Wallet, decodeTxRaw } from "@cosmjs/proto-signing";
import { GasPrice } from "@cosmjs/stargate";
import { GenericAuthorization } from "cosmjs-types/cosmos/authz/v1beta1/authz";
import { BasicAllowance } from "cosmjs-types/cosmos/feegrant/v1beta1/feegrant";
import { Mars, send } from "mars-sdk";
import { Sender } from "mars-sdk/signing";

import * as chain from "./chain.ts";
import { exit, failure, home, output, result } from "./marsd.ts";
import { usdm } from "./protocol.ts";

interface Preview {
  messages: { "@type": string; msg?: { send?: { contract: string; amount: string; msg: object } } }[];
  fee: { denom: string; amount: string }[];
}

const converting = join(home, "converting.json");
writeFileSync(
  converting,
  JSON.stringify({ ...chain.network, mars: { ...chain.network.mars, convert: true } }),
);
const words = (line: string) => [...line.split(" "), "--network", converting];
const run = <T>(line: string) => result<T>(...words(line));
const brief = async (line: string) => (await output(...words(line), "--quiet")).trim();
const forms = async (account: string) => ({
  coins: await chain.coins(account, "uusdm"),
  tokens: await chain.tokens(account, usdm),
});

async function account(name: string): Promise<string> {
  return (await run<{ address: string }>(`keys add ${name}`)).address;
}

async function cosmjs(name: string): Promise<SigningCosmWasmClient> {
  const key = Buffer.from(await brief(`keys export ${name} --unarmored-hex --unsafe`), "hex");
  const wallet = await DirectSecp256k1Wallet.fromKey(key, "mars");
  return chain.connectWith(wallet, GasPrice.fromString("0.02uusdm"));
}

const [sponsor, shop] = [await account("sponsor"), await account("shop")];
let merchant = "";
const invoice = (id: string) => brief(`invoice 4.5USDM --merchant ${merchant} --id ${id} --till shop`);

before(async () => {
  await output("tx", "bank", "send", sponsor, "1MARS,200USDC", "--from", "trader");
  await run("tx treasury mint 100USDC --from sponsor");
  const open = "tx payments open Kiosk --till shop --payout shop --from sponsor";
  merchant = (await run<{ receipt: { merchant: string } }>(open)).receipt.merchant;
});
after(chain.disconnect);

test("a payment is one bank send with a fee in USDM, but a contract gets tokens", async () => {
  assert.equal((await forms(sponsor)).tokens, 0n);
  const { messages, fee } = await run<Preview>("tx token send shop 1USDM --from sponsor --dry-run");
  assert.deepEqual(
    [messages.map((sent) => sent["@type"]), fee[0]?.denom],
    [["/cosmos.bank.v1beta1.MsgSend"], "uusdm"],
  );
  const gift = await run<Preview>("tx bank send governance 1USDM --from sponsor --dry-run");
  assert.deepEqual(
    gift.messages.map(({ msg }) => Object.keys(msg ?? {})),
    [["transfer"]],
  );
});

test("with marsd, a newcomer pays an invoice, swaps and sends all the rest", async () => {
  const ada = await account("ada");
  await run("tx treasury mint 20USDC --recipient ada --from sponsor");
  const { coins, tokens } = await forms(ada);
  assert.equal(coins, 1_000_000n);
  assert.equal(
    (await run<{ balance: string }>("query token balance ada USDM")).balance,
    String(coins + tokens),
  );

  await run(`tx payments pay ${await invoice("a")} --from ada`);
  assert.equal((await forms(shop)).coins, 1_000_000n, "the shop can spend what it has earned");
  await run("tx swap sell 5USDM XMS --from ada");
  assert.ok((await chain.coins(ada, "uxms")) > 0n);

  const all = await failure(...words(`tx token send shop ${(await forms(ada)).coins}uusdm --from ada`));
  assert.equal(all.status, exit.rejected);
  assert.match(all.message, /too little for the fee/);
  await run("tx token send shop maxUSDM --from ada");
  assert.deepEqual(await forms(ada), { coins: 0n, tokens: 0n });
});

test("with CosmJS, a newcomer pays an invoice, swaps and sends", async () => {
  const [bo, friend] = [await account("bo"), await account("friend")];
  await run("tx token send bo 20USDM --from sponsor");
  const client = await cosmjs("bo");
  for (const quote of [`tx payments pay ${await invoice("b")}`, "tx swap sell 5USDM USDC"]) {
    const send = (await run<Preview>(`${quote} --from bo --dry-run`)).messages[0]?.msg?.send;
    assert.ok(send);
    const msg = { send: { ...send, msg: toBinary(send.msg) } };
    await client.execute(bo, usdm, msg, chain.gasFactor, "", coins(send.amount, "uusdm"));
  }
  assert.equal((await client.sendTokens(bo, friend, coins(3_000_000, "uusdm"), "auto")).code, 0);
  assert.equal(await chain.coins(friend, "uusdm"), 3_000_000n);
  assert.ok((await chain.coins(bo, "uusdc")) > 0n);
  client.disconnect();
});

test("a grantee spends the granter's coins, and pays in the coin of its fee allowance", async () => {
  const [grantee, client] = [await account("agent"), await cosmjs("sponsor")];
  const execute = GenericAuthorization.encode({ msg: "/cosmwasm.wasm.v1.MsgExecuteContract" }).finish();
  const grant = { authorization: { typeUrl: GenericAuthorization.typeUrl, value: execute } };
  const limit = BasicAllowance.encode({ spendLimit: coins(500_000, "umars") }).finish();
  const allowance = { typeUrl: BasicAllowance.typeUrl, value: limit };
  const { code } = await client.signAndBroadcast(
    sponsor,
    [
      { typeUrl: "/cosmos.authz.v1beta1.MsgGrant", value: { granter: sponsor, grantee, grant } },
      {
        typeUrl: "/cosmos.feegrant.v1beta1.MsgGrantAllowance",
        value: { granter: sponsor, grantee, allowance },
      },
    ],
    2,
  );
  assert.equal(code, 0);
  client.disconnect();
  const [payee, had] = [await account("payee"), await forms(sponsor)];
  await run("tx token send payee 3USDM --from agent --on-behalf-of sponsor --fee-granter sponsor");
  assert.deepEqual(await forms(sponsor), { ...had, coins: had.coins - 3_000_000n });
  assert.deepEqual(await forms(payee), { coins: 1_000_000n, tokens: 2_000_000n });
});

test("a payee that cannot have coins blocks nothing", async () => {
  const module = toBech32("mars", createHash("sha256").update("fee_collector").digest().subarray(0, 20));
  const { messages } = await run<Preview>(
    `tx treasury mint 5USDC --recipient ${module} --gift --from sponsor --dry-run`,
  );
  assert.equal(messages.length, 1);
});

test("a keeper that has only USDM burns what is lost", async () => {
  const [file, client] = [join(home, "usdm-keeper.toml"), await cosmjs("sponsor")];
  writeFileSync(file, '[chain]\nkey = "burner"\nmax_gas_price = "0.1uusdm"\nmax_daily_spend = "1USDM"\n');
  for (const to of [await account("burner"), usdm])
    await client.sendTokens(sponsor, to, coins(2_000_000, "uusdm"), 2);
  client.disconnect();
  assert.equal((await run<unknown[]>(`keeper once burn --config ${file}`)).length, 1);
  const { locked, outside } = await run<{ locked: string; outside: string }>("query token coins USDM");
  assert.equal(locked, outside);
});

test("the memo for the gateway has the quote's limit, and passes another memo on unchanged", async () => {
  const onward = '{"b":1,"a":"\u202e\\n"}';
  const line = `query gateway mint-memo 100USDC --owner shop --slippage 1 --forward cosmos1a --forward-memo ${onward}`;
  const { receiver, expected } = await run<{ receiver: string; expected: string }>(line);
  const { dest_callback, mars } = JSON.parse(await brief(line));
  assert.deepEqual(
    [dest_callback, mars.owner, mars.forward],
    [{ address: receiver }, shop, { receiver: "cosmos1a", memo: onward }],
  );
  assert.deepEqual(mars.action, { mint: { min_out: String((BigInt(expected) * 99n) / 100n) } });
  assert.equal(
    (await failure(...words("query gateway sell-memo 5USDM USDC --owner gateway"))).status,
    exit.rejected,
  );
});

for (const mode of chain.signModes) {
  test(`with ${mode} signing, the package's payment expires, shows its fee, and gives only a newcomer a fee coin`, async () => {
    const { file } = chain.mars.network;
    const mars = new Mars({ ...file, mars: { ...file.mars, convert: "as_needed" } });
    const [newcomer, regular] = [await account(`newcomer-${mode}`), await account(`regular-${mode}`)];
    await chain.fund([regular], coins(1, chain.feeDenom));
    await output("tx", "treasury", "mint", "11USDC", "--from", "trader");
    const sender = await Sender.of(mars, await chain.signer("trader", mode));
    const had = await chain.coins(sender.address, chain.feeDenom);
    const { fee } = await sender.send(
      [newcomer, regular].map((to) => send(to, mars.network.amount("5 USDM"))),
      {
        onSigned: ({ tx, after }) =>
          assert.equal(decodeTxRaw(Buffer.from(tx, "base64")).body.timeoutHeight, BigInt(after + 1_000)),
      },
    );
    assert.deepEqual(
      fee,
      coins(`${had - (await chain.coins(sender.address, chain.feeDenom))}`, chain.feeDenom),
    );
    assert.deepEqual(await forms(newcomer), { coins: 1_000_000n, tokens: 4_000_000n });
    assert.deepEqual(await forms(regular), { coins: 0n, tokens: 5_000_000n });
  });
}
