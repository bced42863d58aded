// Generates a client for each contract with ts-codegen. Arguments: the folder of the schemas, and one for the clients.

import { cpSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";

// @ts-expect-error: installed only in your copy of this folder
import { TSBuilder } from "@cosmwasm/ts-codegen";

const [, , schemas, outPath] = process.argv;
if (!schemas || !outPath) throw new Error("usage: node codegen.mjs SCHEMAS CLIENTS");
const contracts = readdirSync(schemas)
  .filter((file) => file !== "protocol.json")
  .map((file) => {
    // ts-codegen wants a folder for each contract.
    const name = basename(file, ".json");
    const dir = join(outPath, "schema", name);
    cpSync(join(schemas, file), join(dir, file));
    return { name, dir };
  });
await new TSBuilder({ contracts, outPath, options: { bundle: { enabled: false } } }).build();
