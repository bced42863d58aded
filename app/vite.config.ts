import { readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

import { defineConfig, type Plugin, type Rolldown } from "vite";

import { catalogs } from "./tools/catalogs.ts";
import { noTopLevelAwait, preloads } from "./tools/startup.ts";

/** `npm run dev` shows the chain of the network file that MARS_NETWORK names. */
const network = (): Plugin => ({
  name: "network",
  configureServer(server) {
    server.middlewares.use("/network.json", (_request, response) => {
      const file = process.env.MARS_NETWORK ?? `${process.env.HOME}/.marsd/network.json`;
      response.setHeader("content-type", "application/json");
      response.end(readFileSync(file));
    });
  },
});

/** Beside each text a packed one: marsd sends what the browser takes, and packs nothing itself. */
const packed = (): Plugin => ({
  name: "packed",
  apply: "build",
  writeBundle({ dir }, bundle) {
    for (const name of Object.keys(bundle)) {
      if (!/\.(js|json|css|html)$/.test(name)) continue;
      writeFileSync(`${dir}/${name}.gz`, gzipSync(readFileSync(`${dir}/${name}`), { level: 9 }));
    }
  },
});

const SOURCES = /app\/src\//;
/** Left to themselves, these modules of the package land among the forms, which the overview would then load. */
const SHARED = /sdk\/dist\/(balance|lists|pools|calls|trade\/loss|value\/(prices|backing))\./;
/** These run while the rest waits for the catalog, so they need a file of their own. */
const HEAD_START = /app\/src\/(head-start|i18n\/catalog)\.ts$|vite\/preload-helper/;
/** The shell and the overview. Their common code is one file, and other pages add nothing to it. */
const FIRST_PAGES = /app\/src\/main\.tsx$/;
/** Likewise for the trade page, whose form most other pages use too. */
const TRADE_PAGE = /app\/src\/pages\/trade\.tsx$/;
/** An invoice needs only a part of that form, and must not wait for the rest. */
const INVOICE_PAGE = /app\/src\/pages\/pay\.tsx$/;
/** What it shares with the trade page is in the first file too, so that it loads without the forms. */
const PORTFOLIO = /app\/src\/pages\/portfolio\.tsx$/;
/** The first pages warn of an escrow, and must not load the trade page's form for it. */
const ESCROWS = /app\/src\/features\/treasury\/use-escrows\.ts$/;
/** A wallet's first page words errors, watches freezes and prices fees, and must not load the forms for that. */
const BESIDE_FORMS =
  /app\/src\/(actions\/exchange\.ts|features\/(figures\/error-note\.tsx|treasury\/use-freezes\.ts))$|sdk\/dist\/fees\./;
/** The check of recipients and its table pack better as one file. */
const RECIPIENTS = /sdk\/dist\/(recipient\/(check|walk)|schema\/recipients)\./;

/** Whether one of these pages imports the module, by way of others too. */
function isUsedBy(
  pages: RegExp,
  id: string,
  graph: Rolldown.ChunkingContext,
  seen = new Set<string>(),
): boolean {
  if (pages.test(id)) return true;
  if (seen.has(id)) return false;
  seen.add(id);
  return (graph.getModuleInfo(id)?.importers ?? []).some((importer) =>
    isUsedBy(pages, importer, graph, seen),
  );
}

export default defineConfig({
  plugins: [network(), catalogs(), preloads(), noTopLevelAwait(), packed()],
  // The package ../sdk has its own copies.
  resolve: {
    dedupe: [
      "@cosmjs/cosmwasm",
      "@cosmjs/crypto",
      "@cosmjs/proto-signing",
      "@cosmjs/stargate",
      "cosmjs-types",
    ],
  },
  server: { fs: { allow: [".."] } },
  build: {
    target: "es2023",
    // The folder is in the repository, so that building marsd knows when the app was built.
    emptyOutDir: false,
    modulePreload: { polyfill: false },
    manifest: true,
    assetsInlineLimit: 0,
    rolldownOptions: {
      checks: { pluginTimings: false },
      output: {
        codeSplitting: {
          groups: [
            { name: "head-start", test: HEAD_START },
            {
              name: (id, graph) =>
                isUsedBy(FIRST_PAGES, id, graph) ||
                (isUsedBy(PORTFOLIO, id, graph) && isUsedBy(TRADE_PAGE, id, graph))
                  ? "first"
                  : null,
              test: (id) => SOURCES.test(id) || SHARED.test(id),
            },
            { name: "beside-forms", test: BESIDE_FORMS },
            {
              name: (id, graph) =>
                isUsedBy(TRADE_PAGE, id, graph) && isUsedBy(INVOICE_PAGE, id, graph) ? "forms" : null,
              test: SOURCES,
            },
            { name: "recipients", test: RECIPIENTS },
            { name: "use-escrows", test: ESCROWS },
            {
              name: (id, graph) => (isUsedBy(TRADE_PAGE, id, graph) ? "exchange" : null),
              test: SOURCES,
              minShareCount: 2,
            },
          ],
        },
      },
    },
    chunkSizeWarningLimit: 1200,
  },
});
