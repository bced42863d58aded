// Every `@example` in a doc comment compiles in a program that has installed the package.

import { spawnSync } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const sdk = fileURLToPath(new URL("..", import.meta.url));

/** What an example can use without declaring it. */
const GIVEN = `declare global {
  const mars: import("mars-sdk").Mars;
  const me: import("mars-sdk/signing").Sender;
}`;

const CONFIG = {
  extends: join(sdk, "tsconfig.json"),
  compilerOptions: { noEmit: true, rootDir: ".", noUnusedLocals: false },
  include: ["*.ts"],
};

/** Each is named after its file and line, so that the compiler's errors lead back to it. */
function examplesIn(path: string): { name: string; code: string }[] {
  const text = readFileSync(join(sdk, "src", path), "utf8").replace(/^ *\*(?: |$)/gm, "");
  return Array.from(text.matchAll(/@example(?:\n```ts\n(.*?)```)?/gs), ({ 1: code, index }) => {
    const name = `${path.replaceAll("/", "-")}-${text.slice(0, index).split("\n").length}`;
    if (!code) throw new Error(`The example ${name} needs a \`\`\`ts block.`);
    return { name, code };
  });
}

test("the examples in doc comments compile", () => {
  const paths = readdirSync(join(sdk, "src"), { recursive: true, encoding: "utf8" });
  const examples = paths.filter((path) => path.endsWith(".ts")).flatMap(examplesIn);
  expect(examples).not.toEqual([]);

  const project = mkdtempSync(join(tmpdir(), "mars-sdk-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  mkdirSync(join(project, "node_modules"));
  symlinkSync(sdk, join(project, "node_modules/mars-sdk"));
  symlinkSync(join(sdk, "node_modules/@cosmjs"), join(project, "node_modules/@cosmjs"));
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module" }));
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify(CONFIG));
  writeFileSync(join(project, "given.ts"), GIVEN);
  for (const { name, code } of examples) writeFileSync(join(project, `${name}.ts`), code);

  const tsc = spawnSync(join(sdk, "node_modules/.bin/tsc"), { cwd: project, encoding: "utf8" });
  expect(tsc.stdout + tsc.stderr).toBe("");
  expect(tsc.status).toBe(0);
});
