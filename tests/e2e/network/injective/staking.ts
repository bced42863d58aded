// Changes the power of Injective's validator in every block. It signs here, because `injectived` is too slow to start.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

import {
  Bip39,
  EnglishMnemonic,
  keccak256,
  Secp256k1,
  Slip10,
  Slip10Curve,
  stringToPath,
} from "@cosmjs/crypto";
import { fromBech32, toBech32, toHex } from "@cosmjs/encoding";
import { makeAuthInfoBytes, makeSignBytes, makeSignDoc } from "@cosmjs/proto-signing";
import { coin, coins } from "@cosmjs/stargate";
import { PubKey } from "cosmjs-types/cosmos/crypto/secp256k1/keys";
import { MsgDelegate } from "cosmjs-types/cosmos/staking/v1beta1/tx";
import { TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";

import * as chain from "../../chain.ts";
import { get, injectiveRest, injectiveRpc } from "../control.ts";
import type { Checked } from "../rpc.ts";
import { CHAIN_ID, GAS_PRICE, injectived } from "./node.ts";

const GAS = 400_000;
/** 1 INJ, which is one unit of power. */
const STAKE = coin(String(10n ** 18n), "inj");
/** Half of the node's pause between blocks. */
const INTERVAL_MS = 250;

async function delegateUntil(stop: AbortSignal): Promise<void> {
  const seed = await Bip39.mnemonicToSeed(new EnglishMnemonic(chain.mnemonic));
  const path = stringToPath(`m/44'/60'/0'/0/${chain.accounts["staker"]?.index}`);
  const { privkey } = Slip10.derivePath(Slip10Curve.Secp256k1, seed, path);
  const key = Secp256k1.compressPubkey((await Secp256k1.makeKeypair(privkey)).pubkey);
  const pubkey = {
    typeUrl: "/injective.crypto.v1beta1.ethsecp256k1.PubKey",
    value: PubKey.encode({ key }).finish(),
  };
  const delegatorAddress = await injectived("keys", "show", "staker", "--address");
  const validatorAddress = toBech32("injvaloper", fromBech32(delegatorAddress).data);
  const value = MsgDelegate.encode({ delegatorAddress, validatorAddress, amount: STAKE }).finish();
  const bodyBytes = TxBody.encode(
    TxBody.fromPartial({ messages: [{ typeUrl: MsgDelegate.typeUrl, value }] }),
  ).finish();
  const fee = coins(String(BigInt(GAS) * GAS_PRICE), "inj");
  const { info } = await get<{ info: { account_number: string; sequence: string } }>(
    `${injectiveRest}/cosmos/auth/v1beta1/account_info/${delegatorAddress}`,
  );

  for (let sequence = Number(info.sequence); !stop.aborted; sequence++) {
    const authInfoBytes = makeAuthInfoBytes([{ pubkey, sequence }], fee, GAS, undefined, undefined);
    const signed = makeSignBytes(
      makeSignDoc(bodyBytes, authInfoBytes, CHAIN_ID, Number(info.account_number)),
    );
    const signature = (await Secp256k1.createSignature(keccak256(signed), privkey)).toFixedLength();
    const tx = TxRaw.encode({ bodyBytes, authInfoBytes, signatures: [signature] }).finish();
    const { result } = await get<{ result: Checked }>(`${injectiveRpc}/broadcast_tx_sync?tx=0x${toHex(tx)}`);
    assert.equal(result.code, 0, result.log);
    await sleep(INTERVAL_MS);
  }
}

export async function whileStaking(action: () => Promise<void>): Promise<void> {
  const done = new AbortController();
  await Promise.all([delegateUntil(done.signal), action().finally(() => done.abort())]);
}
