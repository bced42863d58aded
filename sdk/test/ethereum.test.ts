import {
  type AccountData,
  DirectSecp256k1Wallet,
  makeAuthInfoBytes,
  makeSignDoc,
  type OfflineDirectSigner,
} from "@cosmjs/proto-signing";
import { AuthInfo } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { expect, test } from "vitest";

import { ethereumKeyType, Network } from "../src/index.js";
import { readAccount, signerOn } from "../src/signing/ethereum.js";
import { sign } from "../src/signing/sign.js";
import { file } from "./network.js";
import { message } from "./protobuf.js";

const INJECTIVE = "/injective.crypto.v1beta1.ethsecp256k1.PubKey";
const ETHERMINT = "/ethermint.crypto.v1.ethsecp256k1.PubKey";
const ethereum = { slip44: 60, key_algos: ["ethsecp256k1"] };
const injective = new Network({ ...file, ...ethereum, extra_codecs: ["injective"] });
const key = message([1, new Uint8Array(33).fill(2)]);

test.each([
  [{}, undefined],
  [{ slip44: 60, key_algos: ["secp256k1"] }, undefined],
  [{ key_algos: ["secp256k1", "ethsecp256k1"] }, undefined],
  [ethereum, "/cosmos.evm.crypto.v1.ethsecp256k1.PubKey"],
  [{ ...ethereum, extra_codecs: ["ethermint"] }, ETHERMINT],
  [{ slip44: 60, chain_id: "injective-888" }, INJECTIVE],
])("the type of key follows from the network file: %j", (fields, type) => {
  expect(ethereumKeyType({ ...file, ...fields })).toBe(type);
});

test.each([INJECTIVE, ETHERMINT])("an account that has signed with %s can be read", (type) => {
  const base = message([1, "inj1you"], [2, message([1, type], [2, key])], [3, 77], [4, 3]);
  for (const account of [
    { typeUrl: "/cosmos.auth.v1beta1.BaseAccount", value: base },
    { typeUrl: "/injective.types.v1beta1.EthAccount", value: message([1, base], [2, "code hash"]) },
  ]) {
    expect(readAccount(account)).toMatchObject({ address: "inj1you", accountNumber: 77n, sequence: 3 });
  }
});

test("what is signed names the chain's type of key", async () => {
  const wallet = await DirectSecp256k1Wallet.fromKey(new Uint8Array(32).fill(1));
  const [account] = await wallet.getAccounts();
  const pubkey = { typeUrl: "/cosmos.crypto.secp256k1.PubKey", value: key };
  const info = makeAuthInfoBytes([{ pubkey, sequence: 3 }], [], 1, undefined, undefined);
  const signer = signerOn(injective, wallet) as OfflineDirectSigner;
  const { signed } = await signer.signDirect(
    account?.address ?? "",
    makeSignDoc(new Uint8Array(), info, "injective-1", 77n),
  );
  expect(AuthInfo.decode(signed.authInfoBytes).signerInfos[0]?.publicKey).toEqual({
    ...pubkey,
    typeUrl: INJECTIVE,
  });
});

test("a Ledger is refused only where keys are Ethereum's", () => {
  const ledger = { getAccounts: async () => [], signAmino: () => expect.unreachable() };
  expect(() => signerOn(injective, ledger)).toThrow("A Ledger or another amino signer cannot sign");
  expect(signerOn(new Network(file), ledger)).toBe(ledger);
});

test("a signer that names no algorithm has a Cosmos key", async () => {
  const wallet = await DirectSecp256k1Wallet.fromKey(new Uint8Array(32).fill(1));
  const { address, pubkey } = (await wallet.getAccounts())[0] ?? expect.unreachable();
  const signWith = (signer: OfflineDirectSigner) =>
    sign(new Network(file), signer, {
      account: { address, pubkey: null, accountNumber: 3n, sequence: 2 },
      messages: [],
      memo: "",
      gas: 1,
      fee: { asset: new Network(file).asset("MARS"), denom: "umars", amount: 5n },
      timeoutHeight: 0n,
    });
  const getAccounts = async () => [{ address, pubkey } as AccountData];
  expect(await signWith({ getAccounts, signDirect: wallet.signDirect.bind(wallet) })).toEqual(
    await signWith(wallet),
  );
});
