import type { Network } from "mars-sdk";
import { titleCase } from "./words";

/** What people call this chain, or the one with that id: "Noble" for noble-1. */
export function chainName({ file }: Network, id: string = file.chain_id): string {
  const described = [file, ...(file.mars?.chains ?? [])].find(({ chain_id }) => chain_id === id);
  const stem = id.replace(/(_\d+)?-\d+$/, "");
  const listed = described?.chain_name ?? stem;
  // Names in the chain registry run their words together.
  const name = listed === stem.replaceAll("-", "") ? stem : listed;
  return described?.pretty_name?.trim() || titleCase(name);
}
