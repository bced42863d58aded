// deploy/mainnet.toml after its launch. In stage 2, BTC is 7.5% of the backing. The account `minter` holds most USDM,
// and has borrowed against 1 BTC. Blocks come only with transactions, so every client reads the same one.

import { cp, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { allDates, Mars } from "mars-sdk";

import type { Chain } from "../chain";
import { repository } from "../processes";

/** In dollars. */
export type Prices = { USDC: number; BTC: number; XMS: number };
export const CALM: Prices = { USDC: 1, BTC: 60_000, XMS: 0.25 };
export const DAY = 86_400;

export class Production {
  readonly chain: Chain;
  readonly mars: Mars;
  /** Of the loan. */
  maturity = 0;
  private stage: 1 | 2 = 1;

  private constructor(chain: Chain, mars: Mars) {
    this.chain = chain;
    this.mars = mars;
  }

  static async on(chain: Chain): Promise<Production> {
    await chain.marsd("deploy", await writeLaunchFile(chain), "--yes");
    const production = new Production(chain, new Mars(await chain.network()));
    await production.launch();
    return production;
  }

  /** Goes from the launch to a calm day of this stage. */
  async enter(stage: 1 | 2): Promise<void> {
    this.stage = stage;
    if (stage === 2) await this.addBtc();
    else await this.pass(DAY);
    await this.borrow();
  }

  /** Runs a command line, and returns its JSON. */
  async marsd<T>(line: string): Promise<T> {
    return JSON.parse(await this.chain.marsd(...line.split(" "), "--output", "json"));
  }

  tx = <T>(line: string, from = "minter") => this.marsd<T>(`tx ${line} --from ${from} --yes`);

  /** Sends a message to the treasury as the MarsDAO, without a vote. */
  decree = (message: object) =>
    this.tx(`wasm execute treasury ${JSON.stringify(message)} --impersonate`, "governance");

  /** Lets time pass, and then has the feeders report. */
  async pass(seconds: number, prices = CALM): Promise<void> {
    await this.chain.dev("increaseTime", { seconds });
    const reports = Object.entries(prices)
      .filter(([symbol]) => this.stage === 2 || symbol !== "USDC")
      .map((report) => report.join("="));
    await this.tx(`oracle feed ${reports.join(" ")} --from feeder1 --from feeder2`, "feeder3");
    // A pool gives a price a second after its other asset has one.
    await this.chain.dev("increaseTime", { seconds: 1 });
  }

  /**
   * Mines one block, early in a second. The next few then have the same time for the contracts, so that a preview must
   * be exact even while the speed limit moves a price.
   */
  async mineAfter(seconds: number): Promise<void> {
    type Status = { sync_info: { latest_block_time: string } };
    const millisecond = async () =>
      Date.parse((await this.mars.rpc.call<Status>("status")).sync_info.latest_block_time) % 1000;
    while ((await millisecond()) >= 300) await this.chain.dev("mine", { blocks: 1 });
    await this.chain.dev("increaseTime", { seconds });
    await this.chain.dev("mine", { blocks: 1 });
  }

  /** Returns a function that takes the chain back to its present state. */
  async snapshot(): Promise<() => Promise<void>> {
    const snapshot = await this.chain.dev<object>("snapshot");
    return () => this.chain.dev("revert", snapshot);
  }

  private async launch(): Promise<void> {
    await this.marsd("dev set-balance minter 12000000USDC,14BTC");
    await this.marsd("dev set-balance governance 100MARS");
    await this.pass(14 * DAY);
    await this.tx("treasury poke");
    await this.tx("genesis deposit 9000000USDC");
    await this.pass(3 * DAY);
    await this.tx("genesis launch");
    await this.tx("genesis claim");
  }

  private async addBtc(): Promise<void> {
    const { params } = await this.mars.query(this.mars.network.query("treasury", { config: {} }));
    await this.tx(
      "oracle set-source USDC --feeders feeder1,feeder2,feeder3,faucet,staker --impersonate",
      "governance",
    );
    await this.decree({
      update_params: { params: { ...params, mint_limit: { rate: 0, floor: "1000000000000" } } },
    });
    // Far more than the manual advises, so that a crash reaches holders.
    await this.decree({ update_asset: { asset: { native: "sats" }, cap: "1300000000" } });
    await this.pass(DAY);
    await this.tx("treasury mint 13BTC");
    await this.pass(DAY);
  }

  private async borrow(): Promise<void> {
    const { dates, can_open } = await this.mars.query(allDates(this.mars.network));
    this.maturity = Math.max(...dates.map(({ date }) => date), ...can_open);
    await this.tx("treasury mint 100000USDC", "trader");
    await this.tx(`notes provide ${this.maturity} 100000USDM`, "trader");
    await this.tx(`notes borrow ${this.maturity} 34000USDM --collateral 1BTC`);
    await this.pass(DAY);
    await this.tx("treasury poke");
  }
}

async function writeLaunchFile({ home, addressOf }: Chain): Promise<string> {
  await cp(`${repository}deploy`, join(home, "deploy"), { recursive: true, dereference: true });
  await symlink(`${repository}artifacts`, join(home, "artifacts"));
  const path = join(home, "deploy/mainnet.toml");
  const standIns: Record<string, string> = { feeder4: "faucet", feeder5: "staker" };
  // The embedded chain has no validators to bond with.
  let text = (await readFile(path, "utf8")).replace(/^\[bond\]\n(.+\n)+/m, "");
  for (const [line, name = ""] of text.matchAll(/^(\w+) = "FILL IN.*/gm))
    text = text.replace(line, `${name} = "${await addressOf(standIns[name] ?? name)}"`);
  await writeFile(path, text);
  return path;
}
