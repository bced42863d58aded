import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it, type TestContext } from "node:test";
import {
  ANVIL_MNEMONIC,
  solanaKeypairFile,
  solanaTestSigner,
  testKey,
  testSigner,
} from "../../src/dev/test-keys.ts";
import { readKeys } from "../../src/keys.ts";
import { temporaryFolder } from "./fixtures.ts";

const key = testKey("somebody");

async function keysIn(test: TestContext, text: string) {
  const path = join(await temporaryFolder(test), "key");
  await writeFile(path, text);
  return readKeys(path, "mars");
}

const addressIn = async (test: TestContext, text: string) => (await keysIn(test, text)).evm().address;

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
  const message =
    "The key file holds no private key of 64 hex digits, valid mnemonic, or keypair of solana-keygen.";
  for (const text of ["", key.slice(0, -1), "f".repeat(64), ANVIL_MNEMONIC.replace("junk", "test")]) {
    await assert.rejects(addressIn(test, text), { message });
  }
  await assert.rejects(readKeys(key, "mars"), {
    message: "The key file cannot be read (ENOENT). --key-file takes a path, never a key.",
  });
});

it("reads a keypair of solana-keygen, for Solana alone, and never quotes a broken one", async (test) => {
  const file = await solanaKeypairFile("somebody");
  const keys = await keysIn(test, `\ufeff${file.replaceAll(",", ",\r\n ")}\n`);
  assert.equal(keys.solana().address, (await solanaTestSigner("somebody")).address);
  assert.throws(keys.mars, /To pay on Mars, .* not a Solana keypair/);
  assert.throws((await keysIn(test, key)).solana, /To pay on Solana, .* solana-keygen/);
  const message = "The key file is not a valid keypair of solana-keygen, a list of 64 numbers.";
  for (const text of [
    "[]",
    file.slice(0, -1),
    file.replace(",", ",x"),
    JSON.stringify(JSON.parse(file).reverse()),
  ])
    await assert.rejects(keysIn(test, text), { message });
});
