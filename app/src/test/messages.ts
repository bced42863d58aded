import { encodeMessage } from "mars-sdk/wire";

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
