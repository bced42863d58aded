#!/usr/bin/env node
import { homedir } from "node:os";
import { join } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import { type Address, type Hex, isAddress } from "viem";
import { deliverCommand } from "./commands/deliver.ts";
import { devCommand } from "./commands/dev.ts";
import { returnCommand } from "./commands/return.ts";
import { CHAINS } from "./dev/local-evm.ts";
import { reasonOf } from "./errors.ts";
import { prefixed } from "./hex.ts";

/** Keeps the highest port, 26660, within range. */
const MAX_OFFSET = 38_875;

function parseHash(text: string): Hex {
  const [, digits] = /^(?:0x)?([0-9a-f]{64})$/.exec(text.trim().toLowerCase()) ?? [];
  if (digits) return prefixed(digits);
  throw new InvalidArgumentError("Expected 64 hex digits.");
}

function parseAddress(text: string): Address {
  if (isAddress(text)) return text;
  throw new InvalidArgumentError("Expected 0x and 40 hex digits, with a valid checksum.");
}

function parseOffset(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= MAX_OFFSET) return Number(text);
  throw new InvalidArgumentError(`Expected a whole number up to ${MAX_OFFSET}.`);
}

const marsdHome = join(homedir(), ".marsd");
const program = new Command("mars-hyperlane")
  .description("Return USDM from an EVM chain, deliver its transfers, and try routes on local chains")
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));

const routeCommand = (name: string) =>
  program
    .command(name)
    .addOption(
      new Option("--network <file>", "marsd's network file")
        .env("MARSD_NETWORK")
        .default(join(process.env.MARSD_HOME || marsdHome, "network.json")),
    )
    .addOption(new Option("--rpc <url>", "a node of the EVM chain").env("MARS_EVM_RPC").makeOptionMandatory())
    .requiredOption("--key-file <file>", "a file with the paying account's private key or mnemonic");

routeCommand("return")
  .description("burn USDM on an EVM chain, for an account on Mars")
  .argument("<amount>", "like 40USDM")
  .argument("<recipient>", "a mars1… address")
  .option("--accept-delay", "burn even if a pause, the daily limit or the escrow will hold up the payment")
  .option("-y, --yes", "sign without asking")
  .action(returnCommand);

routeCommand("deliver")
  .description("deliver the transfers of a transaction, in either direction")
  .argument("<hash>", "the transaction that sent or burned USDM", parseHash)
  .addOption(
    new Option("--announce <address>", "for returns: Hyperlane's validatorAnnounce on the EVM chain")
      .env("MARS_EVM_ANNOUNCE")
      .argParser(parseAddress),
  )
  .option("--allow-files", "read file:// locations, which the validators of `dev` announce")
  .action(deliverCommand);

program
  .command("dev")
  .description("run a local Mars chain and anvil chains with open routes; all keys are public")
  .option(
    "--home <dir>",
    "the folder for the chains, which each start replaces",
    join(marsdHome, "hyperlane"),
  )
  .addOption(
    new Option("--chains <names...>", "the anvil chains")
      .choices(Object.keys(CHAINS))
      .default(Object.keys(CHAINS)),
  )
  .option(
    "--port-offset <n>",
    "add this to the ports 8545 and 8546, and to those of `marsd up`",
    parseOffset,
    0,
  )
  .option(
    "--ready-file <file>",
    "write the chains' addresses here once they are ready (default: HOME/ready.json)",
  )
  .action(devCommand);

try {
  await program.parseAsync();
} catch (error) {
  console.error(`error: ${reasonOf(error)}`);
  process.exitCode = 1;
}
