// Writes what the app knows of the contracts into src/chain/schema/, from ../schema: TypeScript types of every
// message and answer, the shape of each message, the codes of refusals, and the events.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";

import { shapes } from "./shapes.mjs";
import { contracts, types } from "./types.mjs";

const from = new URL("../../schema/", import.meta.url);
const to = new URL("../src/chain/schema/", import.meta.url);

/** `mars-treasury.json` and `usdm-cw20.json` are the treasury and USDM. */
const role = (file) => file.replace(/^mars-|-cw20|\.json$/g, "").replace(/\.json$/, "");

const files = readdirSync(from).filter((name) => name !== "protocol.json");
const read = (name) => JSON.parse(readFileSync(new URL(name, from), "utf8"));
const write = (name, text) => writeFileSync(new URL(name, to), text);
const writeJson = (name, value) => write(`${name}.json`, `${JSON.stringify(value)}\n`);

rmSync(to, { recursive: true, force: true });
mkdirSync(to, { recursive: true });
const { refusals, bounds, events, receive } = read("protocol.json");
writeJson("refusals", refusals);
writeJson("bounds", bounds);
writeJson("events", Object.fromEntries(Object.entries(events).map(([name, { meaning }]) => [name, meaning])));
const messages = {};
for (const file of files) {
  const schema = { ...read(file), receive: receive[file.replace(".json", "")] };
  write(`${role(file)}.ts`, types(file, schema));
  messages[role(file)] = shapes(schema);
}
writeJson("shapes", messages);
write("contracts.ts", contracts(files.map(role)));
