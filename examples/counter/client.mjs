// Increments a counter with CosmJS, as a web page or a test would.
//
//   usage: MNEMONIC="…" node client.mjs CONTRACT
import { readFileSync } from "node:fs";
import { homedir } from "node:os";

import { SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { GasPrice } from "@cosmjs/stargate";

const [contract] = process.argv.slice(2);
const { MNEMONIC } = process.env;
if (!contract || !MNEMONIC) throw new Error('usage: MNEMONIC="…" node client.mjs CONTRACT');
const home = process.env.MARSD_HOME ?? `${homedir()}/.marsd`;
const network = JSON.parse(readFileSync(`${home}/network.json`, "utf8"));
const [rpc] = network.apis.rpc;
const [fee] = network.fees.fee_tokens;

const wallet = await DirectSecp256k1HdWallet.fromMnemonic(MNEMONIC, { prefix: network.bech32_prefix });
const [account] = await wallet.getAccounts();
if (!account) throw new Error("the wallet has no account");
const client = await SigningCosmWasmClient.connectWithSigner(rpc.address, wallet, {
  gasPrice: GasPrice.fromString(`${fee.average_gas_price}${fee.denom}`),
  // CosmJS looks for a transaction only after this time. Its default is 3000.
  broadcastPollIntervalMs: 100,
});
await client.execute(account.address, contract, { increment: {} }, "auto");
console.log(await client.queryContractSmart(contract, { count: {} }));
client.disconnect();
