// USDM in Hyperlane's published Solana programs, with one holder.

import * as kit from "@solana/kit";
import { decodeMessage, type TransferMessage } from "mars-sdk/hyperlane";
import { type Hex, hexToBytes, size, toHex } from "viem";
import type { LocalMars } from "../../src/dev/local-mars.ts";
import { prefixed } from "../../src/hex.ts";
import * as sdk from "./hyperlane.ts";
import { bytes, Runtime, u32 } from "./runtime.ts";

const DOMAIN = 31339;
const {
  SYSTEM_PROGRAM_ADDRESS: SYSTEM,
  SPL_NOOP_PROGRAM_ADDRESS: NOOP,
  TOKEN_2022_PROGRAM_ADDRESS: TOKENS,
} = sdk;
const ASSOCIATED_TOKENS = kit.address("ATokenGPvbdGVxr1b2hvZbsiqW5xWH25efTNsLJA8knL");
/** Where accounts keep a token balance, a mint's supply and a dispatched message. */
const OFFSET = { balance: 64, supply: 36, message: 53 };
const MESSAGE_BYTES = 141;

const raw = (address: kit.Address) => bytes(kit.getAddressEncoder().encode(address));
const sized = (hex: Hex) => bytes(u32(size(hex)), hexToBytes(hex));
const read = (address: kit.Address) => ({ address, role: kit.AccountRole.READONLY });
const write = (address: kit.Address) => ({ address, role: kit.AccountRole.WRITABLE });
const sign = (signer: kit.KeyPairSigner) => ({
  address: signer.address,
  role: kit.AccountRole.WRITABLE_SIGNER,
  signer,
});
const derive = async (programAddress: kit.Address, ...seeds: (string | Uint8Array)[]) =>
  (await kit.getProgramDerivedAddress({ programAddress, seeds }))[0];

async function deployPrograms(svm: Runtime, payer: kit.KeyPairSigner, mars: LocalMars) {
  const programs = sdk.HYPERLANE_SVM_PROGRAM_BYTES;
  const mailbox = await svm.load(programs.mailbox);
  const ism = await svm.load(programs.multisigIsm);
  const router = await svm.load(programs.tokenSynthetic);
  const { address: mint } = await sdk.deriveSyntheticMintPda(router);
  const { address: rentPayer } = await sdk.deriveAtaPayerPda(router);
  const { addresses: validators, threshold } = mars.validators;
  const { domain } = mars;

  const fees = { maxProtocolFee: 0n, protocolFee: { fee: 0n, beneficiary: payer.address } };
  await svm.run(
    payer,
    await sdk.getInitializeMultisigIsmMessageIdInstruction(ism, payer),
    await sdk.getSetValidatorsAndThresholdInstruction({
      programAddress: ism,
      owner: payer,
      domain,
      validators,
      threshold,
    }),
    await sdk.buildInitMailboxInstruction(mailbox, payer, { localDomain: DOMAIN, defaultIsm: ism, ...fees }),
  );
  const token = {
    mailbox,
    interchainSecurityModule: ism,
    interchainGasPaymaster: null,
    decimals: 6,
    remoteDecimals: 6,
  };
  await svm.run(
    payer,
    await sdk.getTokenInitInstruction(router, payer, token, [write(mint), write(rentPayer)]),
    // Token-2022: a metadata pointer, then a mint with six decimals that only the router can issue.
    { programAddress: TOKENS, accounts: [write(mint)], data: bytes([39, 0], raw(payer.address), raw(mint)) },
    { programAddress: TOKENS, accounts: [write(mint)], data: bytes([20, 6], raw(mint), [0]) },
    await sdk.getTokenEnrollRemoteRoutersInstruction(router, payer.address, [
      { domain, router: hexToBytes(mars.contract) },
    ]),
  );
  svm.fund(rentPayer);
  return { mailbox, ism, router, mint, rentPayer };
}

export async function deploySolanaToken(mars: LocalMars) {
  const svm = new Runtime();
  const [payer, holder] = [await svm.newKey(), await svm.newKey()];
  for (const { address } of [payer, holder]) svm.fund(address);
  const { mailbox, ism, router, mint, rentPayer } = await deployPrograms(svm, payer, mars);
  const { address: state } = await sdk.deriveHyperlaneTokenPda(router);
  const account = await derive(ASSOCIATED_TOKENS, ...[holder.address, TOKENS, mint].map(raw));

  return {
    domain: DOMAIN,
    tree: toHex(raw(mailbox)),
    router: toHex(raw(router)),
    holder: holder.address,
    balance: () => svm.data(account).readBigUInt64LE(OFFSET.balance),
    supply: () => svm.data(mint).readBigUInt64LE(OFFSET.supply),

    async burn(recipient: Hex, amount: bigint): Promise<TransferMessage> {
      const unique = await svm.newKey();
      const stored = await derive(mailbox, "hyperlane-dispatched_message-", raw(unique.address));
      const value = { destinationDomain: mars.domain, recipient: hexToBytes(recipient), amountOrId: amount };
      await svm.run(holder, {
        programAddress: router,
        data: sdk.encodeTokenProgramInstruction({ kind: "transferRemote", value }),
        accounts: [
          ...[SYSTEM, NOOP, state, mailbox].map(read),
          write((await sdk.deriveMailboxOutboxPda(mailbox)).address),
          read((await sdk.deriveMailboxDispatchAuthorityPda(router)).address),
          ...[holder, unique].map(sign),
          write(stored),
          read(TOKENS),
          ...[mint, account].map(write),
        ],
      });
      return decodeMessage(svm.data(stored).toString("hex", OFFSET.message, OFFSET.message + MESSAGE_BYTES));
    },

    async process(message: TransferMessage, proof: Hex): Promise<void> {
      await svm.run(payer, {
        programAddress: mailbox,
        data: bytes([1], sized(proof), sized(prefixed(message.bytes))),
        accounts: [
          sign(payer),
          read(SYSTEM),
          write((await sdk.deriveMailboxInboxPda(mailbox)).address),
          read((await sdk.deriveMailboxProcessAuthorityPda(mailbox, router)).address),
          write(await derive(mailbox, "hyperlane-processed_message-", hexToBytes(prefixed(message.id)))),
          ...[state, NOOP, ism, (await sdk.deriveMultisigIsmDomainDataPda(ism, mars.domain)).address].map(
            read,
          ),
          ...[router, SYSTEM, state, holder.address, TOKENS, ASSOCIATED_TOKENS].map(read),
          ...[mint, account, rentPayer].map(write),
        ],
      });
    },
  };
}
