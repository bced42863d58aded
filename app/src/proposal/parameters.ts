// Labels and effects of the parameters that voters can change. tools/parameters.mjs documents the table.

import table from "../../../packages/mars-types/meanings/parameters.json";
import { translate } from "../i18n";
import type { Shape } from "./shapes";
import type { Path } from "./values";

export type Parameter = {
  fields: string[];
  label: string;
  effect: string;
  /** The contract stores it, but it has no effect. */
  unused?: boolean;
  range?: { min: string; max: string };
};

const TABLE: Record<string, Parameter[]> = table;

/** The parameter that a message field sets, if any, in the reader's language. */
export function parameterAt(contract: string, path: Path): Parameter | undefined {
  const dotted = `.${path.filter((part) => !/^\d+$/.test(String(part))).join(".")}`;
  const found = [contract, "*"]
    .flatMap((key) => TABLE[key] ?? [])
    .find(({ fields }) => fields.some((suffix) => dotted.endsWith(`.${suffix}`)));
  return (
    found && {
      ...found,
      unused: found.label.endsWith("(unused)"),
      label: translate(found.label),
      effect: translate(found.effect),
    }
  );
}

/** The parameters nested in a field, by their field names. Those without an effect are left out. */
export function parametersWithin(contract: string, path: Path, shape: Shape): Map<string, Parameter> {
  return new Map(
    Object.entries((shape.item ?? shape).fields ?? {}).flatMap(([name, field]): [string, Parameter][] => {
      const parameter = parameterAt(contract, [...path, name]);
      if (parameter?.unused) return [];
      return parameter ? [[name, parameter]] : [...parametersWithin(contract, [...path, name], field)];
    }),
  );
}
