import type * as kit from "@solana/kit";
import { getMintDecoder, getTokenDecoder } from "@solana-program/token";
import { type Mars, showAmount } from "mars-sdk";
import { checkReturnRecipient, localWord, type RemoteRoute } from "mars-sdk/hyperlane";
import { Failure } from "../errors.ts";
import { fromWord, ofMailbox, ofRouter, TOKEN_2022_PROGRAM } from "./addresses.ts";
import { burnInstruction } from "./instructions.ts";
import { outboxLayout, tokenLayout } from "./layouts.ts";
import { readAccount, type SolanaRpc } from "./rpc.ts";

/** A route's token on Solana. The route names its program, the router; wallets know it by its mint. */
export class SolanaToken {
  readonly rpc: SolanaRpc;
  readonly route: RemoteRoute;
  readonly router: kit.Address;
  /** The contract on Mars, as a word. */
  readonly contract: string;
  private readonly mars: Mars;

  constructor(rpc: SolanaRpc, mars: Mars, route: RemoteRoute) {
    this.rpc = rpc;
    this.route = route;
    this.router = fromWord(route.terms.router);
    this.contract = localWord(mars.network.address("hyperlane"));
    this.mars = mars;
  }

  /** The token's settings. Fails on another cluster than the route's. */
  async state() {
    const { rpc, router, route } = this;
    const state = await readAccount(rpc, router, await ofRouter.state(router), tokenLayout);
    if (state === undefined) throw this.wrongCluster(`it has no token ${router}`);
    const outbox = await readAccount(rpc, state.mailbox, await ofMailbox.outbox(state.mailbox), outboxLayout);
    if (outbox === undefined) throw this.wrongCluster(`it has no mailbox ${state.mailbox}`);
    if (outbox.domain !== route.domain)
      throw this.wrongCluster(`its mailbox has domain ${outbox.domain} instead of ${route.domain}`);
    return { ...state, router };
  }

  async supply(): Promise<bigint> {
    const address = await ofRouter.mint(this.router);
    const mint = await readAccount(this.rpc, TOKEN_2022_PROGRAM, address, getMintDecoder());
    if (mint === undefined) throw this.wrongCluster(`it has no mint ${address}`);
    return mint.supply;
  }

  /** What a wallet's associated token account holds. The router mints to and burns from no other. */
  async balance(owner: kit.Address): Promise<bigint> {
    const address = await ofRouter.tokenAccount(this.router, owner);
    return (await readAccount(this.rpc, TOKEN_2022_PROGRAM, address, getTokenDecoder()))?.amount ?? 0n;
  }

  /** The instruction that burns tokens for an account on Mars. */
  async prepareReturn(holder: kit.KeyPairSigner, to: string, amount: bigint): Promise<kit.Instruction> {
    const { name, homeDomain: destination } = this.route;
    if (amount <= 0n) throw new Failure("input", `${this.show(amount)} is not a positive amount.`);
    const recipient = await checkReturnRecipient(this.mars, this.mars.network, to);
    const programs = await this.checkPairing();
    const balance = await this.balance(holder.address);
    if (amount > balance)
      throw new Failure(
        "not_sent",
        `${holder.address} has ${this.show(balance)} on ${name}, less than ${this.show(amount)}.`,
      );
    return burnInstruction(programs, holder, { destination, recipient, amount });
  }

  /** Checks that the contract on Mars would accept the token's messages, and pay what was burned. */
  private async checkPairing() {
    const { name, homeDomain, terms } = this.route;
    const state = await this.state();
    const refuse = (fault: string) => new Failure("not_sent", `The token on ${name} ${fault}.`);
    const [tree, enrolled] = [fromWord(terms.tree), state.routers.get(homeDomain)];
    const { decimals } = this.mars.network.asset("USDM");
    if (state.mailbox !== tree)
      throw refuse(
        `uses the mailbox ${state.mailbox}, but Mars accepts returns only from the tree of ${tree}`,
      );
    if (enrolled === undefined) throw refuse(`has no router for this network's domain, ${homeDomain}`);
    if (enrolled !== this.contract)
      throw refuse(`sends returns to 0x${enrolled} instead of this network's contract, 0x${this.contract}`);
    if (state.decimals !== decimals || state.remoteDecimals !== decimals)
      throw refuse(
        `has ${state.decimals} decimals and assumes ${state.remoteDecimals} on Mars, but USDM has ${decimals}`,
      );
    if (state.paymaster !== null) throw refuse("has a gas paymaster, which this tool cannot pay");
    return state;
  }

  show(amount: bigint): string {
    return showAmount({ asset: this.mars.network.asset("USDM"), amount });
  }

  private wrongCluster(evidence: string): Failure {
    return new Failure(
      "wrong_chain",
      `The node's cluster is not that of the route ${this.route.name}: ${evidence}.`,
    );
  }
}
