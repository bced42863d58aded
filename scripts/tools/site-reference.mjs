// A preprocessor for mdBook. It fills the manual's page of commands from the help of the marsd that MARSD names,
// and replaces each link that leaves the manual with the file's path.
// scripts/site runs it, through book.toml.

import { execFileSync } from "node:child_process";
import { dirname, join } from "node:path/posix";
import { text } from "node:stream/consumers";

/** Groups of options that hundreds of commands share. The page shows them once, with this command. */
const SHARED = /^(Transaction|Network and output):\n/;
const MODEL = ["tx", "bank", "send"];

/** @param {string[]} path */
function help(path) {
  const marsd = process.env.MARSD;
  if (!marsd) throw new Error("MARSD must name a marsd; scripts/site sets it");
  // An empty environment, so that the page shows none of this machine's settings.
  return execFileSync(marsd, [...path, "--help"], { encoding: "utf8", env: {} }).trimEnd();
}

/**
 * Splits a help text into sections, such as `Options:` with its entries. An entry can have blank lines.
 * @param {string} page
 */
const sectionsOf = (page) => page.split(/\n\n(?=\S)/);

/** @param {string} section */
const entriesOf = (section) => section.split(/\n(?= {2}-\w, | {6}--)/).slice(1);

/**
 * Clap wraps and aligns an entry differently for each command.
 * @param {string} entry
 */
const wordsOf = (entry) => entry.trim().replace(/\s+/g, " ");

/** @param {string} content */
const block = (content) => `\`\`\`text\n${content}\n\`\`\``;

/**
 * The help of a command and of all those below it, without the entries in `shared`.
 * @param {string[]} path
 * @param {Set<string>} shared
 * @returns {string[]}
 */
function describe(path, shared) {
  const sections = sectionsOf(help(path));
  const own = sections.flatMap((section) => {
    if (!SHARED.test(section)) return [section];
    const entries = entriesOf(section).filter((entry) => !shared.has(wordsOf(entry)));
    return entries.length === 0 ? [] : [[section.split("\n")[0], ...entries].join("\n")];
  });
  const below = sections
    .filter((section) => /^Commands.*:\n/.test(section))
    .flatMap((section) => section.match(/(?<=^ {2})\S+/gm) ?? [])
    .filter((name) => name !== "help");
  return [
    `${"#".repeat(Math.max(2, path.length + 1))} ${["marsd", ...path].join(" ")}`,
    block(own.join("\n\n")),
    ...below.flatMap((name) => describe([...path, name], shared)),
  ];
}

function commands() {
  const groups = sectionsOf(help(MODEL)).filter((section) => SHARED.test(section));
  const shared = new Set(groups.flatMap(entriesOf).map(wordsOf));
  return ["## Shared options", block(groups.join("\n\n")), ...describe([], shared)].join("\n\n");
}

/**
 * The site has only `docs/`, so `[its README](../../sdk/README.md#a)` becomes "its README (`sdk/README.md`)".
 * @param {string} page
 * @param {string} content
 */
const withPaths = (page, content) =>
  content.replace(/\[([^[\]]+)\]\((\.\.\/[^)#]+)[^)]*\)/g, (link, label, target) => {
    const path = join("docs", dirname(page), target);
    if (path.startsWith("docs/")) return link;
    return label.includes(path) ? label : `${label} (\`${path}\`)`;
  });

// mdBook first asks whether this supports its renderer, and takes success for a yes.
if (process.argv[2] !== "supports") {
  const [, book] = JSON.parse(await text(process.stdin), (_, value) => {
    const page = value?.source_path;
    if (!page) return value;
    const generated = page === "reference/commands.md" ? `\n${commands()}\n` : "";
    return { ...value, content: withPaths(page, value.content) + generated };
  });
  console.log(JSON.stringify(book));
}
