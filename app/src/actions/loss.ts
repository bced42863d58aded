import { lossAt, type Network } from "mars-sdk";
import { t } from "../i18n";

/** The package's warning of an address that would lose a transfer, in the reader's language. */
export function lossWarning(network: Network, address: string): string | undefined {
  if (lossAt(network, address) === undefined) return undefined;
  const cw20 = address.toLowerCase();
  const contract = network.contractAt(cw20) ?? network.assetOf({ cw20 }).symbol;
  return t("This is the address of the {contract} contract. Anything sent directly to it is lost.", {
    contract,
  });
}
