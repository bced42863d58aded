// Requests and responses pass through the Cosmos SDK's own protobuf definitions.

import { ProposalStatus } from "cosmjs-types/cosmos/gov/v1/gov";
import { QueryProposalsRequest, QueryProposalsResponse } from "cosmjs-types/cosmos/gov/v1/query";
import {
  QueryDelegatorDelegationsResponse as Delegations,
  QueryDelegatorDelegationsRequest as DelegationsRequest,
  QueryDelegatorUnbondingDelegationsResponse as Unbondings,
} from "cosmjs-types/cosmos/staking/v1beta1/query";
import { MsgUpdateAdmin } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import { fromHex, toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { connectTo } from "../test/node";
import { chainProposals, delegations, unbondings } from "./modules";

test("delegations are read to their last page", async () => {
  const live = connectTo({
    abci_query({ data = "" }) {
      const { delegatorAddr, pagination } = DelegationsRequest.decode(fromHex(data));
      expect(delegatorAddr).toBe("mars1you");
      const first = pagination?.key.length === 0;
      const page = Delegations.fromPartial({
        delegationResponses: [{ balance: { denom: "uxms", amount: first ? "7" : "9007199254740993" } }],
        pagination: { nextKey: Uint8Array.from(first ? [255] : []) },
      });
      return { response: { value: toBase64(Delegations.encode(page).finish()) } };
    },
  });
  expect(await live.query(delegations("mars1you"))).toEqual([7n, 9_007_199_254_740_993n]);
});

test("unbonding XMS counts as what slashing has left of it", () => {
  const entries = [{ initialBalance: "100", balance: "95", completionTime: { seconds: 1_800_000_000n } }];
  const bytes = Unbondings.encode(Unbondings.fromPartial({ unbondingResponses: [{ entries }] })).finish();
  expect(unbondings("mars1you").read(bytes)).toEqual([{ amount: 95n, release: 1_800_000_000 }]);
});

test("open proposals name their contracts, and those without messages are left out", () => {
  const query = chainProposals(network.file.mars.contracts);
  expect(QueryProposalsRequest.decode(fromHex(query.data))).toMatchObject({
    proposalStatus: ProposalStatus.PROPOSAL_STATUS_VOTING_PERIOD,
    voter: "",
    depositor: "",
  });
  const value = MsgUpdateAdmin.encode({
    sender: "",
    newAdmin: "mars1thief",
    contract: "MARS1TREASURY",
  }).finish();
  const proposals = [
    { id: 1n, title: "An opinion" },
    { id: 2n, title: "Housekeeping", votingEndTime: { seconds: 99n }, messages: [{ value }] },
  ];
  const bytes = QueryProposalsResponse.encode(QueryProposalsResponse.fromPartial({ proposals })).finish();
  expect(query.read(bytes)).toEqual([{ id: 2, title: "Housekeeping", ends: 99, contracts: ["treasury"] }]);
});
