// Whether the user has shown, in this browser, that an account's recovery phrase is written down.

import { useStore } from "../../state/hooks";
import { deviceStore, watchStorage } from "../../state/storage";

/** Release 0.19.0 stored `true` after one tap, without asking for any word. */
const CHECKED = JSON.stringify("checked");

const keyOf = (address: string): string => `mars.backed-up.${address}`;

export const useBackedUp = (address: string): boolean =>
  useStore(watchStorage, () => deviceStore.getItem(keyOf(address)) !== null);

export const hasCheckedBackup = (address: string): boolean => deviceStore.getItem(keyOf(address)) === CHECKED;

export const useCheckedBackup = (address: string): boolean =>
  useStore(watchStorage, () => hasCheckedBackup(address));

export function markBackedUp(address: string): void {
  deviceStore.setItem(keyOf(address), CHECKED);
}
