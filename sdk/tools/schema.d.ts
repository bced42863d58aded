// The parts of the files in schema/ that the generators read.

/** A JSON schema, as schemars writes it. */
export type Schema = {
  $ref?: string;
  title?: string;
  description?: string;
  definitions?: Record<string, Schema>;
  type?: string | [string, ...string[]];
  format?: string;
  default?: unknown;
  enum?: string[];
  allOf?: [Schema, ...Schema[]];
  anyOf?: [Schema, ...Schema[]];
  oneOf?: Schema[];
  properties?: Record<string, Schema>;
  additionalProperties?: boolean | Schema;
  required?: string[];
  items?: Schema | Schema[];
  maxItems?: number;
};

/** A contract's file, with its cw20 hook from protocol.json as `receive`. */
export type Contract = {
  instantiate?: Schema;
  execute?: Schema;
  query?: Schema;
  receive?: Schema;
  responses?: Record<string, Schema>;
};

export type Event = { meaning: string; attributes: { name: string; meaning: string }[] };
