// What a contract makes of an optional field that a message leaves out.

import table from "../../../packages/mars-types/meanings/omitted.json";
import { t, translate } from "../i18n";
import type { Place } from "./values";

const TABLE: Record<string, Record<string, string>> = table;

function meaningAt({ contract, path }: Place): string | undefined {
  const field = path.filter((part) => typeof part === "string").join(".");
  return TABLE[contract]?.[field] ?? TABLE["*"]?.[field];
}

export const staysWhenOmitted = (place: Place) => meaningAt(place) === "unchanged";

export function whenOmitted(place: Place): string {
  const meaning = meaningAt(place);
  // Only the chain's own messages are not in the table.
  return meaning === undefined ? t("none") : translate(meaning);
}
