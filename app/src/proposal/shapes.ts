// The types that contracts read their messages into, from their schemas.

import { contractKind } from "mars-sdk";
import bounds from "../chain/schema/bounds.json";
import shapes from "../chain/schema/shapes.json";

export type Shape = {
  kind: "object" | "choice" | "list" | "integer" | "string" | "boolean" | "unknown";
  /** Name of the Rust type. */
  type?: string;
  doc?: string;
  /** The fields of an object, or the variants of a choice that have content. */
  fields?: Record<string, Shape>;
  /** The variants of a choice that are a bare word. */
  words?: string[];
  item?: Shape;
  /** Of a list whose length is fixed. */
  length?: number;
  bits?: number;
  optional?: boolean;
  nullable?: boolean;
  default?: unknown;
};

/** By contract. `receive` is the message that comes with cw20 tokens. */
export const SHAPES = shapes as unknown as Record<string, { execute: Shape; receive?: Shape }>;

export const messagesOf = (contract: string) => SHAPES[contractKind(contract)]?.execute.fields ?? {};
export const paramsOf = (contract: string) => messagesOf(contract).update_params?.fields?.params;

/** A message of a proposal. */
export const CHAIN_MESSAGE: Shape = messagesOf("governance").propose?.fields?.messages?.item ?? {
  kind: "unknown",
};

/** The type of a field in a contract's message, or in one of the chain if `contract` is empty. */
export const shapeAt = (contract: string, path: (string | number)[]): Shape =>
  path.reduce(
    (shape, part) => (typeof part === "number" ? shape?.item : shape?.fields?.[part]),
    contract === "" ? CHAIN_MESSAGE : SHAPES[contract]?.execute,
  ) ?? { kind: "unknown" };

const BOUNDS: Record<string, Record<string, { min: string; max: string }>> = bounds;
export const boundsOf = (contract: string, path: string[]) => BOUNDS[`mars-${contract}`]?.[path.join(".")];
