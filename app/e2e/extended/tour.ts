// The slow part of the tour in the engines of Safari and Firefox. engines/tour.ts has the rest.

import { describe, test } from "vitest";

import { inEngine } from "../engines/engine";
import { speaker } from "../languages";
import { PAGES } from "../pages";

const { tab, urlOf } = inEngine();

describe.each(["es", "zh"])("in %s", (language) => {
  test.for(Object.keys(PAGES))("%s opens", async (path) => {
    await tab.open(urlOf(path, language));
    await tab.sees(speaker(language)("Trade"));
    await tab.settles();
  });
});

test("Send outlasts the browser's limit on changes of the address", async () => {
  const memo = "x".repeat(250);
  await tab.open(urlOf("/send?pay=1USDM"));
  await tab.type("#memo", memo);
  await tab.until((typed) => location.search.includes(typed), memo);
});
