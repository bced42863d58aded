// A coin of orbit backs USDM until it can no longer be sent back, because the client of its chain expires.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import * as chain from "../chain.ts";
import { enact, withVotes } from "../dao.ts";
import { exit, failure, output, refused, result } from "../marsd.ts";
import { alerted } from "./alerts.ts";
import { booksHold } from "./books.ts";
import { voucher } from "./channels.ts";
import { home, network, timed, until } from "./control.ts";
import * as orbit from "./orbit.ts";
import { asOperator, attribute, hermes } from "./tools.ts";
import { balance } from "./transfer.ts";

const LIFE = 100;
const trader = chain.address("trader");

/** Opens another channel, over a client that expires without updates for `LIFE` seconds. */
async function connect(): Promise<orbit.Channel> {
  const [first = "", mars = "", second = ""] = readFileSync(join(home, "hermes.toml"), "utf8").split(
    "[[chains]]",
  );
  const short = second.replace(/^# trusting_period .*$/m, `trusting_period = '${LIFE}s'`);
  assert.notEqual(short, second);
  writeFileSync(join(home, "hermes-short.toml"), [first, mars, short].join("[[chains]]"));
  // Both would sign with the same key.
  await network("kill", "relayer");
  const known = await orbit.channels();
  await hermes(
    "hermes-short.toml",
    "create",
    "channel",
    "--a-chain",
    "mars-local-1",
    "--b-chain",
    "orbit-local-1",
    "--a-port",
    "transfer",
    "--b-port",
    "transfer",
    "--new-client-connection",
    "--yes",
  );
  await network("start", "relayer");
  const found = (await orbit.channels()).find(({ channel_id }) =>
    known.every((one) => one.channel_id !== channel_id),
  );
  return found ?? assert.fail("no new channel");
}

/** A vote of the validators of mars. */
async function recoverClient(expired: string, active: string): Promise<void> {
  const validator = (node: number, ...args: string[]) => asOperator(node, "0.025umars", ...args);
  const submitted = await validator(
    0,
    "ibc",
    "client",
    "recover-client",
    expired,
    active,
    "--title",
    "Recover a client",
    "--summary",
    "It expired",
    "--deposit",
    "10000000umars",
  );
  const id = attribute(submitted, "submit_proposal", "proposal_id");
  await Promise.all([0, 1, 2].map((node) => validator(node, "gov", "vote", id, "yes")));
}

describe("a coin of orbit", () => {
  let channel: orbit.Channel;
  let denom: string;
  const client = async () => (await result<{ client: orbit.Client }>("query", "ibc", "denom", denom)).client;

  before(async () => {
    channel = await connect();
    denom = voucher({ port_id: channel.port_id, channel_id: channel.channel_id }, "uusdc");
    const sent = { channel, denom: "uusdc", amount: 1_000_000_000n };
    await orbit.send(sent);
    await until("the coin", 60, async () => (await chain.coins(trader, denom)) === sent.amount);
  });
  after(booksHold);

  test("backs USDM after a vote", async () => {
    assert.equal((await client()).chain_id, "orbit-local-1");
    // The chain does not know its decimals.
    const network = JSON.parse(readFileSync(chain.networkFile, "utf8"));
    network.assets.push({
      base: denom,
      display: "ousdc",
      name: "USDC of orbit",
      symbol: "OUSDC",
      type_asset: "ics20",
      denom_units: [
        { denom, exponent: 0 },
        { denom: "ousdc", exponent: 6 },
      ],
    });
    writeFileSync(chain.networkFile, JSON.stringify(network, null, 2));

    await withVotes();
    const proposal = join(home, "client/foreign-asset.toml");
    writeFileSync(proposal, await output("tx", "gov", "template", "foreign-asset", denom));
    const { receipt } = await result<{ receipt: { proposal: string } }>(
      "tx",
      "gov",
      "propose",
      proposal,
      "--from",
      "voter",
    );
    await enact(receipt.proposal);
    await output(
      "tx",
      "oracle",
      "feed",
      "OUSDC=1",
      ...["feeder1", "feeder2", "feeder3"].flatMap((key) => ["--from", key]),
    );
    const before = await balance();
    await output("tx", "treasury", "mint", "100OUSDC", "--from", "trader");
    const minted = (await balance()) - before;
    assert.ok(minted > 99_000_000n && minted <= 100_000_000n, String(minted));
  });

  test("is reported by a keeper when its client is about to expire", async () => {
    await alerted(chain.rpc, new RegExp(`${(await client()).id} of orbit-local-1 expires in \\d+ s`));
  });

  test("is paused by a keeper when its client is about to expire", async () => {
    const config = join(home, "client/guard.toml");
    writeFileSync(
      config,
      `[chain]\nnodes = ["${chain.rpc}"]\nkey = "keeper"\nmax_gas_price = "0.1umars"\n` +
        `max_daily_spend = "50MARS"\n[guard]\nkey = "guardian"\n`,
    );
    const done = await result<{ job: string; why: string }[]>("keeper", "once", "guard", "--config", config);
    assert.match(done.map(({ why }) => why).join(), /^uusdc cannot be sent back/);
    assert.equal((await refused("tx", "treasury", "mint", "1OUSDC", "--from", "trader")).code, "paused");
  });

  test("waits while the client is expired, and arrives when the validators have recovered it", async (t) => {
    await network("kill", "relayer");
    await until("the client to expire", LIFE + 20, async () => (await client()).status === "Expired");
    const back = [
      "tx",
      "ibc",
      "transfer",
      orbit.address("trader"),
      "1OUSDC",
      "--channel",
      channel.channel_id,
      "--from",
      "trader",
    ];
    const { status, message } = await failure(...back);
    assert.equal(status, exit.rejected);
    assert.match(message, /client state is not active/);
    assert.match(
      (await failure("tx", "gov", "template", "foreign-asset", denom)).message,
      /cannot be sent back/,
    );

    const before = await chain.coins(trader, denom);
    await orbit.send({ channel, denom: "uusdc", amount: 5_000_000n });
    const { id } = await client();
    // A client can only be recovered with one that has a newer block.
    const substitute = orbit.coins.client.id;
    await hermes("hermes.toml", "update", "client", "--host-chain", "mars-local-1", "--client", substitute);
    await timed(t, "recovered by a vote", async () => {
      await recoverClient(id, substitute);
      await until("the client", 60, async () => (await client()).status === "Active");
    });
    await network("start", "relayer");
    const arrived = async () => (await chain.coins(trader, denom)) === before + 5_000_000n;
    t.diagnostic(`arrived after ${await until("the coin", 60, arrived)} s`);
    await output(...back);
  });
});
