import { readFile } from "node:fs/promises";
import { Mars, showAmount } from "mars-sdk";
import { remoteRoute } from "mars-sdk/hyperlane";
import { Failure } from "../errors.ts";
import { connectEvm } from "../evm.ts";
import { readKeys } from "../keys.ts";

export type ConnectOptions = { network: string; rpc: string; keyFile: string };

/** Opens both chains. The EVM node's chain ID selects the route. */
export async function connect(options: ConnectOptions) {
  const mars = await openMars(options.network);
  const keys = await readKeys(options.keyFile, mars.network.file.bech32_prefix);
  const client = connectEvm(options.rpc);
  const route = await remoteRoute(mars, mars.network, await client.getChainId());
  const usdm = (amount: bigint) => showAmount({ asset: mars.network.asset("USDM"), amount });
  return { mars, keys, client, route, usdm };
}

async function openMars(path: string): Promise<Mars> {
  const text = await readFile(path, "utf8").catch(({ code }) => {
    throw new Failure("input", `The network file ${path} cannot be read (${code}). Name it with --network.`);
  });
  try {
    return new Mars(JSON.parse(text));
  } catch {
    throw new Failure("input", `${path} is not a network file of marsd.`);
  }
}
