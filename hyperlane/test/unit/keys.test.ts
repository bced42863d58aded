import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it, type TestContext } from "node:test";
import { ANVIL_MNEMONIC, testKey, testSigner } from "../../src/dev/test-keys.ts";
import { readKeys } from "../../src/keys.ts";
import { temporaryFolder } from "./fixtures.ts";

const key = testKey("somebody");

async function addressIn(test: TestContext, text: string): Promise<string> {
  const path = join(await temporaryFolder(test), "key");
  await writeFile(path, text);
  return (await readKeys(path, "mars")).evm.address;
}

it("reads keys and mnemonics as people save them", async (test) => {
  for (const text of [key, `\ufeff${key.slice(2).toUpperCase()}\r\n`]) {
    assert.equal(await addressIn(test, text), testSigner("somebody").address);
  }
  assert.equal(
    await addressIn(test, ANVIL_MNEMONIC.replaceAll(" ", "\r\n")),
    "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266",
  );
});

it("rejects anything else without quoting it", async (test) => {
  const message = "The key file holds neither a private key of 64 hex digits nor a valid mnemonic.";
  for (const text of ["", key.slice(0, -1), "f".repeat(64), ANVIL_MNEMONIC.replace("junk", "test")]) {
    await assert.rejects(addressIn(test, text), { message });
  }
  await assert.rejects(readKeys(key, "mars"), {
    message: "The key file cannot be read (ENOENT). --key-file takes a path, never a key.",
  });
});
