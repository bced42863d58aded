// Takes a value apart the way that a contract does when it reads it into a type.

import { closest } from "fastest-levenshtein";
import type { AssetId } from "mars-sdk";

import { humanize } from "../chain/words";
import { t } from "../i18n";
import { Irregular, isObject, type Json, Undecodable } from "./json";
import { whenOmitted } from "./omitted";
import type { Shape } from "./shapes";
import { quote } from "./text";
import { formatAsset, formatCoin, formatValue, type Path, type Place } from "./values";

export type Field = {
  path: Path;
  /** The value in words. */
  text: string;
  value: unknown;
  beside: Json;
  type?: string | undefined;
  doc?: string | undefined;
  /** Set if the type has no such field. Its name, the end of `path`, is then in quotes. */
  ignored?: { nearest: string | undefined };
};

export const EMPTY_LIST = t("empty list");

const nearest = (name: string, names: string[]) => (names.length > 0 ? closest(name, names) : undefined);

function mismatch({ path }: Place, words: (field: string) => string): never {
  throw new Undecodable(words(path.length > 0 ? path.join(".") : t("The message")));
}

function noSuch(place: Place, text: string, names: string[]): never {
  const [name, near] = [quote(text), nearest(text, names)];
  return mismatch(place, (field) =>
    near
      ? t("{field} has no {name}; the nearest name is {near}.", { field, name, near })
      : t("{field} has no {name}.", { field, name }),
  );
}

/**
 * All fields of a value, those that it omits included; throws `Undecodable` if it does not have the shape.
 * A `patch` has only the fields that it names, which must exist and have a value.
 */
export function fieldsOf(value: unknown, shape: Shape, place: Place, patch = false): Field[] {
  const { network, path, beside } = place;
  const { kind, type, doc, item, length } = shape;
  const one = (text: string): Field[] => [{ path, text, value, beside, type, doc }];
  if (value instanceof Irregular) mismatch(place, (field) => `${field} ${value.problem}.`);
  if (value === undefined) {
    if (shape.default !== undefined) return fieldsOf(shape.default, shape, place);
    return shape.optional
      ? one(kind === "list" && !shape.nullable ? EMPTY_LIST : whenOmitted(place))
      : mismatch(place, (field) => t("{field} is missing.", { field }));
  }
  if (value === null && shape.nullable && !patch) return one(whenOmitted(place));
  // A message within a message is read on its own.
  if (type === "CosmosMsg" && path.length > 0) return one("");
  if (item && Array.isArray(value)) {
    if (length !== undefined && value.length !== length)
      mismatch(place, (field) =>
        t("{field} needs {length} entries, not {count}.", { field, length, count: value.length }),
      );
    if (value.length === 0) return one(EMPTY_LIST);
    return value.flatMap((each, at) => fieldsOf(each, item, { ...place, path: [...path, at + 1] }));
  }
  if (kind === "choice" && typeof value === "string" && shape.words?.length) {
    return shape.words.includes(value) ? one(humanize(value)) : noSuch(place, value, shape.words);
  }
  if (kind === "choice" && isObject(value)) {
    const fields = ofVariant(value, shape, place);
    return type === "AssetBase" ? one(formatAsset(network, value as AssetId)) : fields;
  }
  if (kind === "object" && isObject(value)) {
    const fields = ofObject(value, shape, place, patch);
    if (type !== "Coin") return fields.length > 0 || patch ? fields : one(t("no fields"));
    const coin = formatCoin(network, BigInt(String(value.amount)), { native: String(value.denom) });
    return [...one(coin), ...fields.filter(({ ignored }) => ignored)];
  }
  const invalid = (field: string) =>
    type === "Bps"
      ? t("{field} is not a whole number of basis points.", { field })
      : t("{field} is not a valid {type}.", { field, type: type ?? kind });
  return one(formatValue(value, shape, place) ?? mismatch(place, invalid));
}

function ofVariant(value: Json, { fields = {} }: Shape, place: Place): Field[] {
  const [name, ...more] = Object.keys(value);
  if (name === undefined || more.length > 0)
    mismatch(place, (field) => t("{field} must name exactly one variant.", { field }));
  const variant = Object.hasOwn(fields, name) ? fields[name] : undefined;
  if (variant === undefined) noSuch(place, name, Object.keys(fields));
  return fieldsOf(value[name], variant, { ...place, path: [...place.path, name] });
}

function ofObject(value: Json, { fields = {}, doc }: Shape, place: Place, patch: boolean): Field[] {
  const names = Object.keys(fields);
  const ignored = Object.entries(value)
    .filter(([name]) => !names.includes(name))
    .map(([name, each]): Field => {
      const near = nearest(name, names);
      const misspelled = near !== undefined && !fields[near]?.optional && value[near] === undefined;
      if (patch || misspelled) noSuch(place, name, names);
      return {
        path: [...place.path, quote(name)],
        text: quote(each),
        value: each,
        beside: value,
        ignored: { nearest: near },
      };
    });
  // A field without a description has that of its group, but not that of the whole message.
  const inherited = doc !== undefined && place.path.length > 2 && { doc };
  // An ignored field must not lend its unit to another.
  const beside = Object.fromEntries(names.map((name) => [name, value[name]]));
  const known = Object.entries(fields)
    .filter(([name]) => !patch || value[name] !== undefined)
    .flatMap(([name, field]) =>
      fieldsOf(
        value[name],
        { ...inherited, ...field },
        { ...place, path: [...place.path, name], beside },
        patch,
      ),
    );
  return [...known, ...ignored];
}
