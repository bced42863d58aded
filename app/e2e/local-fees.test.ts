import { expect, test } from "vitest";
import { phoneStory } from "./phone";
import { staged } from "./stage";

const stage = staged();

test("the phone's story also works where USDM stays a token, as after a plain scripts/start", async () => {
  expect((await stage().chain.network()).mars.convert).toBeUndefined();
  await stage().chain.marsd("tx", "treasury", "mint", "200USDC", "--from", "minter", "--yes");
  await phoneStory(stage(), "en-US", "MARS");
});
