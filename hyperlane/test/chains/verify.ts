import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { type Mars, NodeError, type Query } from "mars-sdk";
import type { EvmProvider } from "mars-sdk/hyperlane";
import type { RouteResponse, RouteTerms } from "mars-sdk/schema/hyperlane";
import { type Address, concat, keccak256, pad, type RpcLog, toHex, zeroHash } from "viem";
import type { Transfer } from "../../src/deliver.ts";
import { ROLES } from "../../src/dev/local-evm.ts";
import { bare, wordOf } from "../../src/hex.ts";
import type { Report } from "../../src/verify/report.ts";
import { routeInForce } from "../../src/verify/subject.ts";
import { verify } from "../../src/verify/verify.ts";
import { creationCode } from "../../tools/bundle.ts";
import { Anvil, DEPLOYER, encode } from "./anvil.ts";
import { tool } from "./commands.ts";
import { type Deviation, deployOtherToken, STORES_A_WORD } from "./other-token.ts";
import { DAY, USDM, type World } from "./world.ts";

const problemsOf = ({ results }: Report) =>
  results
    .filter(({ status }) => status !== "ok")
    .map(({ status, name, text }) => `${status} ${name}: ${text}`)
    .join("\n");
const passes = async (report: Promise<Report>) => assert.equal(problemsOf(await report), "");
const finds = async (report: Promise<Report>, reason: RegExp) =>
  assert.match(problemsOf(await report), reason);

type Circumstances = { node?: EvmProvider; more?: object[]; inForce?: Partial<RouteResponse>; rpc?: object };

export function verification(world: World): void {
  const { mars } = world;
  const { network } = mars.client;
  const route = world.route("ethereum");
  const { evm } = route;
  const anvil = new Anvil(evm);
  const registry = evm.registry.folder;
  const command = (subject: string) => tool(world, `verify ${subject} --registry ${registry}`);
  const execute = (contract_addr: string, msg: object) => ({
    wasm: { execute: { contract_addr, msg: btoa(JSON.stringify(msg)), funds: [] } },
  });

  let terms: RouteTerms;
  let other: Awaited<ReturnType<typeof deployOtherToken>>;
  before(async () => {
    ({ terms } = await world.state("ethereum"));
    other = await deployOtherToken(anvil, mars);
  });

  /** Verifies a first proposal for the other token. It is imitated, so that it needs no deposit or vote. */
  function propose(
    changes: Partial<RouteTerms> = {},
    { node, more = [], inForce, rpc = mars.client.rpc }: Circumstances = {},
  ) {
    const set_route = { ...terms, router: wordOf(other.token), out: "0", ...changes };
    const messages = [execute(network.address("hyperlane"), { set_route }), ...more];
    const query = async (question: Query<unknown>) => {
      const { proposal, routes } = Object(question.shownAs.message);
      if (proposal) return { status: "active", messages };
      const answer = await mars.client.query(question);
      return routes
        ? { routes: Object(answer).routes.map((each: object) => ({ ...each, ...inForce })) }
        : answer;
    };
    return verify({ network, query, rpc } as Mars, node ?? evm.client, { subject: 9, registry });
  }
  const deviate = async (deviation: Deviation) =>
    propose({ router: wordOf((await deployOtherToken(anvil, mars, deviation)).token) });
  const asOwner = (to: Address, signature: string, ...args: unknown[]) =>
    anvil.send(other.timelock, to, signature, ...args);
  const burn = (amount: bigint) =>
    anvil.transact(DEPLOYER, {
      to: other.token,
      data: encode("transferRemote(uint32,bytes32,uint256)", mars.domain, pad(DEPLOYER), amount),
      value: 10n ** 12n,
    });

  /** A node that passes its logs through `edit`. */
  const nodeWith = (edit: (logs: RpcLog[], blocks: number) => RpcLog[]): EvmProvider => ({
    async request(call) {
      const answer = await (evm.client as EvmProvider).request(call);
      if (call.method !== "eth_getLogs") return answer;
      const [{ fromBlock, toBlock }] = Object(call.params);
      return edit(answer as RpcLog[], toBlock - fromBlock + 1);
    },
  });

  it("passes a second proposal once a return of zero has arrived", async () => {
    assert.equal((await world.deliver(await world.burn(route, 0n))).unpaid, 0n);
    const report = propose(terms, { inForce: { terms: { ...terms, out: "0" }, returned: "0" } });
    await passes(report);
    assert.equal((await report).results.at(-1)?.name, "trial");
  });

  it("passes what Hyperlane's CLI deployed, also in use, and says what remains to judge", async () => {
    await world.deliver(await world.send(route, 5n * USDM));
    const waiting = await world.burn(route, 5n * USDM);
    const output = await command("1");
    await world.deliver(waiting);
    const [, questions = ""] = output.split("A person must still judge:");
    for (const address of [...mars.validators.addresses, ROLES.guardian.address, ROLES.owner.address])
      assert(questions.includes(address), `it does not ask about ${address}`);
    assert.match(output, /proposal 1 \(executed\).*ok +control.*must wait 7 days.*Every check passed/s);
    assert.doesNotMatch(questions, /could hide|destinationGas|no hook|Did you mean/);
  });

  it("only asks about the mint limit when a route in use is tightened", async () => {
    const report = propose({ ...terms, out: "0", home: `${50_000n * USDM}` });
    await passes(report);
    assert.match((await report).questions.join(), /while `out` is 0 USDM/);
  });

  describe("with a transfer under way", () => {
    let waiting: Transfer;
    before(async () => {
      waiting = await world.send(route, 5n * USDM);
    });
    anvil.revertEachTest();
    after(async () => {
      await world.deliver(waiting);
      await world.deliver(await world.burn(route, 5n * USDM));
    });

    it("fails a forged mint of its size, or says that the Mars node cannot tell", async () => {
      await passes(propose(terms));
      await anvil.mint(mars, route.token, DEPLOYER, 5n * USDM);
      await finds(propose(terms), /^failed supply: .* minted 5 USDM without a transfer/);
      const rpc = { call: () => Promise.reject(new NodeError("transaction indexing is disabled")) };
      await finds(propose(terms, { rpc }), /^unknown supply: .* index lacks/);
    });

    it("fails a forged payment of its size, also behind an unpaid burn", async () => {
      const returned = BigInt((await routeInForce(mars.client, terms))?.returned ?? 0) + 5n * USDM;
      const robbed = () => propose(terms, { inForce: { returned: `${returned}` } });
      await finds(robbed(), /^failed supply: Mars has paid 5 USDM without a burn/);
      await world.burn(route, 5n * USDM);
      await finds(robbed(), /^failed supply: Mars has paid 5 USDM without a burn/);
    });
  });

  describe("on a chain that each test changes", () => {
    anvil.revertEachTest();

    it("exits with 1 for forged tokens on a route in use, and with 3 without a verdict", async () => {
      await anvil.mint(mars, route.token, DEPLOYER, 1n);
      await assert.rejects(command("ethereum"), /failed \(1\).*FAILED +supply +The token has minted/s);
      await assert.rejects(command("999"), /failed \(3\).*UNKNOWN +terms .*999/s);
    });

    it("passes a token of 0.19.0 after a burn of zero, but keeps `out` at 0 until that arrives", async () => {
      await burn(0n);
      await passes(propose());
      await finds(propose({ out: terms.out }), /^failed trial: No return has arrived/);
    });

    it("fails a hidden balance, even if the node omits the logs that show it", async () => {
      const write = concat([keccak256(concat([pad(DEPLOYER), pad("0x33")])), pad(toHex(USDM))]);
      await asOwner(
        other.admin,
        "upgradeAndCall(address,address,bytes)",
        other.token,
        await anvil.create(STORES_A_WORD),
        write,
      );
      const { blockNumber } = await asOwner(
        other.admin,
        "upgrade(address,address)",
        other.token,
        other.implementation,
      );
      const { data } = await evm.client.call({
        to: other.token,
        data: encode("balanceOf(address)", DEPLOYER),
      });
      assert.equal(BigInt(data ?? 0), USDM);
      await finds(propose(), /^failed code: The token was upgraded in 0x/);
      const node = nodeWith((logs) => logs.filter((log) => Number(log.blockNumber) >= blockNumber));
      await finds(propose({}, { node }), /^unknown history: No log leads to the creation/);
    });

    it("fails a foreign mailbox", async () => {
      const mailbox = await anvil.create(creationCode("Mailbox"), "uint32", evm.domain);
      await finds(
        deviate({ mailbox }),
        new RegExp(`^failed mailbox: .* ${mailbox} instead of ${evm.core.mailbox}`),
      );
    });

    it("fails an earlier burn, even if the node omits its blocks", async () => {
      const first = await anvil.mint(mars, other.token, DEPLOYER, 700n * USDM);
      const last = await burn(700n * USDM);
      await burn(0n);
      await finds(propose(), /^failed supply: .* sent it 0 USDM. Its burns of 700 USDM are valid claims/);
      const node = nodeWith((logs) =>
        logs.filter(({ blockHash }) => blockHash !== first.blockHash && blockHash !== last.blockHash),
      );
      await finds(propose({}, { node }), /^unknown history: The node omits logs/);
    });

    it("reads ten blocks at a time and waits out a rate limit, but fails without logs", async () => {
      let queries = 0;
      const limited = (most: number) =>
        nodeWith((logs, blocks) => {
          if (++queries === 1) throw Object.assign(new Error("Slow down"), { status: 429 });
          if (blocks > most) throw new Error("beyond your plan");
          return logs;
        });
      await passes(propose({}, { node: limited(10) }));
      await finds(propose({}, { node: limited(0) }), /^unknown history: The node refuses .*beyond your plan/);
    });

    it("fails a scheduled call until it is cancelled", async () => {
      const operation = [other.token, 0, "0x", zeroHash, zeroHash, 7 * DAY];
      const send = anvil.send.bind(anvil, ROLES.owner.address, other.timelock);
      const { logs, transactionHash } = await send(
        "schedule(address,uint256,bytes,bytes32,bytes32,uint256)",
        ...operation,
      );
      await finds(propose(), new RegExp(`^failed timelock: Calls are waiting .*${transactionHash}`));
      await send("cancel(bytes32)", logs[0]?.topics[1]);
      await passes(propose());
    });

    it("checks the supply despite another build of the timelock", async () => {
      const { token } = await deployOtherToken(anvil, mars, { tampered: "timelock" });
      await anvil.mint(mars, token, DEPLOYER, USDM);
      await finds(propose({ router: wordOf(token) }), /^failed code: .*\nfailed supply: .* minted 1 USDM/);
    });

    for (const tampered of [
      "implementation",
      "proxy admin",
      "mint limit",
      "pausable module",
      "timelock",
    ] as const) {
      it(`fails another constructor of the ${tampered}`, () =>
        finds(
          deviate({ tampered }),
          new RegExp(`^failed code: The ${tampered}, .* created it with other code`),
        ));
    }

    for (const [name, deviation, reason] of [
      ["a first implementation that left no log", { detour: true }, /^failed code: .* began with another/],
      ["a scale", { scale: 1000 }, /^failed token: .*scaleNumerator\(\) is 1000/],
      ["a limit per second", { period: 1 }, /^failed mint limit: .* is 1 instead of 86400/],
      ["a short delay", { delay: 7 * DAY - 1 }, /^failed owners: .* 604799 s/],
      ["an endless delay", { delay: 30 * DAY + 1 }, /^failed owners: .* 2592001 s, more than/],
      ["an admin of the timelock", { timelockAdmin: DEPLOYER }, /^failed timelock: .* without a delay/],
      ["one signer thrice", { signers: [DEPLOYER, DEPLOYER, DEPLOYER] }, /^failed signers: .* twice/],
      ["an optional multisig", { agreeing: 2 }, /^failed modules: .* 2 of 3/],
    ] satisfies [string, Deviation, RegExp][]) {
      it(`fails ${name}`, () => finds(deviate(deviation), reason));
    }

    for (const [part, signature, args, reason] of [
      ["token", "enrollRemoteRouter(uint32,bytes32)", [5, pad(DEPLOYER)], /^failed pairing: .* domain 5/],
      [
        "token",
        "enrollRemoteRouter(uint32,bytes32)",
        [mars.domain, zeroHash],
        /^failed pairing: .* sends returns/,
      ],
      ["token", "setHook(address)", [evm.timelock], /^failed pairing: The token's hook/],
      [
        "token",
        "setDestinationGas(uint32,uint256)",
        [mars.domain, 4_000_001],
        /^failed pairing: .*destinationGas/,
      ],
      ["token", "setFeeRecipient(address)", [DEPLOYER], /^failed token: .*feeRecipient/],
      ["token", "setInterchainSecurityModule(address)", [evm.timelock], /^failed modules: .* factory/],
      ["token", "transferOwnership(address)", [DEPLOYER], /^failed owners: .* not a timelock/],
      ["admin", "transferOwnership(address)", [DEPLOYER], /^failed owners: The proxy admin's owner/],
      ["limit", "transferOwnership(address)", [DEPLOYER], /^failed owners: The mint limit's owner/],
      ["limit", "setRefillRate(uint256)", [55_001n * USDM], /^failed mint limit: .* at most 55000 USDM/],
    ] as const) {
      it(`fails after the ${part}'s ${signature} with ${args[0]}`, async () => {
        await asOwner(other[part], signature, ...args);
        await finds(propose(), reason);
      });
    }
  });

  it("fails terms that differ from the registry or the token", async () => {
    for (const [changes, reason] of [
      [{ tree: wordOf(DEPLOYER) }, /^failed mailbox: The route's tree/],
      [
        { validators: terms.validators.with(0, bare(DEPLOYER)) },
        /^failed validators: Hyperlane does not list/,
      ],
      [{ validators: terms.validators.slice(1) }, /^failed validators: The route omits/],
      [{ threshold: 5 }, /^failed validators: The threshold is 5 instead of 3/],
      [{ out: `${55_000n * USDM}` }, /^failed mint limit: .* less than the route's `out`/],
      [{ router: wordOf(DEPLOYER) }, /^failed proxy: .* not a token's proxy/],
      [{ router: wordOf(other.token).replace("0", "1") }, /^failed terms: .* not a valid `router`/],
      [{ name: "../chains/ethereum" }, /^failed terms: .* not a valid `name`/],
    ] satisfies [Partial<RouteTerms>, RegExp][]) {
      await finds(propose(changes), reason);
    }
    await finds(
      propose(terms, { inForce: { returned: `${10_000n * USDM}` } }),
      /^failed supply: .* exceeds the escrow/,
    );
    await finds(
      verify(mars.client, evm.client, {}),
      /^failed terms: The domain of ethereum is 31337 instead of 1\./,
    );
  });

  it("fails a proposal whose other messages could undo the checked one", async () => {
    const contract_addr = network.address("hyperlane");
    const update_contracts = { add: [], remove: [contract_addr] };
    for (const [message, reason] of [
      [execute(contract_addr.toUpperCase(), { set_route: terms }), /^failed terms: .* 2 times/],
      [
        { wasm: { migrate: { contract_addr, msg: btoa('{"unpause":{}}') } } },
        /^failed terms: Message 2 could change/,
      ],
      [
        { any: { type_url: "/cosmwasm.wasm.v1.MsgExecuteContract" } },
        /^failed terms: Message 2 could change/,
      ],
      [execute(network.address("governance"), { update_contracts }), /^failed contract: .* not registered/],
    ] as const) {
      await finds(propose({}, { more: [message] }), reason);
    }
  });
}
