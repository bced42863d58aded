import { bech32 } from "@scure/base";
import { describe, expect, test } from "vitest";

import vectors from "../../tests/vectors/recipients.json" with { type: "json" };
import {
  type Call,
  lossAt,
  Network,
  NodeError,
  proposedRecipients,
  type Querier,
  type Query,
  QueryFailed,
  type RecipientRole,
} from "../src/index.js";
import { checkRecipients } from "../src/recipient/check.js";
import { lookUpRecipients, type RecipientOptions } from "../src/recipient/look-up.js";
import { encodeMessage, toBase64 } from "../src/wire.js";
import { file } from "./network.js";
import { message as protobuf } from "./protobuf.js";
import { type Described, entryOf, type Field, MESSAGES } from "./schemas.js";

const more = ["bond", "delegator-name", "delegator", "hyperlane", "outbox"];
const contracts = {
  ...file.mars.contracts,
  ...Object.fromEntries(more.map((name) => [name, { address: `mars1${name}` }])),
};
const network = new Network({ ...file, mars: { contracts } });

const address = (bytes: number, fill: number): string =>
  bech32.encode("mars", bech32.toWords(new Uint8Array(bytes).fill(fill)));
const [ME, WALLET, BURN] = [address(20, 1), address(20, 2), address(20, 0)];
const [LP, MULTISIG, INTERCHAIN] = [address(32, 3), address(32, 4), address(32, 5)];
const MODULE = "mars17xpfvakm2amg962yls6f84z3kell8c5ldy6e7x";

/** A chain that has `LP` and `MULTISIG`. It notes the paths of its queries. */
const chain = (asked: string[] = []): Querier => ({
  async query<T>({ key, path }: Query<T>) {
    asked.push(path);
    if (!key.includes(LP) && !key.includes(MULTISIG)) throw new QueryFailed("no such contract");
    if (path.endsWith("ContractInfo")) return true as T;
    if (key.includes(LP)) return { symbol: "LP" } as T;
    throw new QueryFailed("unknown variant `token_info`: query wasm contract failed");
  },
});

const check = async (call: Call, options: RecipientOptions = {}, node = chain(), sender = ME) =>
  lookUpRecipients(node, network, checkRecipients(network, sender, [call]), options);

const ASKING = { wallets: new Set<string>() };
const transfer = (recipient: string): Call => network.call("usdm", { transfer: { recipient, amount: "1" } });
const execute = ({ contract, msg }: Call) => ({
  wasm: { execute: { contract_addr: contract, msg: encodeMessage(msg), funds: [] } },
});
const propose = (...messages: object[]): Call => ({
  contract: "mars1governance",
  msg: { propose: { messages } },
});

describe("the vectors", () => {
  test.each(vectors.verdicts)("$address as $role is lost: $lost", ({ address, role, lost }) => {
    expect(lossAt(network, address, role as RecipientRole) !== undefined).toBe(lost);
  });

  test.each(vectors.messages)("$about", ({ sender, message, recipients }) => {
    const wire = JSON.parse(JSON.stringify(message), (key, value) =>
      key === "msg" ? encodeMessage(value) : value,
    );
    const found = proposedRecipients(network, sender, wire);
    const words = ({ address, role }: { address: string; role: string }) => `${address} ${role}`;
    expect(found.recipients.map(words).sort()).toEqual(recipients.map(words));
    expect(found.unread).toBeUndefined();
  });
});

/** A call that has only this field. */
function callWith({ contract, message }: Described, { steps }: Field, value: unknown): Call {
  const body = steps.reduceRight<unknown>((inner, step) => (step === 0 ? [inner] : { [step]: inner }), value);
  const to = contract === "lp" ? LP : `mars1${contract}`;
  const [kind = "", name] = message.split(".");
  if (kind === "action") return { contract: to, msg: { order: { action: { [`${name}`]: body } } } };
  if (kind !== "hook") return { contract: to, msg: { [kind]: body } };
  const hook = encodeMessage(name === undefined ? (body as object) : { [name]: body });
  return network.call("usdm", { send: { contract: to, amount: "1", msg: hook } });
}

const fieldsWith = (...roles: string[]) =>
  MESSAGES.flatMap((described) =>
    described.fields.map((field) => ({
      title: `${described.contract} ${described.message} ${field.path}`,
      role: entryOf(described)?.fields?.[field.path] ?? "",
      call: (value: unknown) => callWith(described, field, value),
    })),
  ).filter(({ role }) => roles.includes(role));

const refusal = (address: string, kind: string) => ({ name: "UnsafeRecipient", address, loss: { kind } });

describe("every field of the schemas", () => {
  test.each(fieldsWith("payee", "holder", "coin_holder"))("$title, a $role", async ({ call, role }) => {
    const bad: [address: string, kind: string][] = [
      [BURN, "burn"],
      [MODULE, "module"],
      [LP, "token"],
      ["mars1oracle", "contract"],
    ];
    if (role !== "payee") bad.push(["mars1collector", "contract"], ["mars1bond", "contract"]);
    if (role === "coin_holder") bad.push(["mars1governance", "contract"]);
    for (const [address, kind] of bad) {
      await expect(check(call(address))).rejects.toMatchObject(refusal(address, kind));
      if (address !== "mars1governance")
        await expect(check(propose(execute(call(address))))).rejects.toMatchObject(refusal(address, kind));
      await check({ ...call(address), gift: true });
      await check(call(address), {}, chain(), address);
    }
    for (const address of [WALLET, INTERCHAIN]) await check(call(address), ASKING);
    await check(call(MULTISIG));
    await expect(check(call(MULTISIG), ASKING)).rejects.toMatchObject(refusal(MULTISIG, "unknown"));
    await check(call(MULTISIG), { wallets: new Set([MULTISIG]) });
    await check(propose(execute(call(MULTISIG))), ASKING);
  });

  test.each(fieldsWith("remote", "memo"))("$title, on another chain", async ({ call, role }) => {
    const to = (receiver: string) =>
      call(role === "memo" ? JSON.stringify({ forward: { receiver } }) : receiver);
    for (const address of [BURN, "dead".padStart(64, "0")])
      await expect(check(to(address))).rejects.toMatchObject(refusal(address, "burn"));
    for (const address of [WALLET, LP, MODULE, "mars1oracle"]) await check(to(address), ASKING);
  });

  test.each(fieldsWith("proposal"))("$title, a proposal", async ({ call }) => {
    await expect(check(call(execute(transfer(BURN))))).rejects.toMatchObject(refusal(BURN, "burn"));
    await check(call(execute(transfer(WALLET))));
  });

  test("that receives nothing takes any address", async () => {
    for (const { call } of fieldsWith("permission", "party", "target", "text")) await check(call(BURN));
  });
});

describe("nesting", () => {
  const nest = <T>(depth: number, inner: T, wrap: (inner: T) => T): T =>
    depth === 0 ? inner : nest(depth - 1, wrap(inner), wrap);
  const proposals = (depth: number, to: string) =>
    nest(depth, transfer(to), (call) => propose(execute(call)));
  const forwards = (depth: number): Call => {
    const memo = nest(depth, "{}", (next) => `{"forward":{"receiver":"pfm","next":${next}}}`);
    return { contract: "mars1gateway", msg: { order: { forward: { memo } } } };
  };

  test("is followed to its bound", async () => {
    await expect(check(proposals(8, BURN))).rejects.toMatchObject(refusal(BURN, "burn"));
    await check(proposals(8, WALLET));
    await check(forwards(7));
  });

  test("beyond its bound is refused", async () => {
    for (const call of [proposals(9, WALLET), forwards(8), forwards(1_000)])
      await expect(check(call)).rejects.toThrow("is nested too deeply, so its recipients cannot be checked");
  });
});

test("a hook without a target is for the contract that is called", async () => {
  const receive = { sender: ME, amount: "1", msg: encodeMessage({ swap: { recipient: BURN } }) };
  await expect(check(network.call("swap", { receive }))).rejects.toMatchObject(refusal(BURN, "burn"));
});

test("a hook that is no JSON is refused, unless it goes to somebody else's contract", async () => {
  const send = (contract: string) =>
    network.call("usdm", { send: { contract, amount: "1", msg: btoa("{,") } });
  await expect(check(send("mars1swap"))).rejects.toThrow("is malformed, so its recipients cannot be checked");
  await check(send(MULTISIG));
});

describe("a proposal's protobuf", () => {
  const send = (from: string, to: string) => protobuf([1, from], [2, to]);
  const packed = (type_url: string, value: Uint8Array) =>
    propose({ any: { type_url, value: toBase64(value) } });
  const MSG_SEND = "/cosmos.bank.v1beta1.MsgSend";
  const exec = (from: string, to: string) =>
    protobuf([1, ME], [2, protobuf([1, MSG_SEND], [2, send(from, to)])]);

  test.each<[string, (to: string) => Uint8Array]>([
    [MSG_SEND, (to) => protobuf([1, ME], [2, WALLET], [2, to])],
    [
      "/cosmos.bank.v1beta1.MsgMultiSend",
      (to) => protobuf([2, protobuf([1, to])], [2, protobuf([1, WALLET])]),
    ],
    ["/cosmos.authz.v1beta1.MsgExec", (to) => exec(ME, to)],
    ["/cosmwasm.wasm.v1.MsgUpdateAdmin", (to) => send(ME, to)],
    ["/cosmwasm.wasm.v1.MsgInstantiateContract", (to) => send(ME, to)],
    ["/cosmwasm.wasm.v1.MsgInstantiateContract2", (to) => send(ME, to)],
    [
      "/cosmwasm.wasm.v1.MsgExecuteContract",
      (to) => protobuf([1, ME], [2, "mars1usdm"], [3, JSON.stringify(transfer(to).msg)]),
    ],
    ["/ibc.applications.transfer.v1.MsgTransfer", (to) => protobuf([4, ME], [5, to])],
    ["/ibc.applications.transfer.v1.MsgTransfer", (to) => protobuf([8, `{"forward":{"receiver":"${to}"}}`])],
  ])("%s", async (type, value) => {
    await expect(check(packed(type, value(BURN)))).rejects.toMatchObject(refusal(BURN, "burn"));
    await check(packed(type, value(WALLET)));
  });

  test("names its own sender", () => check(packed("/cosmos.authz.v1beta1.MsgExec", exec(LP, LP))));
});

describe("the chain", () => {
  test("is asked only about long addresses that the network file does not list, each once", async () => {
    const asked: string[] = [];
    const payees = [WALLET, "mars1collector", INTERCHAIN, INTERCHAIN.toUpperCase()];
    await check(propose(...payees.map(transfer).map(execute)), {}, chain(asked));
    expect(asked).toEqual(["/cosmwasm.wasm.v1.Query/ContractInfo"]);
  });

  test.each([
    new NodeError("rate limit exceeded"),
    new QueryFailed("failed to load state"),
    new QueryFailed("unknown query path"),
  ])("says nothing about an address with %s", async (error) => {
    for (const failing of ["ContractInfo", "SmartContractState"]) {
      const node: Querier = {
        query: (query) => (query.path.endsWith(failing) ? Promise.reject(error) : chain().query(query)),
      };
      await expect(check(transfer(LP), {}, node)).rejects.toBe(error);
    }
  });

  test("may run no contracts if it is another one", async () => {
    const noble = new Network({ ...file, mars: { contracts: {} } });
    const node = { query: () => Promise.reject(new QueryFailed("unknown query path")) };
    await lookUpRecipients(node, noble, [{ address: INTERCHAIN, role: "payee", proposed: false }], ASKING);
  });
});
