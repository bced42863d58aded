// On a chain with Ethereum-style keys, an account has two addresses: `inj1…` and `0x…`. Only the first can be signed.
// This file needs Keccak, so forms load it on demand.

import { toBech32 } from "@cosmjs/encoding";
import { HyperlaneError, localWord, parseRemoteAddress, showRemoteAddress } from "mars-sdk/hyperlane";
import { fromHex } from "mars-sdk/wire";
import { t } from "../i18n";

const BYTES = 20;

/** With EIP-55's checksum. */
export const hexForm = (address: string): string => showRemoteAddress(localWord(address));

/**
 * What a field says of a `0x…` address on the chain called `to`. The user has to choose the other form, because an
 * exchange's deposit address for Ethereum looks the same, and nobody would credit a transfer to it on this chain.
 */
export function readHexAddress(
  text: string,
  to: string,
  prefix: string,
): { problem: string; instead?: string } {
  try {
    const instead = toBech32(prefix, fromHex(parseRemoteAddress(text, BYTES)).slice(-BYTES));
    const problem = t(
      "On {to}, this account has the address below. Use it only if the recipient accepts funds on {to}, and not just on Ethereum.",
      { to },
    );
    return { problem, instead };
  } catch (error) {
    if (!(error instanceof HyperlaneError)) throw error;
    const flaw = text.length === 2 + 2 * BYTES ? t("It has a typo.") : t("It is too short or too long.");
    return { problem: `${t("This is not an address on {to}.", { to })} ${flaw}` };
  }
}
