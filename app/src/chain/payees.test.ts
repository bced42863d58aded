import { TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import type { Message } from "mars-sdk";
import { toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { pack } from "../../../sdk/src/signing/encode";
import { withPayees } from "../features/send/use-recipients";
import { network } from "../test/network";
import { payeesOf } from "./payees";

function payees(message: Message, signer = "mars1me", code = 0) {
  const bodyBytes = TxBody.encode(
    TxBody.fromPartial({ messages: pack(signer, [message]), memo: "7" }),
  ).finish();
  const tx = toBase64(TxRaw.encode(TxRaw.fromPartial({ bodyBytes })).finish());
  return payeesOf(
    network,
    { tx, hash: "", height: "1", tx_result: { code, log: "", events: [] } },
    "mars1me",
  );
}

const coins = { to: "mars1ana", coins: [{ denom: "uusdc", amount: "5" }] };
const transfer = { recipient: "mars1ana", amount: "5" };
const tokens = { contract: "mars1usdm", msg: { transfer } };

test.each([coins, tokens])("a transfer counts only if the account signed it and it succeeded", (message) => {
  expect(payees(message)).toEqual([{ address: "mars1ana", memo: "7" }]);
  expect(payees(message, "mars1stranger")).toEqual([]);
  expect(payees(message, "mars1me", 5)).toEqual([]);
});

test.each<[string, Message]>([
  ["of nothing", { ...tokens, msg: { transfer: { ...transfer, amount: "0" } } }],
  ["by allowance", { ...tokens, msg: { transfer_from: { ...transfer, owner: "mars1me" } } }],
  ["of an unknown token", { ...tokens, contract: "mars1fake" }],
])("a transfer %s does not count", (_, message) => expect(payees(message)).toEqual([]));

test("new recipients push out only those without a name, and another memo is another recipient", () => {
  const known = ["Ana", "", "Bo"].map((name, at) => ({ address: `${at}`, memo: "old", name }));
  const all = withPayees(
    known,
    [..."2abacde"].map((address) => ({ address, memo: "new" })),
  );
  expect(all.map(({ address }) => address).join("")).toBe("2abcd02");
  expect(all[0]).toEqual({ address: "2", memo: "new", name: "" });
  expect(all.at(-1)).toEqual({ address: "2", memo: "old", name: "Bo" });
});
