import { expect, test } from "vitest";

import vectors from "../../tests/vectors/values.json" with { type: "json" };
import { backingOf, formatUnits, isStale, lastPrice, loanHealth, Mars, reservesOf } from "../src/index.js";
import type { InspectResponse } from "../src/schema/oracle.js";
import type { AssetEntry, PositionEntry } from "../src/schema/treasury.js";
import { encodeFields, fromHex } from "../src/wire.js";
import { file, network } from "./network.js";
import { abci, node, serve } from "./node.js";
import { asset, price, pricesOf } from "./vectors.js";

const btc = network.asset("BTC");
const text = (units: bigint | undefined, decimals = 0) =>
  units === undefined ? null : formatUnits(units, decimals);

test.each(vectors.prices)("$name", async ({ refused, last_median, expected, fixed, ...inspection }) => {
  const verdicts = Object.entries(refused).map(([action, code]) => ({ action, refusal: { code } }));
  const query = lastPrice(network, btc);
  serve(
    node(({ method, params: { data } }) => {
      if (method === "status") return { node_info: { network: file.chain_id } };
      const response =
        data === query.data
          ? { path: [], ...inspection, verdicts }
          : { last_median: last_median && { price: last_median } };
      return abci(fromHex(encodeFields(JSON.stringify(response))));
    }),
  );
  const { price: it } = await new Mars(file).query(query);
  expect(it ? [text(it.usd, 18), text(it.low, 18), it.age, it.status] : null).toEqual(expected);
  expect(it?.fixed).toBe(fixed);
  expect(isStale({ verdicts } as InspectResponse)).toBe("mint" in refused);
});

test.each(vectors.backing)("$name", (vector) => {
  const assets = vector.assets.map(
    ([denom = "", level, held]) => ({ asset: asset(denom).id, level, held }) as AssetEntry,
  );
  const positions = vector.positions.map(([kind, exit_only, denoms, fair]) => {
    const assets = (denoms as string[]).map((denom) => asset(denom).id);
    return { position: { kind, exit_only, assets }, fair } as PositionEntry;
  });
  const it = backingOf(pricesOf(vector), reservesOf(network, assets, positions, BigInt(vector.supply)));
  expect([text(it.value), text(it.coverage), it.status, it.age]).toEqual(vector.expected);
});

test.each(vectors.loans)("$name", (vector) => {
  const prices = new Map(vector.price ? [[btc.key, price(vector.price)]] : []);
  const it = loanHealth(prices, btc, { factor: 7_000, line: 8_000 }, vector.loan);
  expect([text(it.health), text(it.liquidationPrice, 18), it.risk]).toEqual(vector.expected);
});
