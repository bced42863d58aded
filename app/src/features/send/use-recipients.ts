import type { Payee } from "../../chain/payees";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";

/** Somebody whom the account has paid. `name` is empty until the user gives one. */
export type Recipient = Payee & { name: string };

const MAX_UNNAMED = 5;

/** An account's recipients on the current chain, newest first. Give the component a new `key` for another account. */
export const useRecipients = (account: string) =>
  useStored<Recipient[]>(deviceStore, `recipients.${account}`, (all) =>
    all.every(({ address, memo, name }) => [address, memo, name].every((each) => typeof each === "string")),
  );

/** The customers of an exchange share its address, and differ in their memos. */
export const isSamePayee = (a: Payee, b: Payee): boolean => a.address === b.address && a.memo === b.memo;

/** Puts the newest payees first. A recipient with a name is never dropped. */
export function withPayees(known: Recipient[], payees: Payee[]): Recipient[] {
  let unnamed = 0;
  return [...payees, ...known]
    .filter((payee, at, all) => all.findIndex((each) => isSamePayee(each, payee)) === at)
    .map((payee) => ({ ...payee, name: known.find((each) => isSamePayee(each, payee))?.name ?? "" }))
    .filter(({ name }) => name !== "" || ++unnamed <= MAX_UNNAMED);
}
