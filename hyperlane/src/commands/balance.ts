import { type ConnectOptions, connect } from "./connect.ts";

export async function balanceCommand(address: string, options: ConnectOptions): Promise<void> {
  const { abroad, usdm } = await connect(options);
  console.log(usdm(await abroad.balance(address)));
}
