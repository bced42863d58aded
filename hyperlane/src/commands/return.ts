import { createInterface } from "node:readline/promises";
import { EvmToken, type RemoteRoute, remoteRoute, returnOutlook } from "mars-sdk/hyperlane";
import { formatEther } from "viem";
import { Failure } from "../errors.ts";
import { callOf, transact } from "../evm.ts";
import { type ConnectOptions, connect } from "./connect.ts";

type Options = ConnectOptions & { yes?: boolean; acceptDelay?: boolean };

/** Burns USDM on an EVM chain, and prints the transaction's hash. */
export async function returnCommand(typed: string, recipient: string, options: Options): Promise<void> {
  const { mars, keys, client, route, usdm } = await connect(options);
  const { network } = mars;
  const { asset, amount } = network.amount(typed);
  if (asset !== network.asset("USDM"))
    throw new Failure("input", `Only USDM can return, not ${asset.symbol}.`);
  const from = keys.evm.address;
  const token = new EvmToken(client, network, route);
  const call = callOf(await token.prepareReturn(mars, { from, recipient, amount }));

  const checkDelays = async (current: RemoteRoute) => {
    const { paused, uncovered, atOnce, wait, ahead, deficit } = returnOutlook(
      current,
      amount,
      await token.supply(),
    );
    const delays = [
      paused && "Returns are paused, so nothing is paid until the pause ends.",
      uncovered > 0n && `The escrow lacks ${usdm(uncovered)}, which may never be paid.`,
      deficit > 0n &&
        `The tokens on ${route.name} exceed the escrow by ${usdm(deficit)}, so the last returns may never be paid.`,
      wait > 0 && ahead > 0n && `Up to ${usdm(ahead)} of earlier returns are waiting.`,
      wait > 0 &&
        `The daily limit allows ${usdm(atOnce)} at once, and the rest over about ${Math.ceil(wait / 3600)} h.`,
    ].filter(Boolean);
    if (delays.length === 0 || options.acceptDelay) return delays;
    throw new Failure("not_sent", `${delays.join(" ")} Pass --accept-delay to burn anyway.`);
  };
  const delays = await checkDelays(route);

  await transact(client, keys.evm, call, {
    async onPlanned(maxFee) {
      console.error(`Burn  ${usdm(amount)} of ${from} on ${route.name}`);
      console.error(`Pay   ${recipient} on ${network.file.chain_id}`);
      console.error(
        `Fees  ${formatEther(call.value)} for Hyperlane and up to ${formatEther(maxFee)} for gas, in that chain's coin`,
      );
      console.error([...delays, "There are no refunds."].join("\n"));
      if (options.yes) return;
      await confirm();
      await checkDelays(await remoteRoute(mars, network, route.domain));
    },
    onSigned: console.log,
  });
  console.error("Burned. If no relayer delivers it, run `deliver` with this hash.");
}

async function confirm(): Promise<void> {
  if (!process.stdin.isTTY)
    throw new Failure("not_sent", "There is no terminal to confirm on. Pass --yes to sign.");
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question("Sign? [y/N] ").finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new Failure("not_sent", "Nothing was signed.");
}
