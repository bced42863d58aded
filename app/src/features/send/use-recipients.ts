import type { Payee } from "../../chain/payees";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";

/** Somebody whom the account has paid, with the last memo. `name` is empty until the user gives one. */
export type Recipient = Payee & { name: string };

const MAX_UNNAMED = 5;

/** An account's recipients on the current chain, newest first. Give the component a new `key` for another account. */
export const useRecipients = (account: string) =>
  useStored<Recipient[]>(deviceStore, `recipients.${account}`, (all) =>
    all.every(({ address, memo, name }) => [address, memo, name].every((each) => typeof each === "string")),
  );

/** Puts the newest payees first. A recipient with a name is never dropped. */
export function withPayees(known: Recipient[], payees: Payee[]): Recipient[] {
  let unnamed = 0;
  return [...payees, ...known]
    .filter(({ address }, at, all) => all.findIndex((each) => each.address === address) === at)
    .map((payee) => ({ ...payee, name: known.find(({ address }) => address === payee.address)?.name ?? "" }))
    .filter(({ name }) => name !== "" || ++unnamed <= MAX_UNNAMED);
}
