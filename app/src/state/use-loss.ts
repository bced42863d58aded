import { type Loss, lookUpLoss, lossAt, mayBeUnlisted, type Network, type RecipientRole } from "mars-sdk";
import type { Live } from "../chain/live";
import { useLoad } from "./hooks";

type Verdict = { loss?: Loss | undefined; state: "known" | "loading" | "failed" };

/** Whether a recipient would lose what it gets. Without a node, any long address may be a contract. */
export function useLoss(
  { network, live }: { network?: Network | undefined; live?: Live | undefined },
  address: string,
  role: RecipientRole,
): Verdict {
  const known = lossAt(network, address, role);
  const isOpen = !known && role !== "remote" && mayBeUnlisted(network, address);
  const lookUp =
    isOpen && live && network ? async () => ({ loss: await lookUpLoss(live, network, address) }) : undefined;
  const { value, error } = useLoad(["recipient", address], lookUp);
  if (!isOpen) return { loss: known, state: "known" };
  if (!lookUp) return { loss: { kind: "unknown" }, state: "known" };
  return value ? { ...value, state: "known" } : { state: error ? "failed" : "loading" };
}
