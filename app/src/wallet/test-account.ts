// Accounts with published keys, offered on test chains only: anybody can spend what they hold.

import type { Network } from "mars-sdk";

import published from "../../../packages/marsd/assets/accounts?raw";
import { deviceStore } from "../state/storage";
import type { Keplr } from "./keplr";
import { signerOf } from "./phrase";

const CHOSEN = "mars.test-account";

const lines = published.split("\n").map((line) => line.trim().split(/\s+/));
const words =
  lines
    .find(([head]) => head === "mnemonic")
    ?.slice(1)
    .join(" ") ?? "";

/** The first six accounts are for people; the others run feeders, deployment and faucet. */
const PEOPLE = 6;

/** The accounts for trying things out, in the order of their keys. */
export const testAccounts = lines
  .filter(([index]) => /^\d+$/.test(index ?? ""))
  .flatMap(([index, name]) => (name === undefined ? [] : [{ index: Number(index), name }]))
  .slice(0, PEOPLE);

export const chosenAccount = () => deviceStore.getItem(CHOSEN) ?? "minter";
export const chooseAccount = (name: string) => deviceStore.setItem(CHOSEN, name);

/** A wallet with the account that was chosen last. It signs without asking. */
export async function testWallet(network: Network): Promise<Keplr> {
  const name = chosenAccount();
  const index = testAccounts.find((account) => account.name === name)?.index ?? 0;
  const wallet = await signerOf(words, network.file, index);
  const [account] = await wallet.getAccounts();
  return {
    experimentalSuggestChain: async () => {},
    enable: async () => {},
    getKey: async () => ({ name, bech32Address: account?.address ?? "" }),
    getOfflineSignerAuto: async () => wallet,
  };
}
