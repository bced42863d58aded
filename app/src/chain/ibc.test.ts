import { expect, test } from "vitest";

import { channel, clientOf, message } from "../test/protobuf";
import { connectedChains, originOf } from "./ibc";
import type { Live } from "./live";
import type { Query } from "./query";

const INIT = 1;

const live = (answers: Record<string, Uint8Array>) =>
  ({
    query: async <T>({ path, read }: Query<T>) =>
      read(answers[path.split("/").pop() ?? ""] ?? new Uint8Array()),
  }) as Live;

test("channels are grouped by the chain that they lead to, and only open ones count", async () => {
  const channels = message(
    [1, channel("wasm.mars1bridge/channel-0", "transfer/channel-7")],
    [1, channel("transfer/channel-1", "transfer/channel-8")],
    [1, channel("transfer/channel-2", "transfer/", INIT)],
  );
  const answers = { Channels: channels, ChannelClientState: clientOf("orbit-1") };
  const open = await connectedChains(live({ ...answers, ClientStatus: message([1, "Active"]) }));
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
  const expired = await connectedChains(live({ ...answers, ClientStatus: message([1, "Expired"]) }));
  expect(expired).toEqual([{ chainId: "orbit-1", active: false, channels: [] }]);
});

test("the origin of a coin has its name and its way", async () => {
  const hop = message([1, "transfer"], [2, "channel-1"]);
  const Denom = message([1, message([1, "uorbit"], [3, hop])]);
  expect(await originOf(live({ Denom }), "ibc/00")).toEqual({
    base: "uorbit",
    channels: [{ port: "transfer", channel: "channel-1" }],
  });
});
