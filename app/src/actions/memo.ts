// A transaction's memo, by which an exchange knows whose deposit it is.

import type { Query } from "mars-sdk";
import { decodeFields, decodeNumber } from "mars-sdk/wire";
import { t } from "../i18n";

/** The Cosmos SDK's default, for a node that does not say. */
const USUAL_LIMIT = 256;
const PARAMS = "/cosmos.auth.v1beta1.Query/Params";

/** In bytes, although the chain calls them characters. */
export const memoLimit: Query<number> = {
  key: PARAMS,
  path: PARAMS,
  data: "",
  read: (bytes) => decodeNumber(decodeFields(bytes).get(1)?.[0] ?? new Uint8Array(), 1) || USUAL_LIMIT,
  shownAs: { message: { [PARAMS]: {} } },
};

/** Without the outer spaces, and with plain digits and letters for the full-width ones of East Asian keyboards. */
export const readMemo = (typed: string): string =>
  typed.trim().replace(/[０-９Ａ-Ｚａ-ｚ]/g, (wide) => wide.normalize("NFKC"));

export function memoProblem(memo: string, limit = USUAL_LIMIT): string | undefined {
  const hidden = /[\p{C}\p{Default_Ignorable_Code_Point}]|[^\S ]/u.exec(memo)?.[0].codePointAt(0);
  if (hidden !== undefined) {
    const code = hidden.toString(16).toUpperCase().padStart(4, "0");
    return t("The memo has the invisible character U+{code}. Type it instead of pasting it.", { code });
  }
  const { length } = new TextEncoder().encode(memo);
  return length > limit
    ? t("The memo is too long: {length} bytes. The limit is {limit}.", { length, limit })
    : undefined;
}
