const asset = { native: "uusdc" };
const held = "600000000000";

/** The answers of a treasury in which 600,000 USDC back as many USDM. */
export const treasury = {
  assets: { assets: [{ asset, held, cap: held, decimals: 6, level: "stable" }] },
  positions: { positions: [] },
  // The contract counts an asset without a current price as 0.
  solvency: { usdm_supply: held, external_low: "0", spend_left: "0", reserve: "0", unpriced: [asset] },
  simulate_claim_basket: { receipt: { usdm: "1000000000", paid: [{ asset, amount: "999500000" }] } },
};

/** The same, with so much USDC that USDM stays backed while its price falls. */
export const ampleTreasury = { ...treasury, solvency: { ...treasury.solvency, usdm_supply: "1000000" } };

export const reserve_limits = {
  limits: { per_day: { capacity: "100000000000", level: "40000000000" }, per_usdm: "0.6" },
};
