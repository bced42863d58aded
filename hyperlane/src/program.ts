// The commands and their options.

import { homedir } from "node:os";
import { join } from "node:path";
import { isAddress as isSolanaAddress } from "@solana/kit";
import { Command, InvalidArgumentError, Option } from "commander";
import { type Address, isAddress } from "viem";
import { balanceCommand } from "./commands/balance.ts";
import { deliverCommand } from "./commands/deliver.ts";
import { devCommand } from "./commands/dev.ts";
import { returnCommand } from "./commands/return.ts";
import { verifyCommand } from "./commands/verify.ts";
import { CHAINS } from "./dev/local-evm.ts";
import { SOLANA } from "./dev/local-solana.ts";
import { prefixed } from "./hex.ts";
import { isSignature } from "./solana/end.ts";

/** Keeps the highest port, 26660, within range. */
const MAX_OFFSET = 38_875;

function parseHash(text: string): string {
  const [, digits] = /^(?:0x)?([0-9a-f]{64})$/.exec(text.trim().toLowerCase()) ?? [];
  if (digits) return prefixed(digits);
  if (isSignature(text.trim())) return text.trim();
  throw new InvalidArgumentError("Expected 64 hex digits, or a Solana signature in base58.");
}

function parseAddress(text: string): Address {
  if (isAddress(text)) return text;
  throw new InvalidArgumentError("Expected 0x and 40 hex digits, with a valid checksum.");
}

function parseAnnounce(text: string): string {
  if (text.startsWith("0x")) return parseAddress(text);
  if (isSolanaAddress(text)) return text;
  throw new InvalidArgumentError("Expected 0x and 40 hex digits, or a Solana address in base58.");
}

function parseOffset(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= MAX_OFFSET) return Number(text);
  throw new InvalidArgumentError(`Expected a whole number up to ${MAX_OFFSET}.`);
}

const marsdHome = join(homedir(), ".marsd");
export const program = new Command("mars-hyperlane")
  .description(
    "Return USDM from an EVM chain or Solana, deliver its transfers, and try routes on local chains",
  )
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));

/** An option that falls back to MARS_EVM_NAME, or to MARS_SOLANA_NAME if only a Solana node is set. */
function chainOption(flags: string, description: string, name: string): Option {
  const kind = process.env.MARS_SOLANA_RPC && !process.env.MARS_EVM_RPC ? "SOLANA" : "EVM";
  return new Option(flags, `${description}; for Solana, the variable is MARS_SOLANA_${name}`).env(
    `MARS_${kind}_${name}`,
  );
}

const routeCommand = (name: string) =>
  program
    .command(name)
    .addOption(
      new Option("--network <file>", "marsd's network file")
        .env("MARSD_NETWORK")
        .default(
          join(process.env.MARSD_HOME || marsdHome, "network.json"),
          "network.json in MARSD_HOME or ~/.marsd",
        ),
    )
    .addOption(chainOption("--rpc <url>", "a node of the other chain", "RPC").makeOptionMandatory());

const signingCommand = (name: string) =>
  routeCommand(name).requiredOption(
    "--key-file <file>",
    "a file with the paying account's private key or mnemonic, or a keypair of solana-keygen",
  );

routeCommand("balance")
  .description("show an account's USDM on the other chain")
  .argument("<address>", "a wallet's address there")
  .action(balanceCommand);

signingCommand("return")
  .description("burn USDM on the other chain, for an account on Mars")
  .argument("<amount>", "like 40USDM")
  .argument("<recipient>", "a mars1… address")
  .option("--accept-delay", "burn even if a pause, the daily limit or the escrow will hold up the payment")
  .option("-y, --yes", "sign without asking")
  .action(returnCommand);

signingCommand("deliver")
  .description("deliver the transfers of a transaction, in either direction")
  .argument("<hash>", "the transaction that sent or burned USDM", parseHash)
  .addOption(
    chainOption(
      "--announce <address>",
      "for returns: Hyperlane's validatorAnnounce on the other chain",
      "ANNOUNCE",
    ).argParser(parseAnnounce),
  )
  .option("--allow-files", "read file:// locations, which the validators of `dev` announce")
  .action(deliverCommand);

routeCommand("verify")
  .description("check an EVM route's token and validators before you vote")
  .argument("[proposal]", "a proposal's ID, or a route's name (default: the route to the node's chain)")
  .addOption(
    new Option("--registry <dir>", "your own copy of Hyperlane's registry, in place of the pinned one").env(
      "MARS_EVM_REGISTRY",
    ),
  )
  .addHelpText(
    "after",
    "\nExits with 0 if every check passed, 1 if one failed, and 3 if one could not be made.",
  )
  .action(verifyCommand);

program
  .command("dev")
  .description("run a local Mars chain with open routes to other local chains; all keys are public")
  .addOption(
    new Option("--home <dir>", "the folder for the chains, which each start replaces").default(
      join(marsdHome, "hyperlane"),
      "~/.marsd/hyperlane",
    ),
  )
  .addOption(
    new Option("--chains <names...>", "the other chains")
      .choices([...Object.keys(CHAINS), SOLANA.name])
      .default(Object.keys(CHAINS)),
  )
  .option(
    "--port-offset <n>",
    "add this to the ports 8545, 8546 and 8899, and to those of `marsd up`",
    parseOffset,
    0,
  )
  .option(
    "--ready-file <file>",
    "write the chains' addresses here once they are ready (default: HOME/ready.json)",
  )
  .action(devCommand);
