// Opens routes as hyperlane/OPERATING.md describes, with the limits that it proposes.

import type { Address as SolanaAddress } from "@solana/kit";
import { remoteRoute } from "mars-sdk/hyperlane";
import type { RouteTerms } from "mars-sdk/schema/hyperlane";
import type { Address } from "viem";
import { parse } from "yaml";
import { EvmEnd } from "../evm-end.ts";
import { bare, wordOf } from "../hex.ts";
import { MarsEnd } from "../mars-end.ts";
import { hexOf, ofRouter } from "../solana/addresses.ts";
import { SolanaEnd } from "../solana/end.ts";
import { SolanaToken } from "../solana/token.ts";
import { fillTemplate } from "./checkout.ts";
import { enact } from "./dao.ts";
import { type LocalEvm, ROLES } from "./local-evm.ts";
import type { LocalMars } from "./local-mars.ts";
import type { LocalSolana } from "./local-solana.ts";
import type { Registry } from "./registry.ts";
import type { TestValidators } from "./validators.ts";

/** In uusdm. */
const LIMITS = { cap: "500000000000", home: "100000000000", out: "50000000000", fee: "500000" };

export type LocalRoute = { evm: LocalEvm; token: Address; home: MarsEnd; remote: EvmEnd };

export type SolanaRoute = { solana: LocalSolana; mint: SolanaAddress; home: MarsEnd; remote: SolanaEnd };

type Place = Pick<RouteTerms, "domain" | "name" | "router" | "address_bytes" | "tree">;

/** Opens all routes in one vote, and returns those to EVM chains. `solanaRoute` returns the other. */
export async function openRoutes(
  mars: LocalMars,
  evms: LocalEvm[],
  solana?: LocalSolana,
): Promise<LocalRoute[]> {
  const { network } = mars.client;
  const [solanaTerms, ...deployed] = await Promise.all([
    solana && deployOnSolana(mars, solana),
    ...evms.map(async (evm) => ({ evm, token: await deployToken(mars, evm) })),
  ]);
  await enact(mars, "Open Hyperlane routes", [
    network.call("governance", {
      update_contracts: { add: [{ role: "other", address: network.address("hyperlane") }], remove: [] },
    }),
    ...deployed.map(({ evm: { domain, name, core, validators }, token }) => {
      const place = {
        domain,
        name,
        router: wordOf(token),
        address_bytes: 20,
        tree: wordOf(core.merkleTreeHook),
      };
      return network.call("hyperlane", { set_route: firstTerms(mars, place, validators) });
    }),
    ...(solanaTerms ? [network.call("hyperlane", { set_route: solanaTerms })] : []),
  ]);
  return Promise.all(
    deployed.map(async ({ evm, token }) => {
      const route = await remoteRoute(mars.client, network, evm.domain);
      const access = { client: evm.client, account: ROLES.relayer, announce: evm.core.validatorAnnounce };
      return {
        evm,
        token,
        home: new MarsEnd(mars.client, route, async () => mars.relayer),
        remote: new EvmEnd(network, route, access),
      };
    }),
  );
}

export async function solanaRoute(mars: LocalMars, solana: LocalSolana): Promise<SolanaRoute> {
  const route = await remoteRoute(mars.client, mars.client.network, solana.domain);
  const token = new SolanaToken(solana.client, mars.client, route);
  return {
    solana,
    mint: await ofRouter.mint(token.router),
    home: new MarsEnd(mars.client, route, async () => mars.relayer),
    remote: new SolanaEnd(token, {
      payer: () => solana.roles.relayer,
      announce: solana.core.validatorAnnounce,
    }),
  };
}

const firstTerms = (mars: LocalMars, place: Place, { addresses, threshold }: TestValidators): RouteTerms => ({
  ...place,
  ...LIMITS,
  revision: 1,
  validators: addresses.map(bare),
  threshold,
  fee_recipient: mars.relayer.address,
});

/** What Hyperlane's CLI calls the token of a Mars network. */
export const warpRouteId = ({ domain }: LocalMars) => `USDM/mars-${domain}`;

function deployToken(mars: LocalMars, { name, registry, core, timelock }: LocalEvm): Promise<Address> {
  return warp("deploy", mars, registry, ["token.yaml", "token-hook.yaml"], {
    CHAIN: name,
    TREE: core.merkleTreeHook,
    TIMELOCK: timelock,
    GUARDIAN: ROLES.guardian.address,
  });
}

async function deployOnSolana(mars: LocalMars, solana: LocalSolana): Promise<RouteTerms> {
  const { name, domain, rpc, registry, core, roles, validators } = solana;
  const run = (command: WarpCommand, owner: SolanaAddress, router: SolanaAddress) =>
    warp<SolanaAddress>(command, mars, registry, ["solana-token.yaml"], {
      CHAIN: name,
      MAILBOX: core.mailbox,
      METADATA_URI: `${rpc}/usdm.json`,
      OWNER: owner,
      ROUTER: hexOf(router),
    });
  // The template explains the two steps.
  const router = await run("deploy", roles.deployer.address, roles.deployer.address);
  await run("apply", roles.owner.address, router);
  const place = {
    domain,
    name,
    router: bare(hexOf(router)),
    address_bytes: 32,
    tree: bare(hexOf(core.mailbox)),
  };
  return firstTerms(mars, place, validators);
}

type WarpCommand = "deploy" | "apply";

/** Runs Hyperlane's CLI on a token's templates, and returns the token's address. */
async function warp<Token>(
  command: WarpCommand,
  mars: LocalMars,
  registry: Registry,
  templates: string[],
  chainValues: Record<string, string>,
): Promise<Token> {
  const { chain_id, apis } = mars.client.network.file;
  const node = mars.client.rpc.address;
  const values = {
    ...chainValues,
    SIGNERS: JSON.stringify(mars.validators.addresses),
    MINT_LIMIT: (BigInt(LIMITS.out) * 11n) / 10n,
    MARS_CHAIN_ID: chain_id,
    MARS_DOMAIN: mars.domain,
    MARS_CONTRACT: mars.contract,
    MARS_RPC: node,
    MARS_REST: apis.rest[0]?.address ?? node,
    // Only the agents use these two.
    MARS_GRPC: node,
    MARS_HEIGHT: 1,
  };
  const files = `deployments/warp_routes/${warpRouteId(mars)}`;
  await registry.write(
    "chains/mars/metadata.yaml",
    JSON.parse(fillTemplate("mars.json", values)).chains.mars,
  );
  await registry.write(
    `${files}-deploy.yaml`,
    parse(templates.map((each) => fillTemplate(each, values)).join("")),
  );
  await registry.hyperlane("warp", command, "--warp-route-id", warpRouteId(mars));
  const { tokens } = await registry.read<{ tokens: [{ addressOrDenom: Token }] }>(`${files}-config.yaml`);
  return tokens[0].addressOrDenom;
}
