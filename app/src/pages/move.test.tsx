import type { ReactNode } from "preact/compat";
import { afterEach, expect, test, vi } from "vitest";
import YourAccount from "../shell/your-account";
import { type App, AppContext, useApp } from "../state/hooks";
import { textOf } from "../test/render";
import { type Passkey, setCurrentPasskey } from "../wallet/passkey/store";
import Move from "./move";

const passkey = (id: string) =>
  ({ id, tag: id.toUpperCase(), accounts: [{ address: `mars1${id}` }] }) as Passkey;

/** The storage after moves from each wallet to the next. */
const movedAlong = (...ids: string[]): Record<string, unknown> =>
  Object.fromEntries(
    ids.flatMap((id, at) => [
      [`mars.passkey.${id}`, passkey(id)],
      [`mars.backed-up.mars1${id}`, "checked"],
      [`mars.successor.mars1${id}`, { id: ids[at + 1] }],
      [`mars.predecessor.mars1${id}`, { id: ids[at - 1] }],
    ]),
  );

function WithPasskey({ id, children }: { id: string; children: ReactNode }) {
  const wallet = { state: "connected", account: { address: `mars1${id}`, wallet: "Passkey" } };
  return <AppContext value={{ ...useApp(), link: { wallet } } as App}>{children}</AppContext>;
}

function shown(page: ReactNode, id: string, stored: Record<string, unknown>, path = "/move"): string {
  vi.stubGlobal("localStorage", { getItem: (key: string) => JSON.stringify(stored[key]) ?? null });
  setCurrentPasskey(passkey(id), true);
  return textOf(<WithPasskey id={id}>{page}</WithPasskey>, { answers: {}, now: 0, path });
}

afterEach(() => void vi.unstubAllGlobals());

test("a wallet that was never restored is offered the move", () => {
  const dialog = shown(<YourAccount close={() => {}} />, "a", {});
  expect(dialog).toContain("Move my money to a new wallet");
  expect(dialog).not.toContain("Your lost passkey");
  expect(shown(<Move />, "a", {})).toContain("Create a wallet");
});

test("a new wallet greets its owner, leads back to all the old ones, and can move again", () => {
  const stored = movedAlong("a", "b", "c");
  const arrival = shown(<Move />, "c", stored, "/move?into=mars1c");
  expect(arrival).toMatch(/This is your new wallet .* Wallet B .* Wallet A /);
  expect(arrival).not.toContain("Create a wallet");
  expect(shown(<Move />, "c", stored)).toContain("Create a wallet");
  expect(shown(<Move />, "b", stored, "/move?into=mars1c")).not.toContain("This is your new wallet");
});

test("a link cannot make a wallet pass for a new one", () => {
  const arrival = (stored: Record<string, unknown>) => shown(<Move />, "a", stored, "/move?into=mars1a");
  expect(arrival({})).toMatch(/Move my money to a new wallet .* Create a wallet/);
  expect(arrival({ "mars.predecessor.mars1a": { doubted: true } })).toContain("This is your new wallet");
});

test("after a second move, the first wallet sends to the newest that has a backup", () => {
  const stored = movedAlong("a", "b", "c");
  expect(shown(<Move />, "a", stored)).toContain("Your new wallet is Wallet C.");
  expect(shown(<YourAccount close={() => {}} />, "a", stored)).toContain("sent to Wallet C instead");
  expect(shown(<Move />, "a", { ...stored, "mars.backed-up.mars1c": undefined })).toContain(
    "Your new wallet is Wallet B.",
  );
});

test("an interrupted move continues, or starts over because a thief may have the new passkey too", () => {
  const text = shown(<Move />, "a", { ...movedAlong("a", "b"), "mars.backed-up.mars1b": undefined });
  expect(text).toMatch(/Your new wallet is Wallet B\. .* Continue .* Start over with a new passkey/);
});

test("a damaged storage cannot send the page in circles", () => {
  const stored = { ...movedAlong("a", "b"), "mars.predecessor.mars1a": { id: "b" } };
  expect(shown(<Move />, "b", stored)).toContain("Your old wallet");
});
