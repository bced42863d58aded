import { readFile } from "node:fs/promises";
import { Mars, showAmount } from "mars-sdk";
import { remoteRoute, remoteRoutes } from "mars-sdk/hyperlane";
import { Failure } from "../errors.ts";
import { connectEvm } from "../evm.ts";
import { connectSolana, type SolanaRpc } from "../solana/rpc.ts";
import { SolanaToken } from "../solana/token.ts";
import { onEvm, onSolana, type RemoteChain } from "./remote.ts";

export type ConnectOptions = { network: string; rpc: string };

/** Opens both chains. The other chain's node selects the route. */
export async function connect(options: ConnectOptions) {
  const mars = await openMars(options.network);
  const usdm = (amount: bigint) => showAmount({ asset: mars.network.asset("USDM"), amount });
  return { mars, remote: await openRemote(mars, options.rpc), usdm };
}

function openRemote(mars: Mars, url: string): Promise<RemoteChain> {
  const client = connectEvm(url);
  return client.getChainId().then(
    async (domain) => onEvm(client, mars, await remoteRoute(mars, mars.network, domain)),
    async (error) => {
      const rpc = connectSolana(url);
      await rpc
        .getGenesisHash()
        .send()
        .catch(() => Promise.reject(error));
      return onSolana(await findSolanaToken(mars, rpc));
    },
  );
}

/** A Solana cluster has no chain ID, so its route is the one whose token and domain it has. */
async function findSolanaToken(mars: Mars, rpc: SolanaRpc): Promise<SolanaToken> {
  const tokens = (await remoteRoutes(mars, mars.network))
    .filter(({ terms }) => terms.address_bytes === 32)
    .map((route) => new SolanaToken(rpc, mars, route));
  return Promise.any(tokens.map((token) => token.state().then(() => token))).catch(
    ({ errors }: AggregateError) => {
      throw (
        errors[0] ?? new Failure("wrong_chain", "The node runs Solana, to which this network has no route.")
      );
    },
  );
}

export async function openMars(path: string): Promise<Mars> {
  const text = await readFile(path, "utf8").catch(({ code }) => {
    throw new Failure("input", `The network file ${path} cannot be read (${code}). Name it with --network.`);
  });
  try {
    return new Mars(JSON.parse(text));
  } catch {
    throw new Failure("input", `${path} is not a network file of marsd.`);
  }
}
