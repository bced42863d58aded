import { createInterface } from "node:readline/promises";
import { type RemoteRoute, remoteRoute, returnOutlook } from "mars-sdk/hyperlane";
import type { End } from "../deliver.ts";
import { Failure, reasonOf } from "../errors.ts";
import { readKeys } from "../keys.ts";
import { type ConnectOptions, connect } from "./connect.ts";

type Options = ConnectOptions & { keyFile: string; yes?: boolean; acceptDelay?: boolean };

/** Burns USDM on the other chain, and prints the transaction's hash. */
export async function returnCommand(typed: string, recipient: string, options: Options): Promise<void> {
  const { mars, remote, usdm } = await connect(options);
  const keys = await readKeys(options.keyFile, mars.network.file.bech32_prefix);
  const [{ network }, { route }] = [mars, remote];
  const { asset, amount } = network.amount(typed);
  if (asset !== network.asset("USDM"))
    throw new Failure("input", `Only USDM can return, not ${asset.symbol}.`);
  const burn = await remote.prepareReturn(keys, recipient, amount);

  const checkDelays = async (current: RemoteRoute) => {
    const { paused, uncovered, atOnce, wait, ahead, deficit } = returnOutlook(
      current,
      amount,
      await remote.supply(),
    );
    const delays = [
      paused && "Returns are paused, so nothing is paid until the pause ends.",
      uncovered > 0n && `The escrow lacks ${usdm(uncovered)}, which may never be paid.`,
      deficit > 0n &&
        `The tokens on ${route.name} exceed the escrow by ${usdm(deficit)}, so the last returns may never be paid.`,
      wait > 0 && ahead > 0n && `Up to ${usdm(ahead)} of earlier returns may be waiting.`,
      wait > 0 &&
        `The daily limit allows ${usdm(atOnce)} at once, and the rest over about ${Math.ceil(wait / 3600)} h.`,
    ].filter(Boolean);
    if (delays.length === 0 || options.acceptDelay) return delays;
    throw new Failure("not_sent", `${delays.join(" ")} Pass --accept-delay to burn anyway.`);
  };
  const delays = await checkDelays(route);

  const approve = async (fees: string) => {
    console.error(`Burn  ${usdm(amount)} of ${burn.from} on ${route.name}`);
    console.error(`Pay   ${recipient} on ${network.file.chain_id}`);
    console.error(`Fees  ${fees}`);
    console.error([...delays, "There are no refunds."].join("\n"));
    if (options.yes) return;
    await confirm();
    // The answer may have taken long.
    await remote.prepareReturn(keys, recipient, amount);
    await checkDelays(await remoteRoute(mars, network, route.domain));
  };
  const hash = await burn.send(approve, console.log);
  console.error("Burned. If no relayer delivers it, run `hyperlane/run deliver` with this hash.");
  console.error(await howToFollow(remote.end(keys), hash));
}

/** Never fails, because an error after the burn would invite a second one. */
async function howToFollow(end: End, hash: string): Promise<string> {
  try {
    const [dispatch] = (await end.dispatchesIn(hash)) ?? [];
    if (dispatch === undefined) return "The node does not show its message ID yet.";
    return `Follow it by its message ID: marsd query hyperlane transfer ${dispatch.message.id}`;
  } catch (error) {
    return `Its message ID could not be read: ${reasonOf(error)}`;
  }
}

async function confirm(): Promise<void> {
  if (!process.stdin.isTTY)
    throw new Failure("not_sent", "There is no terminal to confirm on. Pass --yes to sign.");
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question("Sign? [y/N] ").finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new Failure("not_sent", "Nothing was signed.");
}
