import { expect, test } from "vitest";
import { textOf } from "../test/render";
import { useRelease } from "./use-release";

const Probe = () => String(useRelease("governance", "0.16.0"));

test("releases are compared by number", () => {
  const reaches = (version: string) => textOf(<Probe />, { answers: {}, now: 0, version }) === "true";
  expect(["0.1.0", "0.9.0", "0.15.0", "0.16.0", "1.0.0"].filter(reaches)).toEqual(["0.16.0", "1.0.0"]);
});
