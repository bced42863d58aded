// Calls of Hyperlane's programs, which take their accounts by position.

import * as kit from "@solana/kit";
import { ASSOCIATED_TOKEN_PROGRAM_ADDRESS } from "@solana-program/token";
import type { TransferMessage } from "mars-sdk/hyperlane";
import { type Hex, hexToBytes, numberToBytes, size } from "viem";
import { prefixed } from "../hex.ts";
import {
  fromWord,
  NOOP_PROGRAM,
  ofMailbox,
  ofModule,
  ofRouter,
  SYSTEM_PROGRAM,
  TOKEN_2022_PROGRAM,
} from "./addresses.ts";

/** Starts each instruction of the token and of its security module. */
export const PREFIX = new Uint8Array(8).fill(1);
const TRANSFER_REMOTE = 1;
const INBOX_PROCESS = 1;

export const bytes = (...parts: Iterable<number>[]) => Uint8Array.from(parts.flatMap((part) => [...part]));
export const u32 = (value: number) => kit.getU32Encoder().encode(value);
export const sized = (hex: Hex) => bytes(u32(size(hex)), hexToBytes(hex));

export const read = (address: kit.Address) => ({ address, role: kit.AccountRole.READONLY });
export const write = (address: kit.Address) => ({ address, role: kit.AccountRole.WRITABLE });
export const sign = (signer: kit.KeyPairSigner) => ({
  address: signer.address,
  role: kit.AccountRole.WRITABLE_SIGNER,
  signer,
});

type Programs = { router: kit.Address; mailbox: kit.Address };

export async function burnInstruction(
  { router, mailbox }: Programs,
  holder: kit.KeyPairSigner,
  { destination, recipient, amount }: Pick<TransferMessage, "destination" | "recipient" | "amount">,
): Promise<kit.Instruction> {
  // Names the account in which the mailbox stores the message.
  const unique = await kit.generateKeyPairSigner();
  const littleEndian = numberToBytes(amount, { size: 32 }).reverse();
  return {
    programAddress: router,
    data: bytes(PREFIX, [TRANSFER_REMOTE], u32(destination), hexToBytes(prefixed(recipient)), littleEndian),
    accounts: [
      read(SYSTEM_PROGRAM),
      read(NOOP_PROGRAM),
      read(await ofRouter.state(router)),
      read(mailbox),
      write(await ofMailbox.outbox(mailbox)),
      read(await ofRouter.dispatchAuthority(router)),
      sign(holder),
      sign(unique),
      write(await ofMailbox.dispatched(mailbox, unique.address)),
      read(TOKEN_2022_PROGRAM),
      write(await ofRouter.mint(router)),
      write(await ofRouter.tokenAccount(router, holder.address)),
    ],
  };
}

export async function processInstruction(
  { router, mailbox, module }: Programs & { module: kit.Address },
  payer: kit.KeyPairSigner,
  message: TransferMessage,
  metadata: Hex,
): Promise<kit.Instruction> {
  const [state, recipient] = [await ofRouter.state(router), fromWord(message.recipient)];
  return {
    programAddress: mailbox,
    data: bytes([INBOX_PROCESS], sized(metadata), sized(prefixed(message.bytes))),
    accounts: [
      sign(payer),
      read(SYSTEM_PROGRAM),
      write(await ofMailbox.inbox(mailbox)),
      read(await ofMailbox.routerAuthority(mailbox, router)),
      write(await ofMailbox.processed(mailbox, prefixed(message.id))),
      read(state),
      read(NOOP_PROGRAM),
      // To verify the message.
      read(module),
      write(await ofModule.state(module)),
      read(await ofMailbox.moduleAuthority(mailbox, module)),
      // To mint.
      read(router),
      read(SYSTEM_PROGRAM),
      read(state),
      read(recipient),
      read(TOKEN_2022_PROGRAM),
      read(ASSOCIATED_TOKEN_PROGRAM_ADDRESS),
      write(await ofRouter.mint(router)),
      write(await ofRouter.tokenAccount(router, recipient)),
      write(await ofRouter.rentPayer(router)),
    ],
  };
}
