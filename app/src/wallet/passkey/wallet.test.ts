import type { OfflineDirectSigner } from "@cosmjs/proto-signing";
import { SignDoc } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { network } from "../../test/network";
import released from "../../test/stored/0.19.0.json";
import { confirm } from "./keys";
import { choosePasskey, passkeyWallet, recoveryPhrase } from "./wallet";
import { askPasskey, createPasskey, obstacle } from "./webauthn";

// The vector of docs/reference/passkey-wallet.md. People's money depends on it: never change it.
const SECRET = Uint8Array.from({ length: 32 }, (_, at) => at);
const PHRASE =
  "abandon amount liar amount expire adjust cage candy arch gather drum bullet absurd math era live bid rhythm alien crouch range attend journey unaware";
const ADDRESS = "mars16yy67pj7ncthhpmfmyascn2qp2al0g0e60veav";

const OTHER = SECRET.toReversed();
const stored = new Map<string, string>();

/** An authenticator that gives these outputs, one for each use. */
function answering(...outputs: (Uint8Array | undefined)[]) {
  const use = vi.fn(async (_: CredentialRequestOptions) => {
    const first = outputs.shift()?.buffer;
    return {
      rawId: Uint8Array.of(1, 2).buffer,
      response: { userHandle: Uint8Array.of(0xa1, 0xb2, 0xc3, 0xd4).buffer },
      getClientExtensionResults: () => ({ prf: { results: first && { first } } }),
    };
  });
  vi.stubGlobal("navigator", { credentials: { create: use, get: use } });
  return use;
}

beforeEach(() => {
  stored.clear();
  vi.stubGlobal("localStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
});
afterEach(() => void vi.unstubAllGlobals());

test("the derivation matches its vector", async () => {
  const use = answering(SECRET, SECRET, SECRET);
  await choosePasskey(network, createPasskey());
  expect((await passkeyWallet(network).getKey("")).bech32Address).toBe(ADDRESS);
  expect(await recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
  const { challenge: _, ...request } = use.mock.lastCall?.[0].publicKey ?? {};
  expect(request).toEqual({
    allowCredentials: [{ type: "public-key", id: Uint8Array.of(1, 2) }],
    userVerification: "required",
    extensions: { prf: { eval: { first: new TextEncoder().encode("mars-wallet-1") } } },
  });
});

test("the browser stores nothing but the passkey's id and public keys", async () => {
  answering(SECRET, SECRET);
  await choosePasskey(network, askPasskey());
  expect([...stored]).toEqual([["mars.passkey", released.localStorage["mars.passkey"]]]);
});

test("the entry that 0.19.0 stored signs as it did, and shows its phrase", async () => {
  stored.set("mars.passkey", released.localStorage["mars.passkey"]);
  answering(SECRET, SECRET);
  vi.resetModules();
  const reloaded = await import("./wallet");
  const signer = (await reloaded.passkeyWallet(network).getOfflineSignerAuto("")) as OfflineDirectSigner;
  const { signature } = await signer.signDirect(ADDRESS, SignDoc.fromPartial({ chainId: "mars-test-1" }));
  expect(signature.signature).toBe(
    "6/S/Edy6SWZlpSYPZHxTvO5aCVQ0yn73lf7cajs+eI4y/EseqR2CPoOyTCEwoQ2f8HpLvcJLp0eHBlnFovR0RA==",
  );
  expect(await reloaded.recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
});

test("a chain with another coin type has the account that 0.19.0 derived", async () => {
  answering(SECRET, SECRET);
  const { accounts } = await confirm(await askPasskey(), { ...network.file, slip44: 330 });
  expect(accounts[0]?.address).toBe("mars1mthlxa20dprncnpyrwhqfmeh3ee6whecnwg9ze");
});

test.each([
  ["a new passkey changes its output", createPasskey, [SECRET, OTHER], "unsteady"],
  ["it does so after none at creation", createPasskey, [undefined, SECRET, OTHER], "unsteady"],
  ["an existing one changes its output", askPasskey, [SECRET, OTHER], "unsteady"],
  ["only creation gives an output", createPasskey, [SECRET, undefined], "unsupported"],
  ["the output is short", askPasskey, [SECRET.slice(16), SECRET.slice(16)], "unsupported"],
  ["the output is all zeros", askPasskey, [new Uint8Array(32), new Uint8Array(32)], "unsupported"],
])("there is no address if %s", async (_, begin, outputs, reason) => {
  answering(...outputs);
  await expect(choosePasskey(network, begin())).rejects.toMatchObject({ reason });
  expect(stored.size).toBe(0);
});

test("every signature and every backup needs the passkey of the account that is shown", async () => {
  answering(SECRET, SECRET, SECRET, OTHER, OTHER);
  await choosePasskey(network, askPasskey());
  const signer = (await passkeyWallet(network).getOfflineSignerAuto("")) as OfflineDirectSigner;
  const sign = () => signer.signDirect(ADDRESS, SignDoc.fromPartial({}));
  expect((await sign()).signature.pub_key.value).toBe("Apf2QvSB+zZCbmaUdveHo7ypBAPD5uTP8ECD95SM1aE0");
  await expect(sign()).rejects.toMatchObject({ reason: "other account" });
  await expect(recoveryPhrase(network, ADDRESS)).rejects.toMatchObject({ reason: "other account" });
});

test.each([
  ["pay.example", true, undefined],
  ["pay.example", false, "host"],
  ["192.0.2.1", true, "host"],
  ["[::1]", true, "host"],
])("on %s, secure: %s, the obstacle is %s", (hostname, secure, reason) => {
  vi.stubGlobal("location", { hostname })
    .stubGlobal("isSecureContext", secure)
    .stubGlobal("PublicKeyCredential", {});
  expect(obstacle()?.reason).toBe(reason);
});
