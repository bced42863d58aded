import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { Message } from "../features/dao/message";
import { SchemaForm } from "../features/dao/schema-form";
import { execute } from "../test/messages";
import { network } from "../test/network";
import { textOf } from "../test/render";
import { readMessage } from "./read";
import { messagesOf } from "./shapes";

const scene = { answers: {}, now: 0 };
const shown = (message: unknown) =>
  textOf(<Message reading={readMessage({ network, pools: new Map() }, message)} earlier={[]} open />, scene);

test.each(["parameters", "meanings"])("the %s match schema/, and their reference page is current", (name) => {
  const tool = fileURLToPath(new URL(`../../tools/${name}.mjs`, import.meta.url));
  const { status, stderr } = spawnSync(process.execPath, [tool, "--check"], { encoding: "utf8" });
  expect(status, stderr).toBe(0);
});

test("a proposal shows a parameter's label, field name, effect and value", () => {
  const patch_params = { contract: "mars1fixed-income", params: { least: 200 } };
  expect(shown(execute("governance", { patch_params }))).toMatch(/Minimum bonus least A liquidator .* 2\s?%/);
  expect(shown(execute("payments", { set_fee: { fee: 10 } }))).toContain("Payment fee fee The protocol");
});

test("a patch is headed by the contract that it changes, unless it cannot be read", () => {
  const patch = (contract: string) =>
    shown(execute("governance", { patch_params: { contract, params: { unbonding: 1 } } }));
  expect(patch("mars1staking")).toMatch(/Change parameters in the staking contract Unbonding/);
  expect(patch("mars1stranger")).toContain("Raw message in the governance contract");
});

test("an ignored field cannot pose as a parameter", () => {
  expect(shown(execute("treasury", { poke: { spend_limit: 1 } }))).not.toContain("Daily spending limit");
});

test("a form explains its parameters, including those that are entered as JSON", () => {
  const shape = messagesOf("fixed-income").update_params ?? expect.unreachable();
  const place = { network, contract: "fixed-income", path: ["update_params"], beside: {} };
  const text = textOf(<SchemaForm shape={shape} place={place} value={{}} put={() => {}} />, scene);
  expect(text).toMatch(/Reserve target % goal The reserve [^.]*\. From 1\s?% to 20\s?%/);
  expect(text).toContain("Maximum LTV factor Limits new debt");
});

test("a form leaves out a parameter that has no effect, unless its value is missing", () => {
  const shape = messagesOf("treasury").update_params ?? expect.unreachable();
  const place = { network, contract: "treasury", path: ["update_params"], beside: {} };
  const form = (params: object) =>
    textOf(<SchemaForm shape={shape} place={place} value={{ params }} put={() => {}} />, scene);
  expect(form({ exit_budget: 1_000 })).not.toContain("Daily exit budget");
  expect(form({})).toContain("Daily exit budget");
});

test("the form for a price source explains the feeders' rules, except the one that has no effect", () => {
  const shape = messagesOf("oracle").set_source ?? expect.unreachable();
  const place = { network, contract: "oracle", path: ["set_source"], beside: {} };
  const text = textOf(<SchemaForm shape={shape} place={place} value={{}} put={() => {}} />, scene);
  expect(text).toContain("Maximum report age");
  expect(text).not.toContain("memory");
});
