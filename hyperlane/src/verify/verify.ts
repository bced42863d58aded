// Examines an EVM route with nothing but the two chains and Hyperlane's registry. A check is left out only if one
// that it depends on has not passed.

import { type Mars, showAmount } from "mars-sdk";
import { type EvmProvider, EvmToken, remoteRoutes } from "mars-sdk/hyperlane";
import { type Address, zeroAddress } from "viem";
import { addressOf } from "../hex.ts";
import { Chain } from "./chain.ts";
import type { Context } from "./context.ts";
import { checkControl } from "./contract.ts";
import { readHistory } from "./history.ts";
import { checkCode, checkTimelock } from "./past.ts";
import { type Part, readPublished } from "./registry.ts";
import { demand, demandEqual, Report } from "./report.ts";
import * as settings from "./settings.ts";
import { readProposal, readRoute, routeInForce } from "./subject.ts";
import { checkSupply } from "./supply.ts";

export type VerifyOptions = {
  /** A proposal's ID, or the name of a route in force. The default is the route to the node's chain. */
  subject?: number | string | undefined;
  /** A folder in place of the pinned copy. */
  registry?: string | undefined;
  /** Called with the oldest block whose logs have been read. */
  onProgress?: (block: bigint) => void;
};

export async function verify(mars: Mars, node: EvmProvider, options: VerifyOptions): Promise<Report> {
  const report = new Report();
  const context = await report.check<Context>(
    "terms",
    ({ source }) => `They are those of ${source} on ${mars.network.file.chain_id}.`,
    () => open(mars, node, options, report),
  );
  if (context === undefined) return report;
  const { chain, token, terms, proposed, current, usdm } = context;
  await report.check(
    "control",
    "The contract on Mars began as the DAO's, still is, and has run only our code.",
    () => checkControl(mars, report),
  );
  const proxy = await report.check("proxy", `The token on ${terms.name} is ${token}.`, () =>
    readProxy(context),
  );
  if (proxy === undefined) return report;
  const parts = await checkSettings(context, proxy);

  const history = await report.check(
    "history",
    `It reaches from each contract's creation to block ${chain.head}.`,
    () => readHistory(chain, [...parts.values()], proxy.witness, options.onProgress),
  );
  if (history === undefined) return report;
  const genuine = await report.check(
    "code",
    `Only the pinned code has ever run in: ${[...parts.keys()].join(", ")}.`,
    () => checkCode(context, history, parts),
  );
  const returns = await report.check(
    "supply",
    "By the token's logs, a real transfer or a refill covers every mint and payment.",
    () => checkSupply(context, history, proxy.totals),
  );
  const timelock = parts.get("timelock");
  if (genuine && timelock) {
    await report.check("timelock", "It has no outside admin, and nothing is scheduled.", () =>
      checkTimelock(context, history, timelock),
    );
  }
  const opens = proposed && BigInt(terms.out) > 0n && BigInt(current?.terms.out ?? 0) === 0n;
  if (returns && opens) {
    await report.check("trial", "A return has arrived on Mars.", () =>
      demand(
        returns.arrived,
        "No return has arrived from this token. Keep `out` at 0 until one of 0 USDM has.",
      ),
    );
  }

  const limits = (["cap", "home", "out", "fee"] as const).map((name) => `${name} ${usdm(terms[name])}`);
  report.ask(`Do you accept ${limits.join(", ")}, and ${terms.fee_recipient} as the fee's recipient?`);
  report.ask(
    `Do you trust Hyperlane's validators and the owner of its mailbox, and is ${options.registry ?? "the pinned registry"} current?`,
  );
  return report;
}

async function open(mars: Mars, node: EvmProvider, options: VerifyOptions, report: Report) {
  const { network } = mars;
  const domain = Number(await node.request({ method: "eth_chainId" }));
  const subject =
    typeof options.subject === "number"
      ? await readProposal(mars, options.subject, domain, report)
      : await readRoute(mars, options.subject, domain);
  const { terms } = subject;
  const published = readPublished(terms.name, options.registry);
  demandEqual(`The domain of ${terms.name}`, domain, published.domain);
  const { domain: homeDomain, denom } = await mars.query(network.query("hyperlane", { config: {} }));
  const current = await routeInForce(mars, terms);
  const chain = await Chain.atHead(node);
  const token = addressOf(terms.router);
  // The route may not exist yet, and its token ignores these amounts.
  const closed = { daily: 0n, left: 0n, paused: false };
  const amounts = { denom, fee: 0n, cap: 0n, escrow: 0n, out: closed, home: closed };
  const client = new EvmToken(chain, network, {
    ...amounts,
    name: terms.name,
    domain,
    homeDomain,
    token,
    terms,
  });
  const usdm = (amount: bigint | string) =>
    showAmount({ asset: network.asset("USDM"), amount: BigInt(amount) });
  return { ...subject, mars, current, homeDomain, chain, token, client, published, report, usdm };
}

async function readProxy({ chain, token, mars, terms, current, published }: Context) {
  const [admin, implementation] = [
    await chain.proxySlot(token, "admin"),
    await chain.proxySlot(token, "implementation"),
  ];
  demand(
    admin !== zeroAddress && implementation !== zeroAddress,
    `The router, ${token}, is not a token's proxy.`,
  );
  const totals = {
    sent: BigInt((await routeInForce(mars, terms))?.sent ?? 0),
    returned: BigInt(current?.returned ?? 0),
    supply: await chain.read(token, "totalSupply"),
  };
  const tree = published.merkleTreeHook;
  return { admin, implementation, totals, witness: { tree, count: await chain.read(tree, "count") } };
}

/** Returns the contracts whose answers were believed. */
async function checkSettings(
  context: Context,
  { admin, implementation }: Record<"admin" | "implementation", Address>,
) {
  const { report, mars, token, registered } = context;
  const parts = new Map<Part, Address>()
    .set("token", token)
    .set("implementation", implementation)
    .set("proxy admin", admin);
  await report.check("contract", "It locks USDM, and is registered with the DAO.", async () => {
    // This refuses a contract that locks another coin.
    await remoteRoutes(mars, mars.network);
    demand(
      registered,
      "The contract is not registered with the DAO, so its guardian can veto its own replacement.",
    );
  });
  await report.check("validators", "They and their threshold are Hyperlane's.", () =>
    settings.checkValidators(context),
  );
  await report.check("mailbox", "It and the tree are Hyperlane's.", () => settings.checkMailbox(context));
  await report.check("token", "It is USDM with 6 decimals, no scale and no fee.", () =>
    settings.checkToken(context),
  );
  await report.check("pairing", "The token trusts only our contract, and its burns enter the tree.", () =>
    settings.checkPairing(context),
  );
  const modules = await report.check("modules", "Every mint must pass a multisig, a limit and a pause.", () =>
    settings.findModules(context),
  );
  if (modules) {
    parts.set("mint limit", modules.limit).set("pausable module", modules.pause);
    await report.check("signers", "A mint takes a majority of distinct keys.", () =>
      settings.checkSigners(context, modules),
    );
    await report.check("mint limit", "It fits the route's limits.", () =>
      settings.checkLimit(context, modules),
    );
    await report.check("pause", "It has an owner other than the timelock.", () =>
      settings.checkGuardian(context, modules),
    );
  }
  const owner = await report.check<{ timelock: Address; days: number }>(
    "owners",
    ({ days }) => `Every change must wait ${days} days in one timelock.`,
    () => settings.checkOwners(context, admin, modules),
  );
  return owner ? parts.set("timelock", owner.timelock) : parts;
}
