import { expect, test } from "vitest";

import vectors from "../../tests/vectors/statements.json" with { type: "json" };
import { Mars, readStatement, type StatementRequest, statementFile, toCsv } from "../src/index.js";
import { parsePeriod } from "../src/statement/period.js";
import { decodeFields, encodeFields, fromHex, toText } from "../src/wire.js";
import { file } from "./network.js";
import { abci, node, serve } from "./node.js";

type Question = { name: string; limit: number; height: number };
type Chain = {
  now?: number;
  payments?: object[];
  /** Replaces the node's response to a query. */
  fault?: (question: Question) => ReturnType<typeof abci> | false;
};

const encoded = (value: object) => fromHex(encodeFields(JSON.stringify(value)));

/** Reads a statement from a node that is at block 7. */
function read(
  request: Partial<StatementRequest>,
  { now = 2e9, payments = vectors.payments, fault }: Chain = {},
) {
  const lists: Record<string, object[]> = { payments, refunds: vectors.refunds };
  const sync_info = { latest_block_height: "7", latest_block_time: new Date(now * 1000).toISOString() };
  serve(
    node(({ method, params }) => {
      if (method === "status") return { node_info: { network: file.chain_id }, sync_info };
      const query = JSON.parse(toText(decodeFields(fromHex(params.data ?? "")).get(2)?.[0]));
      const [name = ""] = Object.keys(query);
      const { start_after, limit } = query[name];
      const page = { [name]: lists[name]?.slice(start_after, start_after + limit) };
      return fault?.({ name, limit, height: Number(params.height ?? 0) }) || abci(encoded(page));
    }),
  );
  return readStatement(new Mars(file), { merchant: 1, period: "2026", ...request });
}

test.each(vectors.statements)("$name", async ({ period, time_zone, now, ...expected }) => {
  const statement = await read({ period, timeZone: time_zone, sales: Object(expected.sales) }, { now });
  expect(statementFile(statement, "csv").text).toBe([vectors.header, ...expected.rows, ""].join("\n"));
  expect([statement.status, statement.totals.net]).toEqual([expected.status, expected.net]);
  if (expected.json) expect(statementFile(statement, "json").text).toBe(`${expected.json.join("\n")}\n`);
});

test("periods and time zones", async () => {
  for (const [text = "", from, to] of vectors.periods) expect(parsePeriod(text)).toEqual({ from, to });
  for (const [text = "", reason] of vectors.invalid_periods) expect(() => parsePeriod(text)).toThrow(reason);
  for (const timeZone of vectors.invalid_zones) {
    await expect(readStatement(new Mars(file), { merchant: 1, period: "2026", timeZone })).rejects.toThrow(
      "is not a time zone",
    );
  }
});

test.each(vectors.ids as [string, string, string][])(
  "the id %j stays one cell of text",
  async (id, csv, spreadsheet) => {
    const sales = { [id]: { usdm: "10000000", reference: id } };
    const statement = await read({ sales }, { payments: [{ ...vectors.payments[0], invoice: id }] });
    const row = (cell: string) => `,1,${cell},10,0,10,0,mars1payer,2026-01-10T12:00:00Z,${cell},,,\n`;
    expect(statementFile(statement, "csv").text).toContain(row(csv));
    expect(statementFile(statement, "excel").text).toContain(row(spreadsheet));
    const json = statementFile(statement, "json").text.replaceAll("\n", "");
    expect(json).not.toMatch(/\p{Cc}/u);
    expect(JSON.parse(json).rows[0].reference).toBe(id);
  },
);

test.each<[string, NonNullable<Chain["fault"]>]>([
  ["keeps no past state", ({ height }) => height > 0 && abci("failed to load state")],
  ["has gas for two entries", ({ limit }) => limit > 2 && abci("out of gas")],
  ["lags behind", ({ name, height }) => height === 0 && abci(encoded({ [name]: [] }), 6)],
])("a statement is complete if the node %s", async (_, fault) => {
  expect((await read({}, { fault })).rows).toHaveLength(13);
});

test.each(["merchant", "payments", "refunds"])(
  "there is no statement if the query %s fails",
  async (failing) => {
    await expect(read({}, { fault: ({ name }) => name === failing && abci("broken") })).rejects.toThrow(
      "broken",
    );
  },
);

test.each([1_000, 10_000])("%d payments take one query per hundred", async (length) => {
  const payments = Array.from({ length }, (_, index) => ({ ...vectors.payments[2], payment: index + 1 }));
  let queries = 0;
  const fault = (): false => {
    queries++;
    return false;
  };
  expect((await read({}, { payments, fault })).totals.paid).toBe(`${length * 4_000_001}`);
  expect(queries).toBe(length / 100 + 3);
});

test("toCsv keeps line breaks and tabs, but lets no formula or terminal escape through", () => {
  expect(toCsv([["a\r\nb", "a\tb", "a\n=1", "\u001b[2J"]])).toBe(`"a\r\nb","a\tb","a\n'=1",\\u001b[2J\n`);
});

test("toCsv puts one apostrophe before a formula, and none between line breaks", () => {
  expect(toCsv([["a\r\n\r\n-b", "a\t\t =1"]])).toBe(`"a\r\n\r\n'-b","a\t\t' =1"\n`);
});

test("a till adds nothing to another till's payment of the same id and amount", async () => {
  const publicKey = vectors.payments.find(({ invoice }) => invoice === "summer")?.key;
  const sales = {
    summer: { usdm: "1000000", reference: "own", expiry: 1792888500, publicKey },
    winter: { usdm: "2000000", reference: "other", expiry: 1792892100, publicKey },
  };
  const { rows } = await read({ period: "2026-10", sales }, { now: 1798761600 });
  expect(rows.map(({ reference }) => reference)).toEqual(["own", null]);
});
