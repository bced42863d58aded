import { Network, type NetworkFile, Rpc } from "mars-sdk";
import { fromHex, toBase64, toText } from "mars-sdk/wire";
import { afterEach, expect, test, vi } from "vitest";
import { message } from "../../../../sdk/test/protobuf";
import vectors from "../../../../tests/vectors/escrows.json";
import { network } from "../../test/network";
import { statusAt } from "../../test/node";
import { checkEscrow } from "./check";
import { checkFreeze, selfSend } from "./freeze";
import type { Unchecked } from "./unchecked";

type Node = typeof vectors.here &
  typeof vectors.there & { fault?: string; refusal?: keyof typeof vectors.refusals };
type Call = { id: number; method: string; params: Record<string, string> };

/** The first field of the response, in the state that a header of this time commits to. */
function query(node: Node, name: string, request: string, time: number): Uint8Array | undefined {
  const pair = ([first = "", second = ""]: string[]) => message([1, first], [2, second]);
  const hop = (path: string): [number, Uint8Array] => [3, pair(path.split("/"))];
  const coin = (steps: Node["supply"] | null) =>
    steps && request.endsWith(node.denom)
      ? pair([node.denom, String(steps.filter(([from]) => Number(from) <= time).at(-1)?.[1])])
      : undefined;
  const answers: Record<string, () => Uint8Array | undefined> = {
    SupplyOf: () => coin(node.supply),
    Balance: () => coin(request.includes(node.account) ? node.escrow : null),
    TotalEscrowForDenom: () => coin(node.counter),
    Simulate: () => (request.includes(node.account) ? message([2, 183_806]) : undefined),
    Denom: () => message([1, "uusdc"], ...node.trace.map(hop)),
    Channel: () => message(hop(node.other_end)),
    ChannelClientState: () => message([2, message([1, node.client], [2, message([1, "orbit-1"])])]),
  };
  return answers[name]?.();
}

function respond(node: Node, { method, params }: Call): object {
  const latest = Math.floor(node.time / node.pace);
  if (method === "status")
    return statusAt(latest, { time: (latest * node.pace) / 1000, chainId: node.chain_id });
  if (method === "blockchain") {
    const heights = Array.from({ length: 20 }, (_, back) => Number(params.maxHeight) - back);
    return {
      block_metas: heights.map((height) => ({ header: { height, time: new Date(height * node.pace) } })),
    };
  }
  const { path = "", data = "", height = latest } = params;
  if (path.endsWith("/Simulate") && node.refusal)
    return { response: { code: 6, codespace: "sdk", log: vectors.refusals[node.refusal] } };
  const value = query(
    node,
    path.replace(/.*\//, ""),
    toText(fromHex(data)),
    (Number(height) + 1) * node.pace,
  );
  return {
    response: value ? { value: toBase64(message([1, value])) } : { code: 6, log: "unknown query path" },
  };
}

/** The checks remember what a node has found, so each test has its own addresses. */
let run = 0;

/** Starts the nodes of a case, and returns the arguments of a check. */
function scene({ here, there }: { here?: object | undefined; there: object[] }): [Rpc, Network, string] {
  const nodes = [{ ...vectors.here, ...here }, ...there.map((each) => ({ ...vectors.there, ...each }))];
  const address = (at: number) => `http://127.0.0.1/${run}/${at}`;
  vi.stubGlobal("fetch", async (url: string, { body }: { body: string }) => {
    const node = nodes.find((_, at) => address(at) === url) as Node;
    if (node.fault) return node.fault === "hangs" ? new Promise(() => {}) : new Response("<html>");
    const calls: Call | Call[] = JSON.parse(body);
    const reply = (call: Call) => ({ id: call.id, result: respond(node, call) });
    return Response.json(Array.isArray(calls) ? calls.map(reply) : reply(calls));
  });
  const { file } = network;
  const apis = { ...file.apis, rpc: there.map((_, at) => ({ address: address(at + 1) })) };
  const issuer: NetworkFile = { ...file, chain_id: "orbit-1", bech32_prefix: "cosmos", apis };
  return [new Rpc(address(0)), new Network({ ...file, mars: { ...file.mars, chains: [issuer] } }), "ibc/AB"];
}

afterEach(() => {
  run += 1;
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test.each(vectors.cases)("$name", async (each) => {
  const found = await checkEscrow(...scene(each)).then(
    (it) => [it.supply, it.escrow, it.counter, it.shortfall].map((amount) => amount?.toString() ?? null),
    (error: Unchecked) => error.reason,
  );
  expect(found).toEqual(each.figures ?? each.unchecked);
});

test.each(vectors.probes)("the probe for a freeze: $name", async (each) => {
  const found = await checkFreeze(...scene(each)).then(
    ({ transfer }) => ({ allowed: "none", failed: "unchecked", frozen: "frozen" })[transfer],
    (error: Error) => error.name.toLowerCase(),
  );
  expect(found).toBe(each.freeze);
});

test("a node that hangs does not delay the news of a freeze", async () => {
  vi.spyOn(AbortSignal, "timeout").mockImplementation(() => new AbortController().signal);
  const there = [{ fault: "hangs" }, { refusal: "paused" }];
  expect(await checkFreeze(...scene({ there }))).toMatchObject({ transfer: "frozen" });
});

/** A node that gives no verdict. Unlike one that is down, it is not retried, which would take seconds. */
const STALE = { time: 419_000 };

test.each([STALE, {}])("another node does not hide a failed simulation: %o", async (other) => {
  const there = [other, { refusal: "hook_out_of_gas" }];
  expect(await checkFreeze(...scene({ there }))).toMatchObject({ transfer: "failed" });
});

test.each(["no_simulation", "no_account"])("%s is no failure of the transfer", async (refusal) => {
  await expect(checkFreeze(...scene({ there: [{ refusal }] }))).rejects.toMatchObject({
    reason: "unanswered",
  });
});

test.each([
  [checkFreeze, { refusal: "paused" }, { transfer: "frozen" }, { transfer: "allowed" }],
  [checkFreeze, { refusal: "hook_out_of_gas" }, { transfer: "failed" }, { transfer: "allowed" }],
  [checkEscrow, { escrow: [[0, "70"]] }, { shortfall: 30n }, { shortfall: 0n }],
])("a bad finding stands until the same node withdraws it: %#", async (check, faulty, bad, fine) => {
  const ask = (...there: object[]) => check(...scene({ there }));
  expect(await ask(faulty, {})).toMatchObject(bad);
  expect(await ask(STALE, {})).toMatchObject(bad);
  expect(await ask(STALE, STALE)).toMatchObject(bad);
  expect(await ask({}, STALE)).toMatchObject(fine);
  // Good news does not outlast its node.
  await expect(ask(STALE, STALE)).rejects.toMatchObject({ reason: "behind" });
});

test("the probe is the request that Injective's node accepted", () => {
  const denom = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";
  expect(selfSend("inj1a53udazy8ayufvy0s434pfwjcedzqv34u94pek", denom).data).toBe(
    "12c4010ab3010ab0010a1c2f636f736d6f732e62616e6b2e763162657461312e4d736753656e64128f010a2a696e6a316135337564617a793861797566767930733433347066776a6365647a7176333475393470656b122a696e6a316135337564617a793861797566767930733433347066776a6365647a7176333475393470656b1a350a3065726332303a307861303043353966463561303830443262393534643063373565343645323261306333373132333561120131120a0a0612040a02080112001a00",
  );
});

test.each([checkEscrow, checkFreeze])("a node that hangs is given up on: %#", async (check) => {
  const soon = AbortSignal.timeout.bind(AbortSignal, 1);
  vi.spyOn(AbortSignal, "timeout").mockImplementation(soon);
  await expect(check(...scene({ there: [{ fault: "hangs" }] }))).rejects.toMatchObject({ reason: "slow" });
});
