// The accounts that Hyperlane's programs derive from their own addresses.

import { type Address, address, getAddressCodec, getProgramDerivedAddress } from "@solana/kit";
import { findAssociatedTokenPda } from "@solana-program/token";
import { type Hex, hexToBytes, toHex } from "viem";

export const SYSTEM_PROGRAM = address("11111111111111111111111111111111");
export const NOOP_PROGRAM = address("noopb9bkMVfRPU8AsbpTUg8AQkHtKwMYZiFUjNRtMmV");
export const TOKEN_2022_PROGRAM = address("TokenzQdBNbLqP5VEhdkAS6EPFLC1PHnBqCXEpPxuEb");

export const hexOf = (account: Address): Hex => toHex(Uint8Array.from(getAddressCodec().encode(account)));

export const fromWord = (word: string): Address => getAddressCodec().decode(Buffer.from(word, "hex"));

/** Each word of the name is a seed, and so is each hyphen. */
async function derive(programAddress: Address, name: string, key?: Hex): Promise<Address> {
  const seeds = [...name.split(/(-)/).filter(Boolean), ...(key ? [hexToBytes(key)] : [])];
  return (await getProgramDerivedAddress({ programAddress, seeds }))[0];
}

export const ofRouter = {
  state: (router: Address) => derive(router, "hyperlane_message_recipient-handle-account_metas"),
  mint: (router: Address) => derive(router, "hyperlane_token-mint"),
  /** Pays for the token accounts of new holders. */
  rentPayer: (router: Address) => derive(router, "hyperlane_token-ata_payer"),
  dispatchAuthority: (router: Address) => derive(router, "hyperlane_dispatcher-dispatch_authority"),
  async tokenAccount(router: Address, owner: Address): Promise<Address> {
    const mint = await ofRouter.mint(router);
    return (await findAssociatedTokenPda({ owner, mint, tokenProgram: TOKEN_2022_PROGRAM }))[0];
  },
};

export const ofMailbox = {
  inbox: (mailbox: Address) => derive(mailbox, "hyperlane-inbox"),
  outbox: (mailbox: Address) => derive(mailbox, "hyperlane-outbox"),
  dispatched: (mailbox: Address, unique: Address) =>
    derive(mailbox, "hyperlane-dispatched_message-", hexOf(unique)),
  processed: (mailbox: Address, id: Hex) => derive(mailbox, "hyperlane-processed_message-", id),
  routerAuthority: (mailbox: Address, router: Address) =>
    derive(mailbox, "hyperlane-process_authority-", hexOf(router)),
  moduleAuthority: (mailbox: Address, module: Address) => derive(mailbox, "process_authority", hexOf(module)),
};

export const ofModule = {
  state: (module: Address) => derive(module, "hyperlane_ism-verify-account_metas"),
};

export const ofAnnounce = {
  state: (program: Address) => derive(program, "hyperlane_validator_announce-validator_announce"),
  locations: (program: Address, validator: Hex) =>
    derive(program, "hyperlane_validator_announce-storage_locations-", validator),
  replayGuard: (program: Address, id: Hex) =>
    derive(program, "hyperlane_validator_announce-replay_protection-", id),
};
