// Fee allowances, with which an address can send all that it has.

import { BasicAllowance } from "cosmjs-types/cosmos/feegrant/v1beta1/feegrant";
import { MsgGrantAllowance } from "cosmjs-types/cosmos/feegrant/v1beta1/tx";

import type { Mars } from "../mars.js";
import { QueryFailed } from "../node.js";
import { registry } from "../signing/encode.js";
import type { Sender } from "../signing/sender.js";
import { encodeFields } from "../wire.js";
import { checkedAddress } from "./address.js";

/** Max allowances in one transaction. */
const GRANTS = 100;

async function hasAllowance(mars: Mars, granter: string, grantee: string): Promise<boolean> {
  try {
    return await mars.query({
      key: `allowance ${granter} ${grantee}`,
      path: "/cosmos.feegrant.v1beta1.Query/Allowance",
      data: encodeFields(granter, grantee),
      read: () => true,
      shownAs: { message: { feegrant: { allowance: { granter, grantee } } } },
    });
  } catch (error) {
    if (error instanceof QueryFailed && error.message.includes("fee-grant not found")) return false;
    throw error;
  }
}

/**
 * Lets addresses name the granter as their `feeGranter`, and creates the accounts that they lack. It skips those that
 * have an allowance, so it is safe to repeat. The granter cannot be a Ledger.
 *
 * The allowances have no limit: whoever has an address's key can spend all of the granter's coins on fees. So grant
 * only to your own addresses, and from an account that holds little.
 *
 * @example
 * ```ts
 * import { grantFees } from "mars-sdk/exchange";
 * import type { Sender } from "mars-sdk/signing";
 *
 * declare const deposit: Sender;
 * declare const coldWallet: string;
 *
 * await grantFees(mars, me, [deposit.address]);
 * const options = { feeGranter: me.address };
 * await deposit.send(mars.transfer(coldWallet, await mars.max(deposit.address, "USDM", options)), options);
 * ```
 */
export async function grantFees(mars: Mars, granter: Sender, addresses: Iterable<string>): Promise<void> {
  registry.register(MsgGrantAllowance.typeUrl, MsgGrantAllowance);
  const allowance = { typeUrl: BasicAllowance.typeUrl, value: new Uint8Array() };
  const rest = [...new Set(Array.from(addresses, (address) => checkedAddress(mars.network, address)))];
  while (rest.length > 0) {
    const grantees = rest.splice(0, GRANTS).filter((grantee) => grantee !== granter.address);
    const has = await Promise.all(grantees.map((grantee) => hasAllowance(mars, granter.address, grantee)));
    const appended = grantees
      .filter((_, at) => !has[at])
      .map((grantee) => ({
        typeUrl: MsgGrantAllowance.typeUrl,
        value: { granter: granter.address, grantee, allowance },
      }));
    if (appended.length > 0) await granter.send({ calls: [], appended });
  }
}
