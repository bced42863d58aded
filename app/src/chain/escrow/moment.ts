// Finds the blocks of two chains at the same moment: the earlier of their nodes' latest block times.

import { latestBlock, NodeError, type Rpc } from "mars-sdk";
import { failedHere, failedThere, Unchecked } from "./unchecked";

/** How far apart the latest blocks of the two nodes may be, seconds. */
const MAX_LAG = 180;

/** A time in seconds, and the heights to query for it. */
export type Moment = { time: number; here: number; there: number };
type Blockchain = { block_metas: { header: { height: string; time: string } }[] };

/** The latest blocks of the two nodes. Fails unless `there` runs the chain with this id, and is up to date. */
export async function latestBlocks(here: Rpc, there: Rpc, chainId: string) {
  const [ours, theirs] = await Promise.all([
    latestBlock(here).catch(failedHere),
    latestBlock(there).catch(failedThere),
  ]);
  if (theirs.chainId !== chainId) throw new Unchecked("wrong_chain");
  const lag = ours.time - theirs.time;
  if (Number.isNaN(lag)) throw new Unchecked("unanswered");
  if (lag > MAX_LAG) throw new Unchecked("behind");
  return { ours, theirs };
}

export async function commonMoment(
  here: Rpc,
  there: Rpc,
  chainId: string,
  signal: AbortSignal,
): Promise<Moment> {
  const { ours, theirs } = await latestBlocks(here, there, chainId);
  if (theirs.time - ours.time > MAX_LAG) throw new Unchecked("ahead");
  const time = Math.min(ours.time, theirs.time);
  const heights = await Promise.all([
    heightAt(here, ours.height, time, signal).catch(failedHere),
    heightAt(there, theirs.height, time, signal).catch(failedThere),
  ]);
  return { time, here: heights[0], there: heights[1] };
}

/** The last header up to that time commits to the state after the block before it. */
async function heightAt(rpc: Rpc, highest: number, time: number, signal: AbortSignal): Promise<number> {
  signal.throwIfAborted();
  const page = await rpc.call<Blockchain>("blockchain", { minHeight: "1", maxHeight: String(highest) });
  const headers = page.block_metas
    .map(({ header }) => ({ height: Number(header.height), time: Date.parse(header.time) / 1000 }))
    .filter(({ height }) => height >= 2 && height <= highest);
  const [found, lowest] = [headers.find((header) => header.time <= time), headers.at(-1)];
  if (lowest === undefined) throw new NodeError(`no headers up to block ${highest}`);
  return found ? found.height - 1 : heightAt(rpc, lowest.height - 1, time, signal);
}
