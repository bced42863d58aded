import type { ConnectedChain, NetworkFile } from "mars-sdk";
import { expect, test } from "vitest";

import { trusted } from "./channels";

const over = (channel: string) => ({
  here: { port: "transfer", channel },
  there: { port: "transfer", channel },
});
const chains = [
  { chainId: "issuer-1", channels: [over("channel-0"), over("channel-1")] },
] as ConnectedChain[];

const offered = (network_type: string, came: string[], channels: string[] = []) =>
  trusted({ network_type, mars: { channels } } as NetworkFile, chains, came).map((chain) =>
    chain.channels.map(({ here }) => here.channel),
  );

test("a channel that only claims a chain's id gets no coins", () => {
  expect(offered("mainnet", [])).toEqual([]);
  expect(offered("mainnet", ["channel-1"])).toEqual([["channel-1"]]);
  expect(offered("mainnet", [], ["channel-1"])).toEqual([["channel-1"]]);
});

test("a devnet offers every channel, the known one first", () => {
  expect(offered("devnet", ["channel-1"])).toEqual([["channel-1", "channel-0"]]);
});
