// Writes what the app needs of ../schema at run time into src/chain/schema/: the shape of each message, the bounds of
// parameters, and the meanings of events. The types are in the package ../sdk.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { role } from "../../sdk/tools/types.mjs";
import { shapes } from "./shapes.mjs";

const from = new URL("../../schema/", import.meta.url);
const to = new URL("../src/chain/schema/", import.meta.url);

const files = readdirSync(from).filter((name) => name !== "protocol.json");
/** @param {string} name */
const read = (name) => JSON.parse(readFileSync(new URL(name, from), "utf8"));
/** @type {(name: string, text: string) => void} */
const write = (name, text) => writeFileSync(new URL(name, to), text);
/** @type {(name: string, value: unknown) => void} */
const writeJson = (name, value) => write(`${name}.json`, `${JSON.stringify(value)}\n`);

rmSync(to, { recursive: true, force: true });
mkdirSync(to, { recursive: true });
const { bounds, events, receive } = read("protocol.json");
writeJson("bounds", bounds);
writeJson("events", Object.fromEntries(Object.entries(events).map(([name, { meaning }]) => [name, meaning])));
/** @type {Record<string, ReturnType<typeof shapes>>} */
const messages = {};
for (const file of files) {
  const schema = { ...read(file), receive: receive[file.replace(".json", "")] };
  messages[role(file)] = shapes(schema);
}
writeJson("shapes", messages);
