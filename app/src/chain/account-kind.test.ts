import { NodeError, type Query, QueryFailed } from "mars-sdk";
import { expect, test } from "vitest";
import { kindAt } from "./account-kind";

const answering = (info: unknown, token?: unknown) => ({
  async query<T>({ path }: Query<T>) {
    const answer = path.endsWith("ContractInfo") ? info : token;
    if (answer instanceof Error) throw answer;
    return answer as T;
  },
});

test.each([
  ["account", answering(new QueryFailed("address mars1long: no such contract"))],
  ["contract", answering(true, new QueryFailed("unknown variant: query wasm contract failed"))],
  ["token", answering(true, { symbol: "LP" })],
])("the chain says that a long address is of the kind %s", async (kind, chain) => {
  expect(await kindAt(chain, "mars1long", true)).toBe(kind);
});

test.each([new NodeError("rate limit exceeded"), new QueryFailed("failed to load state")])(
  "%s says nothing about an address",
  async (error) => {
    await expect(kindAt(answering(error), "mars1long", true)).rejects.toBe(error);
    await expect(kindAt(answering(true, error), "mars1long", true)).rejects.toBe(error);
  },
);
