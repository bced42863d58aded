// Every example in a doc comment or in the user manual compiles in a program that has installed the package.

import { spawnSync } from "node:child_process";
import {
  existsSync,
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

/** What the manual's examples can also use, because the text around them introduces it. */
const INTRODUCED = `declare global {
  const networkFile: import("mars-sdk").NetworkFile;
  const signer: import("@cosmjs/proto-signing").OfflineSigner;
  const account: string;
  const provider: ConstructorParameters<typeof import("mars-sdk/hyperlane").EvmToken>[0];
  const mnemonic: string;
  const DirectSecp256k1HdWallet: typeof import("@cosmjs/proto-signing").DirectSecp256k1HdWallet;
  const SigningCosmWasmClient: typeof import("@cosmjs/cosmwasm").SigningCosmWasmClient;
  const GasPrice: typeof import("@cosmjs/stargate").GasPrice;
  const secret: string;
  const rawBody: string;
  const request: { headers: Record<string, string> };
  interface Window {
    keplr: { experimentalSuggestChain(chain: object): Promise<void> };
  }
}`;

const CONFIG = {
  extends: join(sdk, "tsconfig.json"),
  compilerOptions: { noEmit: true, rootDir: ".", noUnusedLocals: false },
  include: ["*.ts"],
};

/** Each is named after its file and line, so that the compiler's errors lead back to it. */
type Example = { name: string; code: string };

const nameOf = (path: string, text: string, index: number) =>
  `${path.replace(/\W+/g, "-")}-${text.slice(0, index).split("\n").length}`;

const filesIn = (folder: string, extension: string) =>
  readdirSync(join(sdk, folder), { recursive: true, encoding: "utf8" }).filter((path) =>
    path.endsWith(extension),
  );

function examplesInComments(path: string): Example[] {
  const text = readFileSync(join(sdk, "src", path), "utf8").replace(/^ *\*(?: |$)/gm, "");
  return Array.from(text.matchAll(/@example(?:\n```ts\n(.*?)```)?/gs), ({ 1: code, index }) => {
    const name = nameOf(path, text, index);
    if (!code) throw new Error(`The example ${name} needs a \`\`\`ts block.`);
    return { name, code };
  });
}

/** JavaScript is checked as TypeScript. */
function examplesOnPage(path: string): Example[] {
  const text = readFileSync(join(sdk, path), "utf8");
  const blocks = text.matchAll(/^ *```(?:[jt]s|javascript|typescript)\n(.*?)^ *```/gms);
  return Array.from(blocks, ({ 1: code = "", index }) => ({ name: nameOf(path, text, index), code }));
}

function compile(examples: Example[], given: string): void {
  expect(examples).not.toEqual([]);

  const project = mkdtempSync(join(tmpdir(), "mars-sdk-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  mkdirSync(join(project, "node_modules"));
  symlinkSync(sdk, join(project, "node_modules/mars-sdk"));
  for (const name of ["node_modules/@cosmjs", "node_modules/standardwebhooks"])
    symlinkSync(join(sdk, name), join(project, name));
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module" }));
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify(CONFIG));
  writeFileSync(join(project, "given.ts"), given);
  for (const { name, code } of examples) writeFileSync(join(project, `${name}.ts`), code);

  const tsc = spawnSync(join(sdk, "node_modules/.bin/tsc"), { cwd: project, encoding: "utf8" });
  expect(tsc.stdout + tsc.stderr).toBe("");
  expect(tsc.status).toBe(0);
}

test("the examples in doc comments compile", () => {
  compile(filesIn("src", ".ts").flatMap(examplesInComments), GIVEN);
});

test("the examples in the user manual compile", () => {
  const pages = filesIn("../docs", ".md").map((path) => join("../docs", path));
  const readmes = readdirSync(join(sdk, "../packages"))
    .map((name) => join("../packages", name, "README.md"))
    .filter((path) => existsSync(join(sdk, path)));
  const paths = ["README.md", ...pages, ...readmes];
  compile(paths.flatMap(examplesOnPage), `${GIVEN}\n${INTRODUCED}`);
});

test("the exchange example refuses a withdrawal that its version of 0.23.0 has signed", () => {
  const folder = mkdtempSync(join(tmpdir(), "mars-exchange-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const example = join(sdk, "../examples/integrate");
  spawnSync(join(sdk, "node_modules/.bin/tsc"), ["--project", example, "--noCheck", "--outDir", folder]);
  for (const name of ["node_modules", "signed"]) mkdirSync(join(folder, name));
  symlinkSync(sdk, join(folder, "node_modules/mars-sdk"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  writeFileSync(join(folder, "connect.js"), "export const mars = {}, me = {};");
  writeFileSync(join(folder, "signed/w%2F1.json"), "{}");
  const args = [join(folder, "exchange.js"), "withdraw", "w/1", "mars1customer", "12.5"];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect([status, stderr]).toEqual([1, expect.stringContaining("signed withdrawal w/1, so it may be paid")]);
  expect(existsSync(join(folder, "payouts"))).toBe(false);
});
