import { Sender } from "mars-sdk/signing";
import { deliver, findTransfers } from "../deliver.ts";
import { reasonOf } from "../errors.ts";
import { readKeys } from "../keys.ts";
import { MarsEnd } from "../mars-end.ts";
import { type ConnectOptions, connect } from "./connect.ts";

type Options = ConnectOptions & { keyFile: string; announce?: string; allowFiles?: boolean };

const PARTLY_PAID = 3;

/** Delivers each transfer of a transaction, even if another one fails. */
export async function deliverCommand(hash: string, options: Options): Promise<void> {
  const { mars, remote, usdm } = await connect(options);
  const keys = await readKeys(options.keyFile, mars.network.file.bech32_prefix);
  const home = new MarsEnd(mars, remote.route, () => Sender.of(mars, keys.mars()));
  for (const transfer of await findTransfers(hash, remote.end(keys, options.announce), home)) {
    const subject = `${usdm(transfer.message.amount)} to ${transfer.to.name}`;
    try {
      const payment = await deliver(transfer, options);
      if (payment === undefined) console.log(`${subject}: already delivered`);
      else if (payment.unpaid === 0n) console.log(`${subject}: delivered in ${payment.hash}`);
      else {
        console.log(
          `${subject}: partly paid in ${payment.hash}; repeat this later for ${usdm(payment.unpaid)}`,
        );
        process.exitCode ??= PARTLY_PAID;
      }
    } catch (error) {
      console.error(`error: ${subject}: ${reasonOf(error)}`);
      process.exitCode = 1;
    }
  }
}
