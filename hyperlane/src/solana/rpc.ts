// Connects to a Solana node, and reads its accounts.

import * as kit from "@solana/kit";
import { formatUnits } from "mars-sdk";
import { Failure } from "../errors.ts";

export type SolanaRpc = kit.Rpc<kit.SolanaRpcApi>;

/** For one request, in milliseconds. */
const TIMEOUT = 30_000;

export const showSol = (lamports: bigint): string => `${formatUnits(lamports, 9)} SOL`;

/** Reads are at the commitment `confirmed` by default. Errors never quote the URL, which often holds an API key. */
export function connectSolana(url: string): SolanaRpc {
  const transport = kit.createDefaultRpcTransport({ url });
  return kit.createSolanaRpcFromTransport(<T>(request: Parameters<kit.RpcTransport>[0]) =>
    transport<T>({ ...request, signal: AbortSignal.timeout(TIMEOUT) }).catch((error) => {
      const reason = kit.isSolanaError(error) ? error.message : (error.cause?.code ?? error.name);
      throw new Failure("no_answer", `The Solana node did not answer (${reason}).`);
    }),
  );
}

/** Undefined unless the program owns the account. Anybody can create one at any address, by sending it SOL. */
export async function readAccount<T>(
  rpc: SolanaRpc,
  program: kit.Address,
  address: kit.Address,
  layout: kit.Decoder<T>,
): Promise<T | undefined> {
  const account = await kit.fetchEncodedAccount(rpc, address);
  if (!account.exists || account.programAddress !== program) return undefined;
  try {
    return layout.decode(account.data);
  } catch {
    throw new Failure(
      "unsupported",
      `The program ${program} is not set up as in deploy/hyperlane/solana-token.yaml.`,
    );
  }
}
