import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Call } from "mars-sdk";
import { type LocalMars, testSender } from "./local-mars.ts";

/** Passes and executes a proposal. It waits out the short local periods, so that all chains keep the same time. */
export async function enact(mars: LocalMars, title: string, calls: Call[]): Promise<void> {
  const { client, processes } = mars;
  const voter = await testSender(client, "voter");
  const file = join(mars.env.MARSD_HOME, "proposal.json");
  await writeFile(
    file,
    JSON.stringify({ title, description: title, messages: calls.map((execute) => ({ execute })) }),
  );
  const output = await mars.marsd(
    "tx",
    "gov",
    "propose",
    file,
    "--from",
    "voter",
    "--yes",
    "--output",
    "json",
  );
  const proposal = Number(JSON.parse(output).receipt.proposal);
  const steps = {
    "the vote": client.vote(proposal, "for"),
    "the end of the vote": [client.network.call("governance", { queue: { proposal } })],
    "the timelock": [client.network.call("governance", { execute: { proposal } })],
  };
  for (const [name, messages] of Object.entries(steps))
    await processes.retry(name, () => voter.send(messages));
}
