import assert from "node:assert/strict";

import { findRefusal, type Refusal } from "mars-sdk";

export type { Refusal };

/** The contract's refusal in an error text, which must have one. */
export const refusalIn = (text: string): Refusal =>
  findRefusal(text) ?? assert.fail(`no refusal in: ${text}`);
