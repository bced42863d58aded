// Keeps payouts in a folder. An exchange would use a table with a unique column instead.

import { randomUUID } from "node:crypto";
import { link, open, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

import type { PayoutStore } from "mars-sdk/exchange";

const ignoring = (code: string) => (error: NodeJS.ErrnoException) => {
  if (error.code !== code) throw error;
  return undefined;
};

/** The folder must exist. */
export const folderStore = (folder: string): PayoutStore => ({
  get: (name) => readFile(join(folder, name), "utf8").catch(ignoring("ENOENT")),
  async add(name, text) {
    // A link shows the whole file at once, and never replaces another.
    const draft = join(folder, `.${randomUUID()}`);
    await writeFile(draft, text, { flush: true });
    await link(draft, join(folder, name)).catch(ignoring("EEXIST"));
    await rm(draft);
    const entries = await open(folder);
    await entries.sync().finally(() => entries.close());
  },
});
