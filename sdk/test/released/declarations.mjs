// Reads what a package exports from its declaration files.
//
// A type is `{ kind, parts }`. A "struct" has `fields`, a "function" has `parameters` and a `result`, and an
// "alias" has a `target()`. Any other kind, such as "string", "array" or "Promise", is defined by its parts.
// A "generic" also has an `instance`, in which its arguments replace the type parameters.

import { posix } from "node:path";
import { parseAst } from "vitest/node";

/** Statements by text, because most files are the same in the packages that are compared. */
const parsed = new Map();

const type = (kind, parts = []) => ({ kind, parts });

function alias(find) {
  let target;
  return { kind: "alias", target: () => (target ??= find()) };
}

export const resolve = (of) => (of.kind === "alias" ? resolve(of.target()) : of);

/** Merges the plain structs of an intersection, because programs cannot tell which of them has a field. */
function intersect(types) {
  const parts = types.map(resolve).flatMap((each) => (each.kind === "intersection" ? each.parts : [each]));
  const isPlain = ({ kind, isClass }) => kind === "struct" && !isClass;
  const fields = new Map(parts.filter(isPlain).flatMap((each) => [...each.fields]));
  const [merged, others] = [{ ...type("struct"), fields }, parts.filter((each) => !isPlain(each))];
  return others.length === 0 ? merged : type("intersection", [merged, ...others]);
}

/** Evaluates `Pick` or `Omit` of a struct, because programs see only the fields that are left. */
function select(name, parts) {
  const [from, keys] = parts.map(resolve);
  const names = (keys.kind === "union" ? keys.parts : [keys]).map(({ kind }) => kind);
  if (from.kind !== "struct" || !names.every((each) => each.startsWith('"'))) return type(name, parts);
  const kept = [...from.fields].filter(([field]) => names.includes(`"${field}"`) === (name === "Pick"));
  return { ...type("struct"), fields: new Map(kept) };
}

/** Evaluates `Partial` of a struct. */
function partial(of) {
  const { kind, fields } = resolve(of);
  if (kind !== "struct") return type("Partial", [of]);
  const optional = new Map([...fields].map(([name, field]) => [name, { ...field, optional: true }]));
  return { ...type("struct"), fields: optional };
}

/** Evaluates `Struct["field"]` and `List[number]`. */
function lookUp(parts) {
  const [from, key] = parts.map(resolve);
  if (from.kind === "array" && key.kind === "number") return from.parts[0];
  const field = key.kind.startsWith('"') && from.fields?.get(JSON.parse(key.kind));
  return field && !field.optional ? field.type : type("lookup", parts);
}

/** Reads a generic declaration with these type arguments. */
function instantiate(node, parts, named) {
  const given = new Map(parts.map((part, at) => [node.typeParameters.params[at].name.name, { type: part }]));
  return alias(() => read(node, (name) => given.get(name) ?? named(name)));
}

/** The exports by import path and name, like `mars-sdk/signing Sender`. `files` has the text of each file. */
export function readExports(files) {
  const modules = new Map();
  const load = (path) => {
    if (!modules.has(path)) modules.set(path, readModule(path, files[path], load));
    return modules.get(path);
  };
  const manifest = JSON.parse(files["package.json"]);
  const found = new Map();
  for (const [entry, target] of Object.entries(manifest.exports)) {
    const pattern = new RegExp(`^${declarationFile(".", target).replace("*", "(.+)")}$`);
    for (const [path, star] of Object.keys(files).flatMap((path) => [pattern.exec(path)].filter(Boolean))) {
      const from = posix.join(manifest.name, entry.replace("*", star));
      for (const [name, exported] of load(path)()) found.set(`${from} ${name}`, exported);
    }
  }
  return found;
}

const declarationFile = (folder, specifier) => posix.join(folder, specifier).replace(/\.js$/, ".d.ts");

/** Returns a function that lists the exports, because modules import each other. */
function readModule(path, text, load) {
  if (!parsed.has(text)) parsed.set(text, parseAst(text, { lang: "dts" }).body);
  const statements = parsed.get(text);
  const exportsOf = (source) => load(declarationFile(posix.dirname(path), source.value))();
  const declared = new Map();

  const named = (name) => {
    if (declared.has(name)) return declared.get(name);
    const [local, member] = name.split(".");
    for (const { source, specifiers } of statements.filter((node) => node.type === "ImportDeclaration")) {
      const specifier = specifiers.find((each) => each.local.name === local);
      if (specifier && source.value.startsWith("."))
        return exportsOf(source).get(member ?? specifier.imported.name);
    }
    // A type parameter, or a type of the language or of another package.
    return { type: type(name) };
  };

  const exported = [];
  for (const statement of statements) {
    const node = statement.declaration ?? statement;
    for (const each of node.declarations ?? (node.id ? [node] : [])) {
      const isValue = !/^TS(TypeAlias|Interface)/.test(each.type);
      const apply = (parts) => instantiate(each, parts, named);
      declared.set(each.id.name, { type: { ...alias(() => read(each, named)), apply }, isValue });
      if (node !== statement) exported.push(each.id.name);
    }
  }

  const reexports = ({ type, source, specifiers, exportKind }) => {
    if (!type.startsWith("Export")) return [];
    const entries =
      specifiers?.map((each) => {
        const { name } = each.local;
        return [each.exported.name, source ? exportsOf(source).get(name) : named(name), each.exportKind];
      }) ?? exportsOf(source);
    return [...entries].map(([name, found, kind]) => [
      name,
      [exportKind, kind].includes("type") ? { type: found.type } : found,
    ]);
  };
  let all;
  return () =>
    (all ??= new Map([...exported.map((name) => [name, named(name)]), ...statements.flatMap(reexports)]));
}

function read(node, named) {
  const of = (part) => (part ? read(part, named) : type("void"));
  const fields = (members) =>
    new Map(
      members
        .filter((member) => member.accessibility !== "private")
        .map((member) => [
          `${member.static ? "static " : ""}${member.key.name ?? member.key.value}`,
          { optional: member.optional, type: of(member) },
        ]),
    );
  switch (node.type) {
    case "TSTypeAliasDeclaration":
    case "TSTypeAnnotation":
    case "TSPropertySignature":
    case "PropertyDefinition":
      return of(node.typeAnnotation);
    case "VariableDeclarator":
      return node.init ? type(typeof node.init.value) : of(node.id.typeAnnotation);
    case "MethodDefinition":
      return of(node.kind === "get" ? node.value.returnType : node.value);
    case "TSDeclareFunction":
    case "TSEmptyBodyFunctionExpression":
    case "TSFunctionType":
    case "TSMethodSignature":
      return {
        ...type(
          "function",
          node.typeParameters?.params.map((each) => of(each.constraint)),
        ),
        parameters: node.params.map((each) => ({
          optional: each.optional || each.type === "RestElement",
          type: of(each.typeAnnotation),
        })),
        result: of(node.returnType),
      };
    case "ClassDeclaration":
      return {
        ...type("struct", node.superClass ? [named(node.superClass.name).type] : []),
        fields: fields(node.body.body),
        isClass: true,
      };
    case "TSTypeLiteral":
      return { ...type("struct"), fields: fields(node.members) };
    case "TSTypeReference": {
      const { name, left, right } = node.typeName;
      const parts = node.typeArguments?.params.map(of);
      if (name === "Record" && parts[1].kind === "never") return { ...type("struct"), fields: new Map() };
      if (name === "Pick" || name === "Omit") return alias(() => select(name, parts));
      if (name === "Partial") return alias(() => partial(parts[0]));
      const found = named(name ?? `${left.name}.${right.name}`).type;
      return parts ? { ...type("generic", [found, ...parts]), instance: found.apply?.(parts) } : found;
    }
    case "TSTypeQuery":
      return named(node.exprName.name).type;
    case "TSUnionType":
      return type("union", node.types.map(of));
    case "TSIntersectionType":
      return alias(() => intersect(node.types.map(of)));
    case "TSArrayType":
      return type("array", [of(node.elementType)]);
    case "TSTupleType":
      return type("tuple", node.elementTypes.map(of));
    case "TSIndexedAccessType":
      return alias(() => lookUp([of(node.objectType), of(node.indexType)]));
    case "TSTypeOperator":
      return type(node.operator, [of(node.typeAnnotation)]);
    case "TSLiteralType":
      return type(JSON.stringify(node.literal.value));
    case "TSTemplateLiteralType":
      return type(`template ${node.quasis.map(({ value }) => value.raw).join("…")}`, node.types.map(of));
    default: {
      const keyword = /^TS(\w+)Keyword$/.exec(node.type)?.[1];
      if (keyword === undefined) throw new Error(`declarations.mjs cannot read a ${node.type} yet`);
      return type(keyword.toLowerCase());
    }
  }
}
