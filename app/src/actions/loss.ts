import { isBurnAddress, lossAt, type Network } from "mars-sdk";
import { t } from "../i18n";

export const burnWarning = (): string => t("This is a burn address. Anything sent to it is lost.");

/**
 * The package's warning of an address that would lose a transfer, in the reader's language. Without the `network`
 * of its chain, only a burn address is recognized.
 */
export function lossWarning(
  network: Network | undefined,
  address: string,
  role: "payee" | "holder" = "payee",
): string | undefined {
  if (isBurnAddress(address)) return burnWarning();
  const cw20 = address.toLowerCase();
  // The collector passes transfers on to stakers, but cannot use anything else.
  const isPassive = role === "holder" && network?.contractAt(cw20) === "collector";
  if (network === undefined || (!isPassive && lossAt(network, address) === undefined)) return undefined;
  const contract = network.contractAt(cw20) ?? network.assetOf({ cw20 }).symbol;
  return t("This is the address of the {contract} contract. Anything sent directly to it is lost.", {
    contract,
  });
}
