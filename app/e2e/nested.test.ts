// A stranger's messages, nested as deeply and made as large as the chain allows.

import { encodeSecp256k1Pubkey } from "@cosmjs/amino";
import { DirectSecp256k1HdWallet, encodePubkey, makeAuthInfoBytes, makeSignDoc } from "@cosmjs/proto-signing";
import { TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import { Mars, Rpc, type TxResult } from "mars-sdk";
import { accountOf } from "mars-sdk/signing";
import { fromBase64, toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { arrays, groups, nestedJson, PROPOSAL_BYTES, TRANSACTION_BYTES } from "../../sdk/test/nested";
import { sees, sign } from "./act";
import { WAIT_LIMIT } from "./limits";
import { staged } from "./stage";

const stage = staged();
const marsd = (line: string) => stage().chain.marsd(...line.split(" "));

test("a voter is warned of proposals that cannot be read, and votes on them", async () => {
  const { chain } = stage();
  const mars = new Mars(await chain.network());
  await marsd("tx staking stake 100000000XMS --from voter --yes");
  await chain.advance(2);
  // The vote must not end while the page loads.
  await chain.dev("setAutomine", { on: true });
  const contract_addr = mars.network.address("treasury");
  // Base64 takes a third more, and the call has its own bytes.
  const shapes = Object.entries(nestedJson((PROPOSAL_BYTES * 3) / 4 - 200));
  for (const [at, [title, json]] of shapes.entries()) {
    const messages = [{ wasm: { execute: { contract_addr, msg: btoa(json), funds: [] } } }];
    const propose = { title, description: `${">".repeat(4_000)}${arrays(2_900)}`, messages };
    await marsd(`tx wasm execute governance ${JSON.stringify({ propose })} --from voter --yes`);
    await chain.advance(0);

    const proposal = at + 1;
    const page = await stage().open(`/dao/${proposal}`, { wallet: { account: "voter" } });
    await sees(page, "This cannot be decoded.");
    await sign(page, "Against");
    await sees(page, /You voted against with [\d,]+ XMS/);
    await page.close();
    // A proposer can have only one open vote.
    await chain.advance(60);
  }
});

/** The most levels that a chain takes in a contract's message. */
const CHAIN_DEPTH = 10_000;
/** The embedded chain takes fewer unknown protobuf groups than wasmd. */
const GROUP_DEPTH = 90;

test("the history lists a stranger's payments, whatever they carry", async () => {
  const { chain } = stage();
  const mars = new Mars(await chain.network());
  const wallet = await DirectSecp256k1HdWallet.generate(12, { prefix: mars.network.file.bech32_prefix });
  const [{ address: sender, pubkey } = expect.unreachable()] = await wallet.getAccounts();
  await marsd(`tx bank send minter ${sender} 100000000umars --yes`);
  await marsd(`tx treasury mint 100USDC --recipient ${sender} --from minter --yes`);
  const recipient = await chain.addressOf("trader");
  // A busy machine can take longer for a large transaction than a client waits.
  const patient = new Rpc([chain.rpc], { timeout: WAIT_LIMIT });

  /** No client writes such transactions. `field` goes into the transfer, and `unknown` after the body's fields. */
  async function pay(usdm: number, field: string, unknown: Uint8Array = new Uint8Array()) {
    const msg = Buffer.from(
      `{"transfer":{"recipient":"${recipient}","amount":"${usdm}000000","x":${field}}}`,
    );
    const call = MsgExecuteContract.fromPartial({ sender, contract: mars.network.address("usdm"), msg });
    const messages = [
      { typeUrl: MsgExecuteContract.typeUrl, value: MsgExecuteContract.encode(call).finish() },
    ];
    const body = TxBody.encode(TxBody.fromPartial({ messages, memo: arrays(127) })).finish();
    const { accountNumber, sequence } = await mars.query(accountOf(sender));
    const signers = [{ pubkey: encodePubkey(encodeSecp256k1Pubkey(pubkey)), sequence }];
    const fee = makeAuthInfoBytes(
      signers,
      [{ denom: "umars", amount: "2000000" }],
      4e7,
      undefined,
      undefined,
    );
    const document = makeSignDoc(
      Buffer.concat([body, unknown]),
      fee,
      mars.network.file.chain_id,
      accountNumber,
    );
    const { signature } = await wallet.signDirect(sender, document);
    const tx = toBase64(
      TxRaw.encode({ ...document, signatures: [fromBase64(signature.signature)] }).finish(),
    );
    const result = await patient.call<{ hash: string; check_tx: TxResult; tx_result: TxResult }>(
      "broadcast_tx_commit",
      {
        tx,
      },
    );
    expect(result.check_tx.code, result.check_tx.log).toBe(0);
    return { ...result.tx_result, hash: result.hash };
  }

  const { base64, strings } = nestedJson(TRANSACTION_BYTES);
  const results = [
    await pay(1, base64),
    await pay(2, strings),
    await pay(3, arrays(120), groups(GROUP_DEPTH)),
    await pay(4, "1", Buffer.alloc(TRANSACTION_BYTES, Buffer.of(0x8a, 0x40, 0))),
  ];
  expect(results.map(({ code, log }) => code && log)).toEqual([0, 0, 0, 0]);
  const refused = await pay(5, arrays(CHAIN_DEPTH - 2));
  expect(refused.log).toContain("JSON is nested too deeply");

  const page = await stage().open("/activity", { wallet: { account: "trader" } });
  for (const usdm of [1, 2, 3, 4]) await sees(page, `sent ${usdm} USDM to you`);
  await sees(await stage().open(`/tx/${refused.hash}`), "It cost only the network fee.");
});
