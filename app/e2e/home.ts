import type { Page } from "playwright-core";
import { beforeEach } from "vitest";
import { press } from "./act";
import { speaker } from "./languages";
import { staged } from "./stage";

/** Shows a request, and waits until it looks for payments. */
export const watching = (page: Page, show: () => Promise<void>) =>
  Promise.all([
    page.waitForRequest((sent) => /wasm\.to='\w+' AND tx\.height/.test(sent.postData() ?? "")),
    show(),
  ]);

/** A stage where USDM is a coin, `minter` has 500 of it, and the network names a source of exchange rates. */
export function stagedHome() {
  const stage = staged();
  const marsd = async (line: string) => (await stage().chain.marsd(...line.split(" "))).trim();
  const give = (address: string, amount: string) =>
    marsd(`tx bank send ${address} ${amount} --from minter --yes`);
  const source = () => `${stage().url}/rates.json`;

  beforeEach(async () => {
    const file = await stage().chain.network();
    await stage().chain.writeNetwork({
      ...file,
      mars: { ...file.mars, convert: true, rate_sources: [source()] },
    });
    await marsd("tx treasury mint 500USDC --from minter --yes");
  });

  /** Opens an empty wallet with its dialog Receive. */
  async function openReceive(locale = "en-US"): Promise<{ page: Page; address: string }> {
    const page = await stage().open("/", { wallet: { account: "newcomer" }, width: 360, locale });
    await page.getByRole("heading", { name: "0.00" }).waitFor();
    await watching(page, () => press(page, speaker(locale)("Receive")));
    return { page, address: await page.getByRole("dialog").locator(".address").innerText() };
  }

  const publishRate = (page: Page, daysOld: number) =>
    page.route(source(), (route) =>
      route.fulfill({
        json: {
          base: "USD",
          timestamp: Math.floor(Date.now() / 1000) - daysOld * 86_400,
          rates: { MXN: 18 },
        },
      }),
    );

  return { stage, marsd, give, source, openReceive, publishRate };
}
