import { Network } from "mars-sdk";
import { encodeMessage } from "mars-sdk/wire";
import { readMessage } from "../proposal/read";
import { file } from "./network";

const more = ["bond", "delegator", "hyperlane"].map((name) => [name, { address: `mars1${name}` }]);
const contracts = { ...file.mars.contracts, ...Object.fromEntries(more) };
const network = new Network({ ...file, mars: { ...file.mars, contracts } });

/** Reads a proposal's message on a network that has every contract. */
export const read = (message: unknown) => readMessage({ network, pools: new Map() }, message);

/** A call of a contract of the test network. A string is taken as the bytes of the message. */
export const execute = (contract: string, message: object | string, funds: object[] = []) => ({
  wasm: {
    execute: {
      contract_addr: `mars1${contract}`,
      msg: typeof message === "string" ? btoa(message) : encodeMessage(message),
      funds,
    },
  },
});
