// TypeScript types out of the JSON schema of one contract, doc comments included.

/** @import { Contract, Event, Schema } from "./schema.js" */

/** @param {string} name */
const identifier = (name) => name.replace(/_for_/g, "Of").replace(/[^A-Za-z0-9]/g, "");
/** @param {string} description */
const text = (description) => description.replace(/\*\//g, "").replace(/\s*\n\s*/g, " ");
/** @type {(schema: Schema) => string} */
const comment = (schema) => (schema.description ? `/** ${text(schema.description)} */\n` : "");

/** @type {(schema: Schema) => string} */
function object(schema) {
  const required = new Set(schema.required ?? []);
  const fields = Object.entries(schema.properties ?? {}).map(
    ([name, field]) => `${comment(field)}${name}${required.has(name) ? "" : "?"}: ${type(field)};`,
  );
  return fields.length > 0 ? `{\n${fields.join("\n")}\n}` : "Record<string, never>";
}

/** @type {(schema: Schema) => string} */
function array(schema) {
  return Array.isArray(schema.items)
    ? `[${schema.items.map(type).join(", ")}]`
    : `(${type(schema.items ?? true)})[]`;
}

/** @type {(schema: Schema | true) => string} */
function type(schema) {
  if (schema === true) return "unknown";
  if (schema.$ref) return identifier(schema.$ref.replace(/.*\//, ""));
  if (schema.allOf?.length === 1) return type(schema.allOf[0]);
  const choices = schema.oneOf ?? schema.anyOf;
  if (choices) return choices.map(type).join(" | ") || "never";
  if (schema.enum) return schema.enum.map((value) => JSON.stringify(value)).join(" | ") || "never";
  if (Array.isArray(schema.type)) return schema.type.map((one) => type({ ...schema, type: one })).join(" | ");
  if (schema.type === "object") return object(schema);
  if (schema.type === "array") return array(schema);
  if (schema.type === "integer") return "number";
  return schema.type ?? "unknown";
}

/**
 * The module of a single type, with those that it refers to.
 * @type {(name: string, schema: Schema) => string}
 */
export const standalone = (name, schema) =>
  [
    "// Written by tools/generate.mjs.",
    ...Object.entries({ ...schema.definitions, [name]: schema }).map(declaration),
  ].join("\n\n");

/** @type {(entry: [string, Schema]) => string} */
const declaration = ([name, schema]) =>
  `${comment(schema)}export type ${identifier(name)} = ${type(schema)};`;

/**
 * The module of one contract: its messages, and `Answers`, what each query gives.
 * @type {(file: string, contract: Contract) => string}
 */
export function types(file, contract) {
  /** @type {Map<string, Schema>} */
  const found = new Map();
  /** @type {(name: string, schema: Schema | undefined) => void} */
  const add = (name, schema) => {
    if (!schema) return;
    for (const [key, definition] of Object.entries(schema.definitions ?? {})) {
      if (!found.has(identifier(key))) found.set(identifier(key), definition);
    }
    found.set(identifier(name), schema);
  };
  add("InstantiateMsg", contract.instantiate);
  add("ExecuteMsg", contract.execute);
  add("QueryMsg", contract.query ?? { type: "never" });
  add("ReceiveMsg", contract.receive);
  const answers = Object.entries(contract.responses ?? {}).map(([query, schema]) => {
    const { title = "" } = schema;
    const own = /^[A-Z]/.test(title) && schema.type === "object" && !found.has(identifier(title));
    const name = own ? title : `Answer_${query}`;
    add(name, schema);
    return `${query}: ${identifier(name)};`;
  });
  const named = [...found].sort(([a], [b]) => (a < b ? -1 : 1));
  return [
    `// Written by tools/generate.mjs from schema/${file}.`,
    ...named.map(declaration),
    `/** What each query answers. */\nexport type Answers = {\n${answers.join("\n")}\n};\n`,
  ].join("\n\n");
}

/**
 * The messages and answers of every contract, by its name in the network file.
 * @param {string[]} names
 */
export function contracts(names) {
  const modules = names.map((name) => ({ name, as: name.replaceAll("-", "_") }));
  return [
    "// Written by tools/generate.mjs.",
    modules.map(({ name, as }) => `import type * as ${as} from "./${name}.js";`).join("\n"),
    "type Contract<E, Q, A> = { execute: E; query: Q; answers: A };",
    `export type Contracts = {\n${modules
      .map(({ name, as }) => `  "${name}": Contract<${as}.ExecuteMsg, ${as}.QueryMsg, ${as}.Answers>;`)
      .join("\n")}\n};\n`,
  ].join("\n\n");
}

/**
 * `mars-treasury.json` and `usdm-cw20.json` are the treasury and USDM.
 * @param {string} file
 */
export const role = (file) => file.replace(/^mars-|-cw20|\.json$/g, "");

/** @param {Record<string, string>} meanings */
export const errors = (meanings) => `// Written by tools/generate.mjs.

/** Every error code of the contracts, with its meaning. */
export const ERRORS = ${JSON.stringify(meanings, null, 2)};
`;

/** @param {Record<string, Event>} all */
export function events(all) {
  const entries = Object.entries(all).map(([name, { meaning, attributes }]) => {
    const fields = attributes.map((each) => `${comment({ description: each.meaning })}${each.name}: string;`);
    return `${comment({ description: meaning })}${JSON.stringify(name)}: {\n${fields.join("\n")}\n};`;
  });
  return `// Written by tools/generate.mjs.

/** The attributes of every event of the contracts. */
export type Events = {\n${entries.join("\n")}\n};
`;
}
