// Minting USDM: the command line and CosmJS must give the same result. Balances are always read from the
// tokens with CosmJS.

import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { coin } from "@cosmjs/proto-signing";
import { Sender } from "mars-sdk/signing";

import * as chain from "./chain.ts";
import { skipEpoch } from "./clock.ts";
import * as marsd from "./marsd.ts";
import * as protocol from "./protocol.ts";

const minter = chain.address("minter");
const trader = chain.address("trader");
const uusdc = { native: "uusdc" };

/** Runs `act`, and returns the changes of the holder's balances and the treasury's ledgers. */
async function changes(holder: string, act: () => Promise<unknown>) {
  const read = async () => ({
    uusdc: await chain.coins(holder, "uusdc"),
    usdm: await chain.tokens(holder, protocol.usdm),
    held: await protocol.held(uusdc),
    minted: BigInt((await protocol.solvency()).minted),
    supply: BigInt((await protocol.solvency()).usdm_supply),
  });
  const before = await read();
  await act();
  const now = await read();
  return {
    uusdc: now.uusdc - before.uusdc,
    usdm: now.usdm - before.usdm,
    held: now.held - before.held,
    minted: now.minted - before.minted,
    supply: now.supply - before.supply,
  };
}

const hundred = 100_000_000n;
const hundredMinted = { uusdc: -hundred, usdm: hundred, held: hundred, minted: hundred, supply: hundred };

describe("minting USDM", () => {
  test("marsd: mints exactly 100 USDM for 100 USDC", async () => {
    const mint = () => marsd.output("tx", "treasury", "mint", "100USDC", "--from", "minter");
    assert.deepEqual(await changes(minter, mint), hundredMinted);
  });

  test("marsd: a dry run shows the result and changes nothing", async () => {
    let outcome = "";
    const dryRun = async () => {
      outcome = await marsd.output("tx", "treasury", "mint", "100USDC", "--from", "minter", "--dry-run");
    };
    const { sequence } = await chain.reader.getSequence(minter);
    assert.deepEqual(await changes(minter, dryRun), {
      uusdc: 0n,
      usdm: 0n,
      held: 0n,
      minted: 0n,
      supply: 0n,
    });
    assert.equal((await chain.reader.getSequence(minter)).sequence, sequence);
    assert.match(outcome, /100 USDM/);
  });

  for (const mode of chain.signModes) {
    test(`CosmJS, sign mode ${mode}: mints exactly 100 USDM for 100 USDC, as simulated and as in the event`, async () => {
      const client = await chain.connect("trader", mode);
      const { receipt } = await protocol.simulateMint(uusdc, hundred);
      let events: Awaited<ReturnType<typeof client.execute>>["events"] = [];
      const mint = async () => {
        const msg = {
          mint: { min_out: String(hundred), deadline: (await chain.now()) + 300, recipient: null },
        };
        ({ events } = await client.execute(trader, protocol.treasury, msg, chain.gasFactor, "", [
          coin(String(hundred), "uusdc"),
        ]));
      };
      assert.deepEqual(await changes(trader, mint), hundredMinted);
      client.disconnect();

      const event = events.find(({ type }) => type === "wasm-mars_mint");
      const attributes = Object.fromEntries((event?.attributes ?? []).map(({ key, value }) => [key, value]));
      const { msg_index, ...minted } = attributes;
      assert.equal(msg_index, "0");
      assert.deepEqual(minted, {
        _contract_address: protocol.treasury,
        sender: trader,
        recipient: trader,
        asset: "native:uusdc",
        amount: String(hundred),
        price: "1",
        value: String(hundred),
        fee: "0",
        usdm: String(hundred),
      });
      assert.deepEqual(
        [receipt?.usdm, receipt?.price, receipt?.fee],
        [minted["usdm"], minted["price"], minted["fee"]],
      );
    });
  }

  test("marsd: the gas limit of a mint also suffices in the next epoch, which it has to close", async () => {
    const mint = ["tx", "treasury", "mint", "100USDC", "--from", "minter"];
    await marsd.output(...mint);
    const { gas_limit } = await marsd.result<{ gas_limit: string }>(...mint, "--dry-run");
    await skipEpoch();
    assert.deepEqual(await changes(minter, () => marsd.output(...mint, "--gas", gas_limit)), hundredMinted);
  });

  test("mars-sdk: a mint that is planned in one epoch succeeds in the next", async () => {
    const sender = await Sender.of(chain.mars, await chain.signer("trader"));
    const quote = await chain.mars.mint("100 USDC");
    await sender.send(quote);
    assert.deepEqual(
      await changes(trader, () => sender.send(quote, { onPlanned: skipEpoch })),
      hundredMinted,
    );
  });

  test("marsd: mints to another recipient", async () => {
    const mint = () =>
      marsd.output("tx", "treasury", "mint", "1.5USDC", "--from", "minter", "--recipient", "staker");
    const staker = chain.address("staker");
    const { uusdc, usdm } = await changes(staker, mint);
    assert.deepEqual({ uusdc, usdm }, { uusdc: 0n, usdm: 1_500_000n });
  });

  test("marsd: shows solvency as JSON and as a table", async () => {
    const answer = await protocol.solvency();
    const json = await marsd.result<protocol.Solvency>("query", "treasury", "solvency");
    for (const key of ["usdm_supply", "minted", "redeemed", "reserve", "fees_captured"] as const) {
      assert.equal(json[key], answer[key], key);
    }
    const table = await marsd.output("query", "treasury", "solvency");
    const [whole, fraction] = [
      BigInt(answer.usdm_supply) / 10n ** 6n,
      BigInt(answer.usdm_supply) % 10n ** 6n,
    ];
    const supply = `${whole}${fraction === 0n ? "" : `.${String(fraction).padStart(6, "0").replace(/0+$/, "")}`}`;
    assert.match(
      table.replaceAll(/[_,' ](?=\d{3})/g, ""),
      new RegExp(`\\b${supply.replace(".", "\\.")} ?USDM`),
    );
  });

  test("all invariants of the contracts hold", async () => {
    assert.deepEqual(await protocol.brokenInvariants(), []);
  });
});
