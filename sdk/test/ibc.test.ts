import { expect, test } from "vitest";
import { connectedChains, originOf } from "../src/ibc.js";
import type { Querier } from "../src/node.js";
import type { Query } from "../src/query.js";
import { channel, clientOf, message } from "./protobuf.js";

const INIT = 1;

const node = (answers: Record<string, Uint8Array>) =>
  ({
    query: async <T>({ path, read }: Query<T>) =>
      read(answers[path.split("/").pop() ?? ""] ?? new Uint8Array()),
  }) as Querier;

test("channels are grouped by the chain that they lead to, and only open ones count", async () => {
  const channels = message(
    [1, channel("wasm.mars1bridge/channel-0", "transfer/channel-7")],
    [1, channel("transfer/channel-1", "transfer/channel-8")],
    [1, channel("transfer/channel-2", "transfer/", INIT)],
  );
  const answers = { Channels: channels, ChannelClientState: clientOf("orbit-1") };
  const open = await connectedChains(node({ ...answers, ClientStatus: message([1, "Active"]) }));
  expect(open).toEqual([
    {
      chainId: "orbit-1",
      active: true,
      channels: [
        {
          here: { port: "wasm.mars1bridge", channel: "channel-0" },
          there: { port: "transfer", channel: "channel-7" },
        },
        {
          here: { port: "transfer", channel: "channel-1" },
          there: { port: "transfer", channel: "channel-8" },
        },
      ],
    },
  ]);
  const expired = await connectedChains(node({ ...answers, ClientStatus: message([1, "Expired"]) }));
  expect(expired).toEqual([{ chainId: "orbit-1", active: false, channels: [] }]);
});

test("the origin of a coin has its name and its way", async () => {
  const hop = message([1, "transfer"], [2, "channel-1"]);
  const Denom = message([1, message([1, "uorbit"], [3, hop])]);
  expect(await originOf(node({ Denom }), "ibc/00")).toEqual({
    base: "uorbit",
    channels: [{ port: "transfer", channel: "channel-1" }],
  });
});
