// Splits each catalog into parts, so that a visit loads few texts that it does not show. The first part has the texts
// of the first page, the second what an invoice adds, and the third all others.

import { readdirSync, readFileSync } from "node:fs";

import { type HtmlTagDescriptor, type Plugin, parseSync, type Rolldown, Visitor } from "vite";

import { keyOf } from "../src/i18n/key.ts";
import { chunksOf, MAIN } from "./startup.ts";

const FOLDER = new URL("../src/i18n/catalogs/", import.meta.url);
/** An invoice, and what a connected wallet loads in the background. */
const INVOICE = /app\/src\/(pages\/pay\.tsx|wallet\/(sign|passkey\/keys)\.ts)$/;
/** The modules whose texts begin a catalog. The last part has the rest, also those that no script spells out. */
const EARLY = [MAIN, INVOICE];

type Catalog = Record<string, string>;
type Chunks = Record<string, Rolldown.RenderedChunk>;

const readCatalogs = (): [language: string, Catalog][] =>
  readdirSync(FOLDER).map((file) => [
    file.replace(".json", ""),
    JSON.parse(readFileSync(new URL(file, FOLDER), "utf8")),
  ]);

/** The file that holds the translations of these texts. */
function pack(catalog: Catalog, texts: string[]): string {
  return JSON.stringify(Object.fromEntries(texts.map((text) => [keyOf(text), catalog[text]])));
}

const tagOf = (language: string, file: string): HtmlTagDescriptor => ({
  tag: "meta",
  attrs: { name: `catalog-${language}`, content: `/${file}` },
  injectTo: "head",
});

/** The strings in a chunk that are among `texts`. Those of data count too, such as the hints of errors. */
function textsIn({ modules }: Rolldown.RenderedChunk, texts: Set<string>): string[] {
  const found: string[] = [];
  for (const [id, { code }] of Object.entries(modules)) {
    if (!code || id.includes("node_modules")) continue;
    new Visitor({
      Literal: ({ value }) => void (typeof value === "string" && texts.has(value) && found.push(value)),
    }).visit(parseSync("module.js", code).program);
  }
  return found;
}

/** The texts of each part, and for each chunk how many parts it needs for its own texts. */
function split(chunks: Chunks, texts: string[]): { parts: string[][]; needs: Map<string, number> } {
  const known = new Set(texts);
  const used = new Map(Object.values(chunks).map((chunk) => [chunk.fileName, textsIn(chunk, known)]));
  const reached = EARLY.map(
    (modules) =>
      new Set(chunksOf(modules, Object.values(chunks)).flatMap(({ fileName }) => used.get(fileName))),
  );
  reached.push(known);
  const partOf = (text: string) => reached.findIndex((each) => each.has(text));
  return {
    parts: reached.map((_, at) => texts.filter((text) => partOf(text) === at)),
    needs: new Map([...used].map(([file, own]) => [file, 1 + Math.max(-1, ...own.map(partOf))])),
  };
}

/** Writes the parts, lists them in index.html, and makes each `import()` wait for the parts that its scripts need. */
function inParts(): Plugin {
  const tags: HtmlTagDescriptor[] = [];
  let needs: Map<string, number> | undefined;

  function emitParts(context: Rolldown.PluginContext, chunks: Chunks): Map<string, number> {
    const catalogs = readCatalogs();
    const { parts, needs } = split(chunks, Object.keys(catalogs[0]?.[1] ?? {}));
    for (const [language, catalog] of catalogs) {
      for (const [at, texts] of parts.entries()) {
        const source = pack(catalog, texts);
        const file = context.emitFile({ type: "asset", name: `${language}-${at + 1}.json`, source });
        tags.push(tagOf(language, context.getFileName(file)));
      }
    }
    return needs;
  }

  return {
    name: "catalogs-in-parts",
    apply: "build",
    // Otherwise large data becomes one string, in which no text is found.
    config: () => ({ json: { stringify: false } }),
    renderChunk(code, _chunk, _options, { chunks }) {
      needs ??= emitParts(this, chunks);
      // Vite has wrapped each import in a function that starts its downloads, so the parts cost no round trip.
      return code.replace(/\bimport\("\.\/([^"]+)"\)/g, (call, name) => {
        const files = new Set([`assets/${name}`]);
        for (const file of files) for (const each of chunks[file]?.imports ?? []) files.add(each);
        const count = Math.max(...[...files].map((file) => needs?.get(file) ?? 0));
        return count > 1 ? `loadCatalog(${count}).then(() => ${call})` : call;
      });
    },
    transformIndexHtml: () => tags,
  };
}

/** `npm run dev` serves each catalog as one part. */
const whole = (): Plugin => ({
  name: "whole-catalogs",
  apply: "serve",
  configureServer(server) {
    server.middlewares.use("/catalog", ({ url }, response) => {
      const [, catalog = {}] = readCatalogs().find(([language]) => url === `/${language}`) ?? [];
      response.end(pack(catalog, Object.keys(catalog)));
    });
  },
  transformIndexHtml: () => readCatalogs().map(([language]) => tagOf(language, `catalog/${language}`)),
});

export const catalogs = (): Plugin[] => [inParts(), whole()];
