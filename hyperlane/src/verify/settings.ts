// Compares what the contracts say with Hyperlane's registry and deploy/hyperlane/token.yaml. Their answers count only
// once past.ts has established their code.

import { localAddress } from "mars-sdk/hyperlane";
import { type Address, getAddress, zeroAddress } from "viem";
import { ModuleType } from "../abi.ts";
import { addressOf, prefixed, wordOf } from "../hex.ts";
import type { Context } from "./context.ts";
import { demand, demandEqual } from "./report.ts";

const DAY = 86_400n;
export const TIMELOCK_DELAY = 7n * DAY;
/** Replacing stolen signers takes as long as the delay. */
const MAX_DELAY = 30n * DAY;
/** As in token.yaml. A hook may charge each return for this gas. */
const RETURN_GAS = 400_000n;
const MAX_RETURN_GAS = 10n * RETURN_GAS;
const MIN_SIGNATURES = 3;

export type Modules = { multisig: Address; limit: Address; pause: Address };

export function checkValidators({ terms, published }: Context): void {
  const named = terms.validators.map((each) => getAddress(prefixed(each)));
  const strangers = named.filter((each) => !published.validators.includes(each));
  demand(strangers.length === 0, `Hyperlane does not list ${strangers.join(", ")}.`);
  const omitted = published.validators.filter((each) => !named.includes(each));
  demand(omitted.length === 0, `The route omits ${omitted.join(", ")}.`);
  demandEqual("The number of validators", named.length, published.validators.length);
  demandEqual("The threshold", terms.threshold, published.threshold);
}

export async function checkMailbox({ chain, token, terms, published }: Context): Promise<void> {
  demandEqual("The token's mailbox", await chain.read(token, "mailbox"), published.mailbox);
  demandEqual("The route's tree", addressOf(terms.tree), published.merkleTreeHook);
}

export async function checkToken({ chain, token }: Context): Promise<void> {
  for (const [view, expected] of [
    ["name", "USD Mars"],
    ["symbol", "USDM"],
    ["decimals", 6],
    ["scaleNumerator", 1n],
    ["scaleDenominator", 1n],
    ["feeRecipient", zeroAddress],
    ["feeHook", zeroAddress],
  ] as const) {
    demandEqual(`The token's ${view}()`, await chain.read(token, view), expected);
  }
}

export async function checkPairing({
  chain,
  token,
  client,
  mars,
  homeDomain,
  published,
  report,
}: Context): Promise<void> {
  const others = (await chain.read(token, "domains")).filter((each) => each !== homeDomain);
  demand(others.length === 0, `The token also trusts a router on domain ${others.join(", ")}.`);
  const hook = await chain.read(token, "hook");
  if (hook !== zeroAddress) demandEqual("The token's hook", hook, published.merkleTreeHook);
  else
    report.ask(
      "The token has no hook of its own. Do you accept that its returns depend on the mailbox's default hook?",
    );
  const gas = await chain.read(token, "destinationGas", homeDomain);
  demand(gas <= MAX_RETURN_GAS, `The token's destinationGas is ${gas}, more than ${MAX_RETURN_GAS}.`);
  if (gas !== RETURN_GAS)
    report.ask(`The token's destinationGas is ${gas} instead of ${RETURN_GAS}. Do you know why?`);
  // Nothing is sent, so any accounts will do.
  const request = { from: token, recipient: localAddress(mars.network, wordOf(token)), amount: 0n };
  await client.prepareReturn(mars, request, { allowZero: true });
}

/** The aggregation and the multisig have no state. Their addresses follow from their factory, code and members. */
export async function findModules({ chain, token, published }: Context): Promise<Modules> {
  const membersOf = async (
    module: Address,
    view: "modulesAndThreshold" | "validatorsAndThreshold",
    factory: Address,
  ) => {
    const answer = await chain.tryRead(module, view, "0x");
    demand(
      answer && (await chain.read(factory, "getAddress", ...answer)) === module,
      `The security module ${module} does not come from Hyperlane's factory ${factory}.`,
    );
    return answer;
  };
  const top = await chain.read(token, "interchainSecurityModule");
  const [modules, threshold] = await membersOf(
    top,
    "modulesAndThreshold",
    published.staticAggregationIsmFactory,
  );
  demandEqual("The number of modules that must agree", `${threshold} of ${modules.length}`, "3 of 3");
  const found: Partial<Modules> = {};
  for (const module of modules) {
    if ((await chain.read(module, "moduleType")) === ModuleType.multisig) found.multisig = module;
    else found[(await chain.tryRead(module, "paused")) === undefined ? "limit" : "pause"] = module;
  }
  const { multisig, limit, pause } = found;
  demand(multisig && limit && pause, `${modules.join(", ")} are not a multisig, a mint limit and a pause.`);
  await membersOf(multisig, "validatorsAndThreshold", published.staticMessageIdMultisigIsmFactory);
  return { multisig, limit, pause };
}

export async function checkSigners({ chain, report }: Context, { multisig }: Modules): Promise<void> {
  const [signers, threshold] = await chain.read(multisig, "validatorsAndThreshold", "0x");
  demand(new Set(signers).size === signers.length, `A signer counts twice among ${signers.join(", ")}.`);
  const share = `${threshold} of ${signers.length}`;
  demand(
    threshold >= MIN_SIGNATURES && 2 * threshold > signers.length,
    `${share} signers can mint, but it should take a majority, and at least ${MIN_SIGNATURES}.`,
  );
  report.ask(
    `${share} signers can mint. Are they independent, and has each confirmed its address? ${signers.join(", ")}`,
  );
}

export async function checkLimit(
  { chain, token, terms, current, published, report, usdm }: Context,
  { limit }: Modules,
): Promise<void> {
  demandEqual("The limit's token", await chain.read(limit, "recipient"), token);
  demandEqual("The limit's mailbox", await chain.read(limit, "mailbox"), published.mailbox);
  demandEqual("The limit's period in seconds", await chain.read(limit, "DURATION"), DAY);
  const [daily, out] = [await chain.read(limit, "maxCapacity"), BigInt(terms.out)];
  const withMargin = (amount: bigint) => (amount * 11n) / 10n;
  // A first proposal has an `out` of 0, but `out` can never exceed half of `home`.
  const most = withMargin(BigInt(terms.home) / 2n);
  const mints = `The token can mint ${usdm(daily)} a day`;
  demand(daily >= out, `${mints}, less than the route's \`out\` of ${usdm(out)}.`);
  // The DAO must be able to tighten a route without waiting for the token's owner.
  const inUse = current !== undefined && (current.sent !== "0" || current.terms.out !== "0");
  demand(inUse || daily <= most, `${mints}, but a route with this \`home\` needs at most ${usdm(most)}.`);
  if (daily > withMargin(out)) report.ask(`${mints}, while \`out\` is ${usdm(out)}. Is that the plan?`);
}

export async function checkGuardian({ chain, token, report }: Context, { pause }: Modules): Promise<void> {
  const guardian = await chain.read(pause, "owner");
  demand(guardian !== zeroAddress, "The pausable module has no owner, so nobody can pause it.");
  demand(
    guardian !== (await chain.read(token, "owner")),
    "The token's owner also holds the pause, which must not wait for a timelock.",
  );
  report.ask(`${await chain.describe(guardian)} can pause minting. Is it the guardian's multisig?`);
  if (await chain.read(pause, "paused"))
    report.ask("Minting is paused, so transfers from Mars would wait. Do you know why?");
}

export async function checkOwners(
  { chain, token }: Context,
  admin: Address,
  modules: Modules | undefined,
): Promise<{ timelock: Address; days: number }> {
  const timelock = await chain.read(token, "owner");
  const delay = await chain.tryRead(timelock, "getMinDelay");
  demand(delay !== undefined, `The token's owner, ${timelock}, is not a timelock.`);
  demand(delay >= TIMELOCK_DELAY, `The timelock's delay is ${delay} s, less than ${TIMELOCK_DELAY} s.`);
  demand(delay <= MAX_DELAY, `The timelock's delay is ${delay} s, more than ${MAX_DELAY} s.`);
  demandEqual("The proxy admin's owner", await chain.read(admin, "owner"), timelock);
  if (modules) demandEqual("The mint limit's owner", await chain.read(modules.limit, "owner"), timelock);
  return { timelock, days: Number((10n * delay) / DAY) / 10 };
}
