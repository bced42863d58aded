// Writes src/schema/ from ../schema: the types of every message, response and event, and the error codes.
// It adds the tables of packages/mars-types/meanings that the package reads.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";

import { recipientFields } from "./recipients.mjs";
import { contracts, errors, events, role, standalone, types } from "./types.mjs";

const from = new URL("../../schema/", import.meta.url);
const to = new URL("../src/schema/", import.meta.url);

const files = readdirSync(from).filter((name) => name !== "protocol.json");
/** @param {string} name */
const read = (name) => JSON.parse(readFileSync(new URL(name, from), "utf8"));
/** @type {(name: string, text: string) => void} */
const write = (name, text) => writeFileSync(new URL(`${name}.ts`, to), text);

rmSync(to, { recursive: true, force: true });
mkdirSync(to, { recursive: true });
const protocol = read("protocol.json");
for (const file of files) {
  const name = file.replace(".json", "");
  write(role(file), types(file, { ...read(file), receive: protocol.receive[name] }));
}
write("contracts", contracts(files.map(role)));
write("errors", errors(protocol.refusals));
const currencies = JSON.stringify(read("../packages/mars-types/meanings/currencies.json"), null, 2);
write("currencies", `// Written by tools/generate.mjs.\n\nexport const CURRENCIES = ${currencies};\n`);
const meanings = JSON.stringify(read("../packages/mars-types/meanings/errors.json"), null, 2);
write("meanings", `// Written by tools/generate.mjs.\n\nexport const MEANINGS = ${meanings};\n`);
const fields = JSON.stringify(
  recipientFields(read("../packages/mars-types/meanings/messages.json")),
  null,
  2,
);
write("recipients", `// Written by tools/generate.mjs.\n\nexport const RECIPIENT_FIELDS = ${fields};\n`);
write("events", events(protocol.events));
write("memo", standalone("Memo", protocol.memo["mars-gateway"]));
