import type { Drop } from "mars-sdk/schema/membership";

import type { Chain } from "./chain";

/** Some time after the end of the tests. */
const END = 1_900_000_000;

/** A sunset on Mars, with the number of the token. */
const art = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 40"><path fill="#d9a066" d="M0 0h40v40H0z"/><path fill="#e8b98a" d="M0 0h40v9H0z"/><circle cx="28" cy="22" r="4" fill="#fff"/><path fill="#8a3b1d" d="M0 24l9-5 8 6 10-4 13 6v13H0z"/><path fill="#5f2613" d="M0 31l14-3 12 4 14-3v11H0z"/><text x="3" y="37" font-size="5" font-family="sans-serif" fill="#fff">No. {number}</text></svg>`;

/** Creates a drop of membership tokens, as the MarsDAO does by a vote. */
export async function createDrop(chain: Chain, drop: Partial<Drop>): Promise<void> {
  const { address } = (await chain.network()).mars.contracts.governance ?? { address: "" };
  // It pays the fee itself.
  await chain.dev("setBalance", { address, coins: "1000000000umars" });
  const details = {
    class: "item",
    text: "",
    art,
    end: END,
    supply: 100,
    open: { limit: 5, start: 0 },
    ...drop,
  };
  const msg = JSON.stringify({ create_drop: { drop: details } });
  await chain.marsd(
    "tx",
    "wasm",
    "execute",
    "membership",
    msg,
    "--from",
    "governance",
    "--impersonate",
    "--yes",
  );
}
