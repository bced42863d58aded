import type { Chain } from "./chain";

export const BORROWER = { wallet: { account: "trader" }, width: 360 };

/** Opens two maturities, and lets the trader borrow against 0.1 BTC until the first, which it returns. */
export async function borrow(chain: Chain): Promise<string> {
  const marsd = (line: string) => chain.marsd(...line.split(" "));
  const dates = (await marsd("query notes maturities")).match(/\d{4}-\d\d-\d\d/g)?.slice(-2) ?? [];
  await marsd("tx treasury mint 50000USDC --from minter --yes");
  for (const date of dates) await marsd(`tx notes provide ${date} 20000USDM --from minter --yes`);
  await marsd(`tx notes borrow ${dates[0]} 3400USDM --collateral 0.1BTC --from trader --yes`);
  return String(dates[0]);
}
