// Checks the contract on Mars, which the proposer may have deployed. An owner can leave routes and forged payments
// behind, so the DAO must have been the first. An admin can only migrate, which the chain records.

import { existsSync, readFileSync } from "node:fs";
import { QueryClientImpl } from "cosmjs-types/cosmwasm/wasm/v1/query";
import { type Mars, parseJson } from "mars-sdk";
import { inCheckout } from "../dev/checkout.ts";
import { demand, type Report } from "./report.ts";

/** The checksums of mars_hyperlane.wasm before this release. */
export const EARLIER_RELEASES = {
  "0.19.0": "e0e424798339201d8d58ab6d8230323ad093e2cb9012090e90239141ef7c5f6b",
  "0.20.0": "f1bf1e4cc6d0e441f134d41e64245ce4136b31cea350591d21f98663923ef9b9",
  "0.21.0": "b26ed726ff950a8163053cf8786114d883d376cc6400d115492ec2051f29b013",
  "0.22.0": "db4c3abf9a245e6cbb0d09971bfaabc6a7664ea048826fc9263c745ad595e6f3",
  "0.23.0": "f0a9e5c82e68e33a4873ab22420454d3a68e783c4ba51363af4760690e15a7c6",
};

/** This release counts both as published and as built in this checkout. */
const ourChecksums = () => [
  ...Object.values(EARLIER_RELEASES),
  ...["docs/reference/checksums.txt", "artifacts/checksums.txt"]
    .map(inCheckout)
    .filter(existsSync)
    .flatMap((file) => /^(\w+) +mars_hyperlane\.wasm/m.exec(readFileSync(file, "utf8"))?.[1] ?? []),
];

const wasmModule = (mars: Mars) =>
  new QueryClientImpl({
    request(service, method, request) {
      const [path, data] = [`/${service}/${method}`, Buffer.from(request).toString("hex")];
      return mars.query({ key: path + data, path, data, read: (bytes) => bytes, shownAs: { message: path } });
    },
  });

export async function checkControl(mars: Mars, report: Report): Promise<void> {
  const { network } = mars;
  const [address, dao, wasm] = [
    network.address("hyperlane"),
    network.address("governance"),
    wasmModule(mars),
  ];
  const demandDao = (role: string, holder: unknown) =>
    demand(holder === dao, `The contract's ${role} ${holder || "nobody"} instead of the DAO, ${dao}.`);
  // This comes first, or an admin could migrate and resign after the history has been read.
  demandDao("admin is", (await wasm.ContractInfo({ address })).contractInfo.admin);

  const { entries, pagination } = await wasm.ContractHistory({ address });
  demand(!pagination?.nextKey.length, `The contract has been migrated ${entries.length} times or more.`);
  for (const codeId of new Set(entries.map((entry) => entry.codeId))) {
    const checksum = Buffer.from((await wasm.Code({ codeId })).codeInfo?.dataHash ?? []).toString("hex");
    demand(
      ourChecksums().includes(checksum),
      `The contract has run code ${codeId}, whose checksum ${checksum} is not from this release or an earlier one.`,
    );
  }

  const { owner, pending_owner } = await mars.query(network.query("hyperlane", { ownership: {} }));
  demandDao("owner is", owner);
  demand(!pending_owner, `The contract's ownership is on offer to ${pending_owner}.`);
  demandDao(
    "first owner was",
    parseJson<{ owner?: unknown }>(new TextDecoder().decode(entries[0]?.msg)).owner,
  );

  const { guardian, domain } = await mars.query(network.query("hyperlane", { config: {} }));
  report.ask(`The domain of Mars is ${domain} permanently. Does no other chain or testnet use it?`);
  const { guardian: expected } = await mars.query(network.query("governance", { config: {} }));
  if (!guardian || guardian.sunset <= Date.now() / 1000)
    return report.ask("The contract has no guardian in office, so a pause takes a vote. Do you accept that?");
  demand(
    guardian.address === expected?.address,
    `The contract's guardian, ${guardian.address}, is not the DAO's.`,
  );
  if (guardian.sunset !== expected.sunset)
    report.ask(
      `The guardian's sunset is ${guardian.sunset} in the contract, but ${expected.sunset} in the DAO. Is that the plan?`,
    );
}
