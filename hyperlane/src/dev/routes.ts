// Opens routes as docs/operate/hyperlane.md describes, with the limits that it proposes.

import { remoteRoute } from "mars-sdk/hyperlane";
import type { RouteTerms } from "mars-sdk/schema/hyperlane";
import type { Address } from "viem";
import { parse } from "yaml";
import { EvmEnd } from "../evm-end.ts";
import { bare, wordOf } from "../hex.ts";
import { MarsEnd } from "../mars-end.ts";
import { fillTemplate } from "./checkout.ts";
import { enact } from "./dao.ts";
import { type LocalEvm, ROLES } from "./local-evm.ts";
import type { LocalMars } from "./local-mars.ts";
import type { TestValidators } from "./validators.ts";

/** In uusdm. */
const LIMITS = { cap: "500000000000", home: "100000000000", out: "50000000000", fee: "500000" };

export type LocalRoute = { evm: LocalEvm; token: Address; home: MarsEnd; abroad: EvmEnd };

type Place = Pick<RouteTerms, "domain" | "name" | "router" | "address_bytes" | "tree">;

export async function openRoutes(mars: LocalMars, evms: LocalEvm[]): Promise<LocalRoute[]> {
  const { network } = mars.client;
  const deployed = await Promise.all(evms.map(async (evm) => ({ evm, token: await deployToken(mars, evm) })));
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
  ]);
  return Promise.all(
    deployed.map(async ({ evm, token }) => {
      const route = await remoteRoute(mars.client, network, evm.domain);
      const access = { client: evm.client, account: ROLES.relayer, announce: evm.core.validatorAnnounce };
      return {
        evm,
        token,
        home: new MarsEnd(mars.client, route, mars.relayer),
        abroad: new EvmEnd(network, route, access),
      };
    }),
  );
}

export const firstTerms = (
  mars: LocalMars,
  place: Place,
  { addresses, threshold }: TestValidators,
): RouteTerms => ({
  ...place,
  ...LIMITS,
  revision: 1,
  validators: addresses.map(bare),
  threshold,
  fee_recipient: mars.relayer.address,
});

/** What Hyperlane's CLI calls the token of a Mars network. */
export const warpRouteId = ({ domain }: LocalMars) => `USDM/mars-${domain}`;

async function deployToken(mars: LocalMars, { name, registry, core }: LocalEvm): Promise<Address> {
  const { chain_id, apis } = mars.client.network.file;
  const node = mars.client.rpc.address;
  const values = {
    CHAIN: name,
    TREE: core.merkleTreeHook,
    TIMELOCK: ROLES.owner.address,
    GUARDIAN: ROLES.guardian.address,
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
  await registry.write(`${files}-deploy.yaml`, parse(fillTemplate("token.yaml", values)));
  await registry.hyperlane("warp", "deploy", "--warp-route-id", warpRouteId(mars));
  const { tokens } = await registry.read<{ tokens: [{ addressOrDenom: Address }] }>(`${files}-config.yaml`);
  return tokens[0].addressOrDenom;
}
