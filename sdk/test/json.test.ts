import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

import { contractQuery, Mars, parseJson } from "../src/index.js";
import { decodeMessage } from "../src/wire.js";
import { arrays, nestedJson, objects, TRANSACTION_BYTES } from "./nested.js";
import { file } from "./network.js";
import { abci, node, serve } from "./node.js";
import { message } from "./protobuf.js";

const TOO_DEEP = new SyntaxError("JSON is nested more than 128 levels deep");
const nested = nestedJson(TRANSACTION_BYTES);

test.each([arrays, objects])("128 levels of $name are read, and 129 are not", (nest) => {
  expect(JSON.stringify(parseJson(nest(128)))).toBe(nest(128));
  expect(() => parseJson(nest(129))).toThrow(TOO_DEEP);
  expect(() => parseJson(`[null, {}, {"last": ${nest(127)}}]`)).toThrow(TOO_DEEP);
});

test("width, and brackets or encoded messages within strings, are not depth", () => {
  const wide = `[${"[],".repeat(TRANSACTION_BYTES / 3)}null]`;
  for (const text of [wide, JSON.stringify(nested.arrays), nested.base64, nested.strings, "null", "1"])
    expect(JSON.stringify(parseJson(text)) === text).toBe(true);
});

test.each(["arrays", "objects"] as const)(
  "a hook and a contract's answer of nested %s are refused",
  async (shape) => {
    expect(() => decodeMessage(btoa(nested[shape]))).toThrow(TOO_DEEP);
    serve(node(() => abci(message([1, nested[shape]]))));
    await expect(new Mars(file).query(contractQuery("mars1eve", { token_info: {} }))).rejects.toThrow(
      TOO_DEEP,
    );
  },
);

test("the code that reads the chain has no other parser", () => {
  const root = new URL("../../", import.meta.url);
  const sources = ["sdk/src", "app/src/actions", "app/src/chain", "app/src/proposal", "hyperlane/src/verify"]
    .flatMap((folder) =>
      readdirSync(new URL(folder, root), { recursive: true, encoding: "utf8" }).map(
        (name) => `${folder}/${name}`,
      ),
    )
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path));
  const parsing = sources.filter((path) =>
    /JSON\.parse\(|\.json\(\)/.test(readFileSync(new URL(path, root), "utf8")),
  );
  expect(parsing.sort()).toEqual([
    // Single strings and numbers, in a parser that has the same limit.
    "app/src/proposal/json.ts",
    // Our own templates of queries.
    "app/src/proposal/settings.ts",
    "sdk/src/json.ts",
    // It follows only the fixed paths of its table, and must refuse a deep memo, not take it for plain text.
    "sdk/src/recipient/walk.ts",
  ]);
});
