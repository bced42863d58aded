import { contractQuery, type Querier, QueryFailed } from "mars-sdk";
import { isModule } from "mars-sdk/hyperlane";
import { encodeFields } from "mars-sdk/wire";

/**
 * What is at an address. Contracts have long ones, but so do other accounts, such as interchain accounts. Only the
 * chain's own answer counts: any other error is thrown.
 */
export async function kindAt(
  chain: Querier,
  address: string,
  isLong: boolean,
): Promise<"token" | "contract" | "module" | "account"> {
  if (!isLong) return (await isModule(chain, address)) ? "module" : "account";
  const token = contractQuery(address, { token_info: {} });
  const info = {
    ...token,
    path: "/cosmwasm.wasm.v1.Query/ContractInfo",
    data: encodeFields(address),
    read: () => true,
  };
  const unless = (refusal: RegExp) => (error: unknown) => {
    if (!(error instanceof QueryFailed && refusal.test(error.message))) throw error;
  };
  if (!(await chain.query(info).catch(unless(/no such contract/)))) return "account";
  return (await chain.query(token).catch(unless(/query wasm contract failed/))) ? "token" : "contract";
}
