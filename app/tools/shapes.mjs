// The messages of a contract as trees without references: the `Shape` of src/proposal/shapes.ts.

/** @import { Contract, Schema } from "../../sdk/tools/schema.js" */
/** @import { Shape } from "../src/proposal/shapes" */

import assert from "node:assert/strict";

/** @param {Schema} schema */
const doc = ({ description }) =>
  description && { doc: description.replace(/\s*\n\s*/g, " ").replace(/`([^`]+)`/g, "“$1”") };

/** How often a type is unfolded within itself. Anything deeper is shown raw. */
const RECURSION = 2;

/** @type {(schema: Schema, definitions: Schema["definitions"], above: string[]) => Shape} */
function shape(schema, definitions, above) {
  /** @param {Schema} part */
  const inner = (part) => shape(part, definitions, above);
  if (schema.$ref) {
    const type = schema.$ref.replace(/.*\//, "");
    if (above.filter((each) => each === type).length >= RECURSION) return { kind: "unknown" };
    const definition = definitions?.[type] ?? assert.fail(`the schema does not define ${type}`);
    return { ...shape(definition, definitions, [...above, type]), type: type.replace(/_for_.*/, "") };
  }
  if (schema.allOf?.length === 1) return inner(schema.allOf[0]);
  if (schema.anyOf?.length === 2 && schema.anyOf[1]?.type === "null") {
    return { ...inner(schema.anyOf[0]), nullable: true };
  }
  if (Array.isArray(schema.type)) return { ...inner({ ...schema, type: schema.type[0] }), nullable: true };
  if (schema.oneOf || schema.enum) {
    const choices = schema.oneOf ?? [schema];
    const variants = choices.flatMap((choice) =>
      Object.entries(choice.properties ?? {}).map(([name, body]) => [
        name,
        { ...inner(body), ...doc(choice) },
      ]),
    );
    return {
      kind: "choice",
      words: choices.flatMap((choice) => choice.enum ?? []),
      fields: Object.fromEntries(variants),
    };
  }
  if (schema.type === "object" && !schema.additionalProperties) {
    const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => [
      name,
      {
        ...inner(field),
        ...doc(field),
        default: field.default,
        ...(!schema.required?.includes(name) && { optional: true }),
      },
    ]);
    return { kind: "object", fields: Object.fromEntries(fields) };
  }
  if (schema.type === "array") {
    const { items = {}, maxItems } = schema;
    // The items of a tuple have no common shape.
    const item = inner(Array.isArray(items) ? {} : items);
    return { kind: "list", item, ...(maxItems !== undefined && { length: maxItems }) };
  }
  if (schema.format?.startsWith("uint")) return { kind: "integer", bits: Number(schema.format.slice(4)) };
  return { kind: schema.type === "string" || schema.type === "boolean" ? schema.type : "unknown" };
}

/** @param {Contract} contract */
export function shapes({ execute, receive }) {
  /** @param {Schema | undefined} schema */
  const of = (schema) => schema && shape(schema, schema.definitions, []);
  return { execute: of(execute), receive: of(receive) };
}
