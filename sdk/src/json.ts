// The reader of all JSON that others have written. `JSON.parse` takes any depth, but `JSON.stringify`, `String` and
// every other function that walks its result would overflow the stack.

/** How many arrays and objects may enclose one another. The contracts' parser has the same limit. */
export const MAX_JSON_DEPTH = 128;

const isContainer = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Like `JSON.parse`, but also throws a `SyntaxError` for JSON that is nested too deeply. The type is not checked. */
export function parseJson<T = unknown>(text: string): T {
  const value = JSON.parse(text);
  let level = [value].filter(isContainer);
  for (let depth = 1; level.length > 0; depth++) {
    if (depth > MAX_JSON_DEPTH)
      throw new SyntaxError(`JSON is nested more than ${MAX_JSON_DEPTH} levels deep`);
    level = level.flatMap((container) => Object.values(container).filter(isContainer));
  }
  return value;
}
