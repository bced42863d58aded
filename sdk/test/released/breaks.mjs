// Finds the changes that break a program written for a release. docs/reference/compatibility.md has the rules.

import { readExports, resolve } from "./declarations.mjs";

/** Programs construct these types, although no function takes them by name. */
const MESSAGES = / (\w+Msg|Memo)$/;

/** One line for each break between the files of a release and the current ones. */
export function breaks(releasedFiles, currentFiles) {
  const current = readExports(currentFiles);
  const compare = comparison();
  return [...readExports(releasedFiles)].flatMap(([name, old]) => {
    const now = current.get(name);
    if (now === undefined || (old.isValue && !now.isValue)) return [`${name}: no longer exported`];
    return within(name, compare(old.type, now.type, MESSAGES.test(name)));
  });
}

const within = (place, found) => found.map((each) => place + each);

function members(type) {
  const { kind, parts } = resolve(type);
  return kind === "union" ? parts.flatMap(members) : [resolve(type)];
}

/** Enums gain variants, which are strings or objects. A result that can now be null or a number is a break. */
const isVariant = ({ kind }) => kind === "struct" || kind.startsWith('"');

/** Compares two types. `written` says that programs construct the type; otherwise they read it. */
function comparison() {
  const seen = { true: new Map(), false: new Map() };

  function compare(oldType, newType, written) {
    const [old, now] = [resolve(oldType), resolve(newType)];
    const known = seen[written].get(old) ?? new Map();
    seen[written].set(old, known);
    if (!known.has(now)) {
      // A type may contain itself.
      known.set(now, []);
      const isUnion = old.kind === "union" || now.kind === "union";
      known.set(now, isUnion ? unions(members(old), members(now), written) : singles(old, now, written));
    }
    return known.get(now);
  }

  function unions(old, now, written) {
    const isSame = (a, b) =>
      a.kind === b.kind && [...(a.fields?.keys() ?? [])].every((name) => b.fields.has(name));
    const lost = old.flatMap((member) => {
      const tried = now.filter((each) => isSame(member, each)).map((each) => compare(member, each, written));
      const name = member.fields ? `{${[...member.fields.keys()]}}` : member.kind;
      return tried.find((found) => found.length === 0) ?? tried[0] ?? [`: can no longer be ${name}`];
    });
    const isExpected = (member) =>
      old.some(isVariant(member) ? isVariant : ({ kind }) => kind === member.kind);
    const gained = written ? [] : now.filter((member) => !isExpected(member));
    return [...lost, ...gained.map(({ kind }) => `: can now be ${kind}`)];
  }

  function singles(old, now, written) {
    if (old.kind !== now.kind && (old.instance || now.instance))
      return compare(old.instance ?? old, now.instance ?? now, written);
    if (old.kind !== now.kind) return [`: was ${old.kind}, is ${now.kind}`];
    if (old.parts.length !== now.parts.length) return [`: its ${old.kind} has other parts`];
    // The operand of `keyof` or of a lookup is a table, which may grow.
    const partsWritten =
      old.kind === "function" ? !written : written && !["keyof", "lookup"].includes(old.kind);
    return [
      ...old.parts.flatMap((part, at) => compare(part, now.parts[at], partsWritten)),
      ...(old.kind === "struct" ? entries(old.fields, now.fields, written && !old.isClass) : []),
      ...(old.kind === "function" ? functions(old, now, written) : []),
    ];
  }

  function functions(old, now, written) {
    const parameters = (of) => new Map(of.parameters.map((each, at) => [`parameter ${at + 1}`, each]));
    return [
      ...entries(parameters(old), parameters(now), !written),
      ...within(".result", compare(old.result, now.result, written)),
    ];
  }

  /** Compares fields or parameters. */
  function entries(old, now, written) {
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((name) => {
      const [before, after] = [old.get(name), now.get(name)];
      if (after === undefined) return [`.${name}: removed`];
      if (written && !after.optional && (before === undefined || before.optional))
        return [`.${name}: now required`];
      if (before === undefined) return [];
      if (!written && after.optional && !before.optional) return [`.${name}: now optional`];
      const found = compare(before.type, after.type, written);
      const isNew = (each) => !before.optional || each !== ": can now be undefined";
      return within(`.${name}`, found.filter(isNew));
    });
  }

  return compare;
}
