import { type ConnectOptions, connect } from "./connect.ts";

export async function balanceCommand(address: string, options: ConnectOptions): Promise<void> {
  const { remote, usdm } = await connect(options);
  console.log(usdm(await remote.balance(address)));
}
