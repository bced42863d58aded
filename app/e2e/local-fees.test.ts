import { test } from "vitest";
import { phoneStory } from "./phone";
import { staged } from "./stage";

const stage = staged();

test("the phone's story also works where USDM stays a token, as after a plain scripts/start", async () => {
  const file = await stage().chain.network();
  delete file.mars.convert;
  await stage().chain.writeNetwork(file);
  await stage().chain.marsd("tx", "treasury", "mint", "200USDC", "--from", "minter", "--yes");
  await phoneStory(stage(), "en-US", "MARS");
});
