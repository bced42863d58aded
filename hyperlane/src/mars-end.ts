import { findEvents, type Mars, NodeError, type Transaction, usedItsSequence } from "mars-sdk";
import {
  localWord,
  type RemoteRoute,
  remoteRoute,
  returnState,
  sentMessages,
  type TransferMessage,
} from "mars-sdk/hyperlane";
import type { Sender } from "mars-sdk/signing";
import { type Address, type Hex, isHash } from "viem";
import type { End } from "./deliver.ts";
import { Failure } from "./errors.ts";
import { bare, prefixed } from "./hex.ts";

/** A route's end on Mars, where one contract plays every role. */
export class MarsEnd implements End {
  readonly name = "Mars";
  private readonly mars: Mars;
  private readonly route: RemoteRoute;
  private readonly sender: () => Promise<Sender>;
  private readonly contract: string;

  /** Only deliveries to Mars call `sender`. */
  constructor(mars: Mars, route: RemoteRoute, sender: () => Promise<Sender>) {
    this.mars = mars;
    this.route = route;
    this.sender = sender;
    this.contract = mars.network.address("hyperlane");
  }

  async dispatchesIn(hash: string) {
    if (!isHash(hash)) return undefined;
    const found = await findTransaction(this.mars, hash);
    if (found === undefined) return undefined;
    if (!usedItsSequence(found.tx_result)) {
      throw new Failure(
        "unreadable",
        `The Mars node lists only a copy of ${hash} that failed without a fee, in block ${found.height}. An earlier block may have its success, so do not send the transfer again.`,
      );
    }
    const tree = prefixed(localWord(this.contract));
    return (
      sentMessages(this.mars.network, found.tx_result.events)
        .filter(({ destination }) => destination === this.route.domain)
        // The contract puts every message into its tree, so a nonce is also an index.
        .map((message) => ({
          message,
          leaf: { domain: message.origin, tree, index: message.nonce, id: prefixed(message.id) },
        }))
    );
  }

  async locationsOf(validators: readonly Address[]) {
    const query = this.mars.network.query("hyperlane", {
      get_announce_storage_locations: { validators: validators.map(bare) },
    });
    return (await this.mars.query(query)).storage_locations.map(([, locations]) => locations);
  }

  async hasDelivered(message: TransferMessage) {
    return (await returnState(this.mars, this.mars.network, message)).status === "delivered";
  }

  async quorumFor({ origin }: TransferMessage) {
    const { terms } = await remoteRoute(this.mars, this.mars.network, origin);
    return { validators: terms.validators.map(prefixed), threshold: terms.threshold };
  }

  async process(message: TransferMessage, proof: Hex) {
    const call = this.mars.network.call("hyperlane", {
      process: { metadata: bare(proof), message: message.bytes },
    });
    const { hash, events } = await (await this.sender()).send([call]);
    const [returned] = findEvents(events, this.contract, "mars_route_returned");
    return { hash, unpaid: BigInt(returned?.unpaid ?? message.amount) };
  }
}

export async function findTransaction({ rpc }: Mars, hash: Hex): Promise<Transaction | undefined> {
  try {
    return await rpc.call<Transaction>("tx", { hash: Buffer.from(bare(hash), "hex").toString("base64") });
  } catch (error) {
    if (error instanceof NodeError && /not found/.test(error.message)) return undefined;
    throw error;
  }
}
