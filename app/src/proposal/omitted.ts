// What a contract makes of an optional field that a message leaves out.

import table from "../../../packages/mars-types/meanings/omitted.json";
import { t, translate } from "../i18n";
import type { Place } from "./values";

const TABLE: Record<string, Record<string, string>> = table;

export function whenOmitted({ contract, path }: Place): string {
  const field = path.filter((part) => typeof part === "string").join(".");
  const meaning = TABLE[contract]?.[field] ?? TABLE["*"]?.[field];
  // Only the chain's own messages are not in the table.
  return meaning === undefined ? t("none") : translate(meaning);
}
