// The terms under examination, as the Mars chain has them. A proposal's title and description are never read.

import { type Mars, parseJson } from "mars-sdk";
import { remoteRoute } from "mars-sdk/hyperlane";
import type { CosmosMsgOfEmpty, Status } from "mars-sdk/schema/governance";
import type { RouteResponse, RouteTerms } from "mars-sdk/schema/hyperlane";
import { Failure } from "../errors.ts";
import { demand, type Report } from "./report.ts";

export type Subject = {
  terms: RouteTerms;
  /** Where the terms come from, in words. */
  source: string;
  /** Whether the terms have yet to take effect. */
  proposed: boolean;
  /** Whether the DAO lists the contract, once they have. */
  registered: boolean;
};

const AMOUNT = /^\d+$/;
const ADDRESS_WORD = /^0{24}[\da-f]{40}$/i;
const FORMATS = {
  name: /^[\w-]+$/,
  address_bytes: /^20$/,
  router: ADDRESS_WORD,
  tree: ADDRESS_WORD,
  validators: /^[\da-f]{40}(,[\da-f]{40})*$/i,
  cap: AMOUNT,
  home: AMOUNT,
  out: AMOUNT,
  fee: AMOUNT,
};

/** The route in force, if it has the same token. */
export async function routeInForce(
  mars: Mars,
  { domain, router }: RouteTerms,
): Promise<RouteResponse | undefined> {
  const { routes } = await mars.query(mars.network.query("hyperlane", { routes: {} }));
  return routes.find(({ terms }) => terms.domain === domain && terms.router === router.toLowerCase());
}

async function isRegistered(mars: Mars): Promise<boolean> {
  const { contracts } = await mars.query(mars.network.query("governance", { config: {} }));
  return contracts.some(({ address }) => address === mars.network.address("hyperlane"));
}

export async function readRoute(mars: Mars, name: string | undefined, domain: number): Promise<Subject> {
  const { terms } = await remoteRoute(mars, mars.network, name ?? domain);
  if (terms.address_bytes !== 20) throw new Failure("unsupported", `${terms.name} is not an EVM chain.`);
  if (terms.domain !== domain)
    throw new Failure(
      "input",
      `The node's chain has ID ${domain}, but ${terms.name} has domain ${terms.domain}.`,
    );
  return { terms, source: "the route in force", proposed: false, registered: await isRegistered(mars) };
}

/** The contract that a message addresses, and the JSON that it executes there. */
function callIn(message: CosmosMsgOfEmpty) {
  if (!("wasm" in message)) return { json: {} };
  const [{ contract_addr, msg }] = Object.values(message.wasm);
  // The chain also accepts an address in capitals.
  const to: string | undefined = contract_addr?.toLowerCase();
  try {
    return { to, json: "execute" in message.wasm ? Object(parseJson(atob(msg))) : {} };
  } catch {
    return { to, json: {} };
  }
}

export async function readProposal(
  mars: Mars,
  proposal: number,
  domain: number,
  report: Report,
): Promise<Subject> {
  const { network } = mars;
  const { messages, status } = await mars.query(network.query("governance", { proposal: { proposal } }));
  const contract = network.address("hyperlane");
  const isContract = (address: string) => address.toLowerCase() === contract;
  const proposed = status !== "executed";
  let registered = await isRegistered(mars);
  const found: RouteTerms[] = [];
  for (const [index, message] of messages.entries()) {
    const { to, json } = callIn(message);
    const ours = to === contract;
    const place = `Message ${index + 1}`;
    const opaque = ours
      ? !(Number.isInteger(json.set_route?.domain) || json.unpause || json.confirm_pause || json.refill)
      : "any" in message || "stargate" in message;
    demand(!opaque, `${place} could change the route in a way that this command cannot check.`);
    if (ours && json.set_route) {
      if (json.set_route.domain === domain) found.push(json.set_route);
      else
        report.ask(
          `${place} sets the route to domain ${json.set_route.domain}. Does it pass with a node of that chain?`,
        );
      continue;
    }
    if (to === network.address("governance") && json.update_contracts) {
      const { add = [], remove = [] }: { add?: { address: string }[]; remove?: string[] } =
        json.update_contracts;
      const adds = add.some(({ address }) => isContract(address));
      if (proposed) registered = (registered || adds) && !remove.some(isContract);
      if (adds && add.length + remove.length === 1) continue;
    }
    report.ask(`${place} was not checked. Do you agree with it? See: marsd query gov proposal ${proposal}`);
  }
  const [terms] = found;
  if (terms === undefined)
    throw new Failure(
      "not_found",
      `Proposal ${proposal} sets no route to the node's chain, whose ID is ${domain}.`,
    );
  demand(found.length === 1, `The proposal sets this route ${found.length} times.`);
  for (const [field, format] of Object.entries(FORMATS)) {
    const value = terms[field as keyof typeof FORMATS];
    demand(
      format.test(String(value ?? "")),
      `${JSON.stringify(value)} is not a valid \`${field}\` for an EVM route.`,
    );
  }
  const { routes } = await mars.query(network.query("hyperlane", { routes: {} }));
  const outdated = whyOutdated(
    status,
    terms,
    routes.find((route) => route.terms.domain === domain),
  );
  if (outdated)
    report.ask(
      `Proposal ${proposal} ${outdated}. Did you mean to verify a newer one, or the route in force?`,
    );
  return { terms, source: `proposal ${proposal} (${status})`, proposed, registered };
}

export function whyOutdated(
  status: Status,
  terms: RouteTerms,
  route: Pick<RouteResponse, "terms" | "sent"> | undefined,
): string | undefined {
  const never = "can no longer take effect, because";
  if (["vetoed", "cancelled", "defeated", "expired"].includes(status))
    return `${never} its status is ${status}`;
  if (route === undefined) return undefined;
  const changed = (Object.keys(route.terms) as (keyof RouteTerms)[]).filter(
    (field) => String(terms[field]).toLowerCase() !== String(route.terms[field]).toLowerCase(),
  );
  if (status === "executed")
    return changed.length > 0
      ? `was executed, but the terms in force differ in ${changed.join(", ")}`
      : undefined;
  // The contract's rules for replacing terms.
  const raises = changed.some((field) => ["tree", "validators", "threshold"].includes(field));
  const least = route.terms.revision + Number(raises);
  if (terms.revision < least) return `${never} its revision is ${terms.revision}, less than ${least}`;
  return route.sent !== "0" && changed.includes("router")
    ? `${never} the route has used another token`
    : undefined;
}
