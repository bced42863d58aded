import { MsgExec } from "cosmjs-types/cosmos/authz/v1beta1/tx";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { MsgCommunityPoolSpend } from "cosmjs-types/cosmos/distribution/v1beta1/tx";
import { QueryProposalResponse } from "cosmjs-types/cosmos/gov/v1/query";
import { MsgCancelUpgrade, MsgSoftwareUpgrade } from "cosmjs-types/cosmos/upgrade/v1beta1/tx";
import { QueryContractInfoResponse } from "cosmjs-types/cosmwasm/wasm/v1/query";
import {
  MsgClearAdmin,
  MsgExecuteContract,
  MsgMigrateContract,
  MsgUpdateAdmin,
} from "cosmjs-types/cosmwasm/wasm/v1/tx";
import type { Any } from "cosmjs-types/google/protobuf/any";
import { encodeMessage, fromBase64, toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { execute, read } from "../../test/messages";
import { textOf } from "../../test/render";
import { Message } from "./message";

type Codec<T> = {
  typeUrl: string;
  fromPartial(fields: never): T;
  encode(message: T): { finish(): Uint8Array };
};
const pack = <T,>(codec: Codec<T>, fields: object): Any => ({
  typeUrl: codec.typeUrl,
  value: codec.encode(codec.fromPartial(fields as never)).finish(),
});

const onTreasury = { sender: "mars1gov", contract: "mars1treasury" };
const coins = [{ denom: "uusdc", amount: "5000000" }];
const json = (message: object) => fromBase64(encodeMessage(message));
const takeover = pack(MsgUpdateAdmin, { ...onTreasury, newAdmin: "mars1eve" });
const migration = pack(MsgMigrateContract, { ...onTreasury, codeId: 9n, msg: json({}) });
const exec = (...msgs: Any[]) => pack(MsgExec, { grantee: "mars1gov", msgs });
const extended = ({ typeUrl, value }: Any, ...bytes: number[]) => ({
  typeUrl,
  value: Uint8Array.of(...value, ...bytes),
});
const TAKEOVER =
  /Changes the contract's admin.* the governance contract → "mars1eve" .* the treasury contract/;

const proposalWith = (messages: Any[], fields = {}) =>
  pack(QueryProposalResponse, {
    proposal: {
      id: 2n,
      title: "Routine\n\u202e",
      status: 2,
      votingEndTime: { seconds: 60n },
      messages,
      ...fields,
    },
  }).value;

const yes = { proposal: 2, option: "yes" };
const decide = execute("bond", { decide: yes });
const info = pack(QueryContractInfoResponse, {
  contractInfo: { codeId: 3n, admin: "mars1governance" },
}).value;
const shown = (
  response: Uint8Array | Error,
  message: unknown = decide,
  config: unknown = { venue: { chain: {} } },
) =>
  textOf(<Message reading={read(message)} earlier={[]} open />, {
    answers: { bond: { config } },
    modules: { "Proposal 2": response, "ContractInfo mars1treasury": info },
    now: 0,
  });

test.each([
  decide,
  execute("bond", { vote: { proposal: 2 } }),
  execute("treasury", { vote_chain: yes }),
  { gov: { vote: { proposal_id: 2, option: "yes" } } },
])("vote %# shows its proposal", (vote) => {
  const text = shown(proposalWith([takeover]), vote);
  expect(text).toContain(
    'unverified: "Routine\\n\\u202e" Open for voting · End of the vote: 1970-01-01 00:01:00 UTC',
  );
  expect(text).toMatch(TAKEOVER);
  expect(text).toContain("does not simulate");
});

test.each<[RegExp, Any]>([
  [TAKEOVER, exec(exec(takeover))],
  [/Replaces the contract's code.* 3 → 9/, migration],
  [/treasury contract Admin the governance contract → none/, pack(MsgClearAdmin, onTreasury)],
  [/Sender "a" .* 5 USDC To address "b"/, pack(MsgSend, { fromAddress: "a", toAddress: "b", amount: coins })],
  [/community pool .* 5 USDC To address "b"/, pack(MsgCommunityPoolSpend, { recipient: "b", amount: coins })],
  [
    /Poke in the treasury .* 5 USDC/,
    pack(MsgExecuteContract, { ...onTreasury, msg: json({ poke: {} }), funds: coins }),
  ],
  [
    /"v2" Block height 9007199254740993/,
    pack(MsgSoftwareUpgrade, { plan: { name: "v2", height: 2n ** 53n + 1n } }),
  ],
  [/deposits of open proposals/, exec(pack(MsgSend, { toAddress: "b", amount: coins }))],
  [
    /deposits of open proposals/,
    pack(MsgExecuteContract, { ...onTreasury, msg: json({ poke: {} }), funds: coins }),
  ],
  [
    /community pool .* 5 USDC/,
    {
      ...pack(MsgCommunityPoolSpend, { amount: coins }),
      typeUrl: "/cosmos.protocolpool.v1.MsgCommunityPoolSpend",
    },
  ],
  [/Cancel the planned chain upgrade/, pack(MsgCancelUpgrade, {})],
  [/cannot be decoded. The app does not know the type "\/new.Msg"/, { ...takeover, typeUrl: "/new.Msg" }],
  [/cannot be decoded. It is nested too deeply/, exec(exec(exec(exec(exec(takeover)))))],
  [/too many messages, so the app leaves out 21/, exec(...Array(120).fill(takeover))],
  // A second code id, a second admin, an unknown field, and a field that ends early.
  [/invalid or ambiguous/, extended(migration, 0x18, 7)],
  [/invalid or ambiguous/, extended(takeover, 0x12, 1, 97)],
  [/invalid or ambiguous/, extended(takeover, 0x20, 1)],
  [/invalid or ambiguous/, { ...takeover, value: takeover.value.slice(0, -1) }],
])("a vote and a submission both show %s", (words, message) => {
  expect(shown(proposalWith([message]))).toMatch(words);
  const messages = [{ type_url: message.typeUrl, value: toBase64(message.value) }];
  const propose_chain = { title: "", description: "", deposit: "1", messages };
  const submission = shown(new Error("not asked"), execute("bond", { propose_chain }));
  expect(submission).toMatch(words);
  expect(submission).toContain("does not simulate");
});

test("a proposal that cannot be read says why", () => {
  const found = proposalWith([takeover]);
  const elsewhere = { venue: { contract: { proposals: "mars1dao" } } };
  expect(shown(new Error("proposal 2 doesn't exist"))).toContain(
    "cannot be read. The chain has no such proposal",
  );
  expect(shown(new Error("timeout"))).toContain("cannot be read. Details timeout");
  expect(shown(found, decide, new Error("timeout"))).toContain("cannot be read. Details timeout");
  expect(shown(found, decide, elsewhere)).toContain(
    'cannot be read. It belongs to another DAO, at "mars1dao"',
  );
});

test("a title that is not UTF-8 hides no message", () => {
  const text = shown(proposalWith([takeover], { title: "x" }).with(-1, 0xff));
  expect(text).toContain("Its title cannot be read");
  expect(text).toMatch(TAKEOVER);
});

test("a proposal that votes on itself is shown once", () => {
  const vote = pack(MsgExecuteContract, { ...onTreasury, msg: json({ vote_chain: yes }) });
  expect(shown(proposalWith([vote]))).toContain("cannot be read. It is nested too deeply");
});

test("a closed proposal is not compared with today's values", () => {
  expect(shown(proposalWith([takeover], { status: 5 }))).toMatch(/failed to execute .* Admin "mars1eve"/);
});
