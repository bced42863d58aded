import { type Network, parseJson, type Query } from "mars-sdk";
import type { CosmosMsgOfEmpty, ProposalResponse, Status } from "mars-sdk/schema/governance";
import { decodeFields, toText } from "mars-sdk/wire";

import { quoteLargeIntegers } from "./json";

export type ChainMessage = CosmosMsgOfEmpty;

/** Whether a proposal may still be executed. */
export const isOpen = ({ status }: { status: Status }) =>
  ["pending", "active", "succeeded", "queued", "ready"].includes(status);

/** A proposal, with every digit of the numbers in its messages. */
export const proposalQuery = (network: Network, proposal: number): Query<ProposalResponse> => ({
  ...network.query("governance", { proposal: { proposal } }),
  read: (bytes) => parseJson(quoteLargeIntegers(toText(decodeFields(bytes).get(1)?.[0]))),
});
