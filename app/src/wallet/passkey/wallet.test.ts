import type { OfflineDirectSigner } from "@cosmjs/proto-signing";
import { SignDoc } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { fromHex, toHex } from "mars-sdk/wire";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { network } from "../../test/network";
import { ADDRESS, OTHER, PHRASE, SECRET } from "../../test/passkey";
import released from "../../test/stored/0.19.0.json";
import withRestored from "../../test/stored/0.20.0.json";
import withMoved from "../../test/stored/0.21.0.json";
import type { Doubt, Locked } from "./open";
import type { Usage } from "./usage";

const THIRD = SECRET.map((byte) => byte + 1);
/** What `sign` gives with the key of `ADDRESS`. */
const SIGNATURE = "6/S/Edy6SWZlpSYPZHxTvO5aCVQ0yn73lf7cajs+eI4y/EseqR2CPoOyTCEwoQ2f8HpLvcJLp0eHBlnFovR0RA==";
const RELEASED = released.localStorage["mars.passkey"];
const RESTORED = { id: "0304", user: JSON.parse(withRestored.localStorage["mars.passkey"]).restored.user };

let stored: Map<string, string>;
/** Keys that the storage refuses. */
let full: RegExp | undefined;
/** The passkey that the user picks from the device's list. */
let picked: { id: string; user: string | null };
let created: { id: string; user: string }[];
let app: Awaited<ReturnType<typeof openTab>>;

async function openTab() {
  vi.resetModules();
  return {
    ...(await import("./open")),
    ...(await import("./store")),
    ...(await import("./succession")),
    ...(await import("./wallet")),
    ...(await import("./webauthn")),
  };
}

/** An authenticator that gives these outputs, one for each use. `null` cancels the prompt. */
function answering(...outputs: (Uint8Array | undefined | null)[]) {
  const answer = ({ id, user }: typeof picked) => {
    const first = outputs.shift();
    if (first === null) throw new DOMException("", "NotAllowedError");
    return {
      rawId: fromHex(id),
      response: { userHandle: user === null ? null : fromHex(user) },
      getClientExtensionResults: () => ({ prf: { results: first && { first } } }),
    };
  };
  const create = async ({ publicKey }: CredentialCreationOptions) => {
    const credential = { id: `ff0${created.length}`, user: toHex(publicKey?.user.id as Uint8Array) };
    created.push(credential);
    return answer(credential);
  };
  const get = vi.fn(async ({ publicKey }: CredentialRequestOptions) => {
    const [named] = publicKey?.allowCredentials ?? [];
    return answer(named ? { id: toHex(named.id as Uint8Array), user: null } : picked);
  });
  vi.stubGlobal("navigator", { credentials: { create, get } });
  return get;
}

const create = async () => app.openPasskey(network.file, await app.beginWallet(), async () => "unused");
const reopen = async (usage: Usage = "used") =>
  app.openPasskey(network.file, await app.askPasskey(), async () => usage);
const restore = (entropy = SECRET, locked?: Locked) =>
  app.restoreWallet(network.file, entropy, locked?.credential);
const shown = (tab = app) => tab.passkeyWallet(network).getKey("");

async function sign(): Promise<string> {
  const signer = (await app.passkeyWallet(network).getOfflineSignerAuto("")) as OfflineDirectSigner;
  return (await signer.signDirect(ADDRESS, SignDoc.fromPartial({ chainId: "mars-test-1" }))).signature
    .signature;
}

beforeEach(async () => {
  stored = new Map();
  full = undefined;
  picked = { id: "0102", user: "a1b2c3d4" };
  created = [];
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    removeItem: (key: string) => stored.delete(key),
    setItem(key: string, value: string) {
      if (full?.test(key)) throw new DOMException("", "QuotaExceededError");
      stored.set(key, value);
    },
  });
  app = await openTab();
});
afterEach(() => void vi.unstubAllGlobals().resetModules());

test("the derivation matches its vector", async () => {
  const use = answering(SECRET, SECRET, SECRET);
  await create();
  expect((await shown()).bech32Address).toBe(ADDRESS);
  expect(await app.recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
  const { challenge: _, ...request } = use.mock.lastCall?.[0].publicKey ?? {};
  expect(request).toEqual({
    allowCredentials: [{ type: "public-key", id: Uint8Array.of(0xff, 0) }],
    userVerification: "required",
    extensions: { prf: { eval: { first: new TextEncoder().encode("mars-wallet-1") } } },
  });
});

test("the browser stores nothing but the passkey's id and public keys", async () => {
  answering(SECRET, SECRET);
  await reopen();
  expect(Object.fromEntries(stored)).toEqual({ "mars.passkey": RELEASED, "mars.passkey.0102": RELEASED });
});

test.each([
  ["0.19.0", released, SECRET, "other account"],
  ["0.20.0, restored", withRestored, OTHER, "sealed"],
])(
  "the entry of %s signs and shows its phrase, but only with its secret",
  async (_, file, secret, reason) => {
    stored = new Map(Object.entries(file.localStorage));
    answering(secret, secret, THIRD, THIRD);
    expect(await sign()).toBe(SIGNATURE);
    expect(await app.recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
    await expect(sign()).rejects.toMatchObject({ reason });
    await expect(app.recoveryPhrase(network, ADDRESS)).rejects.toMatchObject({ reason });
    expect(Object.fromEntries(stored)).toEqual(file.localStorage);
  },
);

test("the moved wallet of 0.21.0 opens, and still signs for its old account", async () => {
  stored = new Map(Object.entries(withMoved.localStorage));
  const { bech32Address: moved } = await shown();
  expect(moved).toBe("mars15d7vrdy80j2mjk7xk58t2qyennmuv75zdyrlrd");
  answering(THIRD, OTHER);
  expect(await app.recoveryPhrase(network, moved)).toMatch(/^absurd avoid scissors anxiety /);
  expect(app.relatedWallets("successor", ADDRESS)[0]).toEqual(app.currentPasskey());
  app.keep(app.relatedWallets("predecessor", moved)[0] ?? expect.unreachable());
  expect(await sign()).toBe(SIGNATURE);
});

test("a chain with another coin type has the account that 0.19.0 derived", async () => {
  answering(SECRET, SECRET);
  await app.openPasskey({ ...network.file, slip44: 330 }, await app.askPasskey(), async () => "used");
  expect((await shown()).bech32Address).toBe("mars1mthlxa20dprncnpyrwhqfmeh3ee6whecnwg9ze");
});

test.each([
  ["a new passkey changes its output", create, [SECRET, OTHER], "unsteady"],
  ["it does so after none at creation", create, [undefined, SECRET, OTHER], "unsteady"],
  ["an existing one changes its output", reopen, [SECRET, OTHER], "unsteady"],
  ["one for restored words does", restore, [OTHER, THIRD], "unsteady"],
  ["only creation gives an output", create, [SECRET, undefined], "unsupported"],
  ["the output is short", reopen, [SECRET.slice(16), SECRET.slice(16)], "unsupported"],
  ["the output is all zeros", reopen, [new Uint8Array(32), new Uint8Array(32)], "unsupported"],
])("there is no address if %s", async (_, begin, outputs, reason) => {
  answering(...outputs);
  await expect(begin()).rejects.toMatchObject({ reason });
  expect(app.currentPasskey()).toBeUndefined();
  expect([...stored.keys()], "no draft is left to retry").toEqual([]);
});

describe("an unexpected account", () => {
  test("never replaces the known one, even if the user opens it", async () => {
    stored.set("mars.passkey", RELEASED);
    answering(OTHER, OTHER, OTHER, OTHER, SECRET, SECRET);
    const doubt = (await reopen()) as Doubt;
    expect(doubt).toMatchObject({ outcome: "changed", known: JSON.parse(RELEASED) });
    expect([...stored.values()]).toEqual([RELEASED]);
    app.keep(doubt.passkey);
    expect((await shown()).name).toBe("Wallet A1B2C3-2");
    expect(await reopen()).toEqual(doubt);
    expect(await reopen("unchecked")).toEqual({ outcome: "open" });
    expect(stored.get("mars.passkey")).toBe(RELEASED);
  });

  test("does not replace it where there is no room for both", async () => {
    stored.set("mars.passkey", RELEASED);
    full = /0102/;
    answering(OTHER, OTHER);
    app.keep(((await reopen()) as Doubt).passkey);
    expect([...stored.values()]).toEqual([RELEASED]);
  });

  test.each(["unused", "unchecked"] as const)("does not become the known one: %s", async (usage) => {
    answering(OTHER, OTHER, OTHER, OTHER, SECRET, SECRET, OTHER, OTHER);
    app.keep(((await reopen(usage)) as Doubt).passkey);
    expect(await shown(await openTab())).toEqual(await shown());
    const again = (await reopen(usage)) as Doubt;
    expect(again.outcome).toBe(usage);
    app.keep(again.passkey);
    expect(await reopen()).toEqual({ outcome: "open" });
    expect(await shown()).toEqual({ name: "Wallet A1B2C3", bech32Address: ADDRESS });
    expect((await reopen()).outcome).toBe("changed");
  });

  test("opens once it has money, but does not displace the right one", async () => {
    answering(OTHER, OTHER, OTHER, OTHER, SECRET, SECRET);
    app.keep(((await reopen("unused")) as Doubt).passkey);
    expect(await reopen()).toEqual({ outcome: "open" });
    expect(await reopen()).toEqual({ outcome: "open" });
    expect(stored.get("mars.passkey.0102")).toBe(RELEASED);
  });

  test("is noticed after another wallet was open", async () => {
    stored.set("mars.passkey", RELEASED);
    answering(THIRD, THIRD, OTHER, OTHER);
    await create();
    expect((await reopen()).outcome).toBe("changed");
  });

  test.each(["unused", "unchecked"] as const)("is one that is new here, and %s", async (usage) => {
    answering(SECRET, SECRET);
    expect((await reopen(usage)).outcome).toBe(usage);
    expect(stored.size).toBe(0);
  });

  test.each([null, ""])("cannot be opened with the user handle %j, unlike a used one", async (user) => {
    picked.user = user;
    answering(...Array(6).fill(SECRET));
    await expect(reopen("unused")).rejects.toMatchObject({ reason: "unidentified" });
    await expect(reopen("unchecked")).rejects.toMatchObject({ reason: "unidentified" });
    expect((await reopen()).outcome).toBe("open");
  });
});

describe("a restored wallet", () => {
  test("is stored as in the vector", async () => {
    const random = vi
      .spyOn(crypto, "getRandomValues")
      .mockImplementation((bytes) => (bytes as Uint8Array<ArrayBuffer>).fill(0xab));
    answering(OTHER, OTHER);
    await restore().finally(() => random.mockRestore());
    const entry = withRestored.localStorage["mars.passkey"].replace("0304", "ff00");
    expect(Object.fromEntries(stored)).toEqual({ "mars.passkey": entry, "mars.passkey.ff00": entry });
    expect(created[0]?.user).toBe(RESTORED.user);
  });

  test.each([
    ["no copy", {}],
    ["no copy", { "mars.passkey": "{", "mars.passkey.0304": "null" }],
    ["unreadable", withRestored.localStorage],
  ])("needs its own words, and no new passkey: %s", async (outcome, entries) => {
    stored = new Map(Object.entries(entries));
    picked = RESTORED;
    answering(THIRD, THIRD, THIRD, THIRD);
    const locked = (await reopen()) as Locked;
    expect(locked.outcome).toBe(outcome);
    await expect(restore(OTHER, locked)).rejects.toMatchObject({ reason: "other words" });
    expect(Object.fromEntries(stored)).toEqual(entries);
    await restore(SECRET, locked);
    expect(await (await openTab()).recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
    expect(created).toEqual([]);
  });

  test("outlasts another tab's new wallet, and opens again without a user handle", async () => {
    answering(OTHER, OTHER, THIRD, THIRD, OTHER, OTHER);
    await restore();
    const first = app;
    app = await openTab();
    await create();
    expect(await first.recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
    picked = { id: "ff00", user: null };
    await reopen();
    expect(await shown()).toEqual(await shown(first));
  });

  test("opens instead of the account that 0.19.0 derived from its passkey, on every chain", async () => {
    stored = new Map(Object.entries(withRestored.localStorage));
    stored.set("mars.passkey", RELEASED.replace("0102", "0304").replace(ADDRESS, "mars1stray"));
    expect((await shown()).bech32Address).toBe(ADDRESS);
    expect(app.strayPasskey()?.accounts[0]?.address).toBe("mars1stray");

    vi.stubGlobal("window", new EventTarget());
    const { WalletLink } = await import("../link");
    const [home, remote] = [new WalletLink(network), new WalletLink(network)];
    const account = { name: "Wallet ABABAB", address: ADDRESS, wallet: "Passkey" } as const;
    home.wallet = { state: "connected", account };
    const states = [ADDRESS, "mars1stray"].map((address) => {
      stored.set("mars.account.mars-test-1", JSON.stringify({ ...account, address }));
      remote.follow(home);
      return remote.wallet.state;
    });
    expect(states).toEqual(["connected", "idle"]);
  });

  test("works until a reload if the storage refuses it", async () => {
    full = /./;
    answering(OTHER, OTHER, OTHER);
    await restore();
    expect(app.survivesReload()).toBe(false);
    expect(await app.recoveryPhrase(network, ADDRESS)).toBe(PHRASE);
  });
});

describe("an unfinished passkey", () => {
  async function interrupt(begin: () => Promise<unknown>): Promise<void> {
    answering(undefined, null);
    await expect(begin()).rejects.toMatchObject({ reason: "unused" });
    app = await openTab();
    answering(OTHER, OTHER, THIRD, THIRD);
  }

  test.each([
    ["creating", create],
    ["restoring", restore],
  ])("is continued after a reload, and only once: %s", async (_, begin) => {
    await interrupt(begin);
    await begin();
    expect(app.currentPasskey()?.id).toBe("ff00");
    await begin();
    expect(app.currentPasskey()?.id).toBe("ff01");
  });

  test.each([
    ["restoring after creating", create, restore],
    ["creating after restoring", restore, create],
    ["other words", restore, () => restore(THIRD)],
  ])("is not used for %s", async (_, first, second) => {
    await interrupt(first);
    await second();
    expect(app.currentPasskey()?.id).toBe("ff01");
  });

  test.each([
    ["0506", create],
    ["0708", restore],
  ])("that 0.20.0 stored is continued: %s", async (id, begin) => {
    stored = new Map(Object.entries(withRestored.localStorage));
    answering(THIRD, THIRD);
    await begin();
    expect(app.currentPasskey()?.id).toBe(id);
  });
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
  expect(app.obstacle()?.reason).toBe(reason);
});

test("a successor exists only once its passkey has proved steady, and never displaces the old wallet", async () => {
  answering(OTHER, OTHER);
  await restore();
  const succeed = () => app.createSuccessor(network.file, app.currentPasskey() ?? expect.unreachable());
  for (const [second, reason] of [
    [OTHER, "unsteady"],
    [null, "unused"],
  ] as const) {
    answering(THIRD, second);
    await expect(succeed()).rejects.toMatchObject({ reason });
    expect(app.relatedWallets("successor", ADDRESS)[0]).toBeUndefined();
  }
  answering(THIRD, THIRD);
  const next = await succeed();
  expect(created).toHaveLength(3);

  app = await openTab();
  expect((await shown()).bech32Address).toBe(ADDRESS);
  expect(app.relatedWallets("successor", ADDRESS)[0]).toEqual(next);
  app.keep(next);
  answering(OTHER);
  const old = app.relatedWallets("predecessor", app.addressOf(next))[0];
  expect(await app.recoveryPhrase(network, ADDRESS, old)).toBe(PHRASE);
});

test("a doubted account moves too, but is not confused with the one that its passkey first opened", async () => {
  answering(SECRET, SECRET);
  await reopen();
  answering(OTHER, OTHER);
  const { passkey: doubted } = (await reopen()) as Doubt;
  app.keep(doubted);
  answering(THIRD, THIRD);
  const next = await app.createSuccessor(network.file, doubted);
  expect(app.relatedWallets("successor", app.addressOf(doubted))).toEqual([next]);
  expect(app.relatedWallets("predecessor", app.addressOf(next))).toEqual([]);
  expect([next, doubted].map(app.addressOf).map(app.isSuccessor)).toEqual([true, false]);
});
