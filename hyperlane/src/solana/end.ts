import * as kit from "@solana/kit";
import { decodeMessage, type TransferMessage } from "mars-sdk/hyperlane";
import type { Hex } from "viem";
import { aggregated } from "../checkpoint.ts";
import { type End, missingAnnounce } from "../deliver.ts";
import { Failure } from "../errors.ts";
import { prefixed } from "../hex.ts";
import {
  fromWord,
  hexOf,
  ofAnnounce,
  ofMailbox,
  ofModule,
  ofRouter,
  TOKEN_2022_PROGRAM,
} from "./addresses.ts";
import { processInstruction } from "./instructions.ts";
import {
  announceLayout,
  DISPATCHED_PREFIX,
  dispatchedLayout,
  locationsLayout,
  MODULE_PARTS,
  moduleLayout,
} from "./layouts.ts";
import { readAccount, type SolanaRpc, showSol } from "./rpc.ts";
import type { SolanaToken } from "./token.ts";
import { transact } from "./transact.ts";

export type SolanaAccess = {
  /** Only deliveries to Solana call it. */
  payer(): kit.KeyPairSigner;
  /** Hyperlane's `validatorAnnounce` program. Only returns need it. */
  announce?: kit.Address | undefined;
};

const TOKEN_ACCOUNT_BYTES = 170n;
/** Where a message's sender starts, in hex digits. */
const SENDER_AT = 18;

/** A route's end on Solana, whose token was deployed from deploy/hyperlane/solana-token.yaml. */
export class SolanaEnd implements End {
  readonly name: string;
  readonly token: SolanaToken;
  private readonly access: SolanaAccess;

  constructor(token: SolanaToken, access: SolanaAccess) {
    this.name = token.route.name;
    this.token = token;
    this.access = access;
  }

  async dispatchesIn(hash: string) {
    if (!isSignature(hash)) return undefined;
    const { rpc, route, contract } = this.token;
    const { mailbox } = await this.token.state();
    // The mailbox holds the tree and puts every message into it, so a nonce is also an index.
    return (await messagesIn(rpc, mailbox, hash))
      ?.filter((bytes) => bytes.startsWith(route.terms.router, SENDER_AT))
      .map(decodeMessage)
      .filter(({ destination, router }) => destination === route.homeDomain && router === contract)
      .map((message) => ({
        message,
        leaf: { domain: route.domain, tree: hexOf(mailbox), index: message.nonce, id: prefixed(message.id) },
      }));
  }

  async locationsOf(validators: readonly Hex[]) {
    const [{ rpc }, { announce }] = [this.token, this.access];
    if (announce === undefined) throw missingAnnounce(this.name);
    const { mailbox } = await this.token.state();
    const state = await readAccount(rpc, announce, await ofAnnounce.state(announce), announceLayout);
    if (state?.mailbox !== mailbox)
      throw new Failure("input", `${announce} is not the validatorAnnounce of the mailbox ${mailbox}.`);
    return Promise.all(
      validators.map(async (validator) => {
        const address = await ofAnnounce.locations(announce, validator);
        return (await readAccount(rpc, announce, address, locationsLayout))?.locations ?? [];
      }),
    );
  }

  async hasDelivered({ id }: TransferMessage) {
    const { mailbox } = await this.token.state();
    const address = await ofMailbox.processed(mailbox, prefixed(id));
    return (await readAccount(this.token.rpc, mailbox, address, kit.getBooleanDecoder())) ?? false;
  }

  async quorumFor() {
    const { validators, threshold } = await this.security();
    return { validators: validators.map(prefixed), threshold };
  }

  async process(message: TransferMessage, proof: Hex) {
    const [{ token }, payer] = [this, this.access.payer()];
    const { programs, capacity } = await this.security();
    await this.checkRentPayer(fromWord(message.recipient));
    const instruction = await processInstruction(programs, payer, message, aggregated(proof, MODULE_PARTS));
    const refusals = {
      [programs.mailbox]: {
        4: `The message is for domain ${message.destination}, not for ${this.name}.`,
        5: "The message has already been delivered.",
      },
      [programs.module]: {
        5: "The proof is malformed, or has too few signatures.",
        7: "Too few of the token's signers have signed the message.",
        11: `Deliveries to ${this.name} are paused.`,
        14: `${token.show(message.amount)} exceeds what is left of the mint limit, ${token.show(capacity)} a day.`,
      },
    };
    return { hash: await transact(token.rpc, payer, instruction, { refusals }), unpaid: 0n };
  }

  /** The programs that verify a message, and their settings. Their owner can change them at any time. */
  async security() {
    const { router, mailbox, module } = await this.token.state();
    const settings =
      module && (await readAccount(this.token.rpc, module, await ofModule.state(module), moduleLayout));
    if (module && settings) return { ...settings, programs: { router, mailbox, module } };
    throw new Failure(
      "unsupported",
      `The token on ${this.name} has no composite security module of its own.`,
    );
  }

  /** The rent payer funds a new holder's token account, and must keep its own rent. */
  private async checkRentPayer(recipient: kit.Address): Promise<void> {
    const { rpc, router } = this.token;
    const account = await kit.fetchEncodedAccount(rpc, await ofRouter.tokenAccount(router, recipient));
    if (account.exists && account.programAddress === TOKEN_2022_PROGRAM) return;
    const rent = (bytes: bigint) => rpc.getMinimumBalanceForRentExemption(bytes).send();
    const needed =
      (await rent(0n)) + (await rent(TOKEN_ACCOUNT_BYTES)) - (account.exists ? account.lamports : 0n);
    const payer = await ofRouter.rentPayer(router);
    const { value: balance } = await rpc.getBalance(payer).send();
    if (balance >= needed) return;
    throw new Failure(
      "not_sent",
      `The token's rent payer, ${payer}, has ${showSol(balance)}, and needs ${showSol(needed)} to open the recipient's account. Anyone can send it SOL.`,
    );
  }
}

/** The library's own test throws on text that is not base58. */
export const isSignature = (text: string): text is kit.Signature =>
  /^[1-9A-HJ-NP-Za-km-z]+$/.test(text) && kit.isSignature(text);

/** The messages that a transaction dispatched, in order. They come from accounts, because nodes truncate logs. */
export async function messagesIn(
  rpc: SolanaRpc,
  mailbox: kit.Address,
  signature: kit.Signature,
): Promise<string[] | undefined> {
  const found = await rpc
    .getTransaction(signature, { encoding: "json", maxSupportedTransactionVersion: 1 })
    .send();
  if (found === null) return undefined;
  const addresses = [
    ...found.transaction.message.accountKeys,
    ...(found.meta?.loadedAddresses?.writable ?? []),
  ];
  return (await kit.fetchEncodedAccounts(rpc, addresses, { minContextSlot: found.slot }))
    .flatMap((account) => (account.exists && account.programAddress === mailbox ? [account.data] : []))
    .filter((data) => kit.containsBytes(data, DISPATCHED_PREFIX, 0))
    .map((data) => dispatchedLayout.decode(data))
    .filter(({ slot }) => slot === found.slot)
    .sort((a, b) => a.nonce - b.nonce)
    .map(({ message }) => message);
}
