// Plugins of the build that decide how the app starts.

import type { HtmlTagDescriptor, Plugin, Rolldown } from "vite";

export const MAIN = /app\/src\/main\.tsx$/;
/** An invoice shows no price until its signature is checked. */
const INVOICE = /app\/src\/pages\/pay\.tsx$|@cosmjs\/crypto\/build\/index\.js$/;
/** A buyer who already has a wallet needs this for the network fee. */
const SIGNING = /app\/src\/wallet\/sign\.ts$/;

type Chunk = Pick<Rolldown.RenderedChunk, "facadeModuleId" | "moduleIds" | "fileName" | "imports">;

/** The chunks that hold these modules, and all that they import at once. */
export function chunksOf<C extends Chunk>(modules: RegExp, chunks: C[]): C[] {
  const found = new Set(
    chunks.filter(({ facadeModuleId, moduleIds }) =>
      [facadeModuleId ?? "", ...moduleIds].some((id) => modules.test(id)),
    ),
  );
  if (found.size === 0) throw new Error(`No module matches ${modules}`);
  for (const { imports } of found) {
    for (const chunk of chunks) if (imports.includes(chunk.fileName)) found.add(chunk);
  }
  return [...found];
}

/** Their files, with the style sheets. */
function filesOf(modules: RegExp, bundle: Rolldown.OutputBundle): string[] {
  const chunks = Object.values(bundle).filter((each) => each.type === "chunk");
  return chunksOf(modules, chunks).flatMap(({ fileName, viteMetadata }) => [
    fileName,
    ...(viteMetadata?.importedCss ?? []),
  ]);
}

/** Lets the browser fetch scripts that may not run before the catalog is there. head-start.ts uses the templates. */
export const preloads = (): Plugin => ({
  name: "preloads",
  apply: "build",
  transformIndexHtml(html, { bundle = {} }) {
    const links = (files: string[]): HtmlTagDescriptor[] =>
      files
        .filter((file) => !html.includes(file))
        .map((file) => ({
          tag: "link",
          attrs: {
            ...(file.endsWith(".css") ? { rel: "preload", as: "style" } : { rel: "modulepreload" }),
            crossorigin: true,
            href: `/${file}`,
          },
          injectTo: "head",
        }));
    const main = filesOf(MAIN, bundle);
    const invoice = filesOf(INVOICE, bundle).filter((file) => !main.includes(file));
    const signing = filesOf(SIGNING, bundle).filter((file) => ![...main, ...invoice].includes(file));
    return [
      ...links(main),
      { tag: "template", attrs: { id: "invoice-scripts" }, children: links(invoice), injectTo: "head" },
      { tag: "template", attrs: { id: "signing-scripts" }, children: links(signing), injectTo: "head" },
    ];
  },
});

/** Whether a syntax tree awaits outside of its functions. */
function awaits(node: unknown): boolean {
  if (typeof node !== "object" || node === null) return false;
  const { type, await: isAsyncLoop } = node as { type?: string; await?: boolean };
  if (type?.includes("Function")) return false;
  return type === "AwaitExpression" || isAsyncLoop === true || Object.values(node).some(awaits);
}

/** Safari hands such a module to its second importer before it has run: https://webkit.org/b/242740 */
export const noTopLevelAwait = (): Plugin => ({
  name: "no-top-level-await",
  apply: "build",
  renderChunk(code, { name }) {
    if (code.includes("await") && awaits(this.parse(code)))
      this.error(`A module of the chunk "${name}" awaits at its top level, which breaks the app in Safari`);
  },
});
