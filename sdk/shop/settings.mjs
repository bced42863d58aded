// The command line. The README in this folder describes each option.

import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { Mars } from "mars-sdk";
import { BadSetting, load } from "./errors.mjs";

const home = process.env.MARSD_HOME ?? join(homedir(), ".marsd");
const OPTIONS = /** @type {const} */ ({
  folder: { type: "string", default: "shop" },
  network: { type: "string", default: join(home, "network.json") },
  merchant: { type: "string" },
  payout: { type: "string" },
  webhook: { type: "string" },
  "notify-expired": { type: "boolean", default: false },
  "rate-source": { type: "string" },
  port: { type: "string", default: "8300" },
  page: { type: "string", default: "http://127.0.0.1:8180/" },
  help: { type: "boolean", short: "h", default: false },
});

export const USAGE = `Issues invoices for a web shop, follows their payments and notifies a webhook.

usage: mars-shop [--merchant N] [--folder PATH] [--network FILE] [--port N] [--page URL]
                 [--payout ADDRESS] [--rate-source URL] [--webhook URL] [--notify-expired]

Without --merchant, it prints the command that registers one.
See shop/README.md in the package mars-sdk (sdk/ in a checkout or a release archive).`;

/** @type {(flag: string, text: string, min: number, max: number) => number} */
function wholeNumber(flag, text, min, max) {
  const number = /^\d+$/.test(text.trim()) ? Number(text) : NaN;
  if (number >= min && number <= max) return number;
  throw new BadSetting(`${flag} is a whole number from ${min} to ${max}, not "${text}"`);
}

/**
 * Errors leave out the URL, because it may hold a secret.
 * @type {(flag: string, text: string | undefined) => string | undefined}
 */
function serviceUrl(flag, text) {
  if (!text) return undefined;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== "http:" && url?.protocol !== "https:")
    throw new BadSetting(`${flag} is not a valid URL that starts with https:// or http://`);
  if (url.username || url.password) throw new BadSetting(`${flag} cannot have a user name or a password`);
  return url.href;
}

/** @param {string} page */
function checkedPage(page) {
  if (/[#\s]/.test(page))
    throw new BadSetting(`--page "${page}" has a # or white space, which would break links`);
  return page;
}

export async function readSettings() {
  const { values } = await load("the command line", () => parseArgs({ options: OPTIONS }));
  const { folder, network, merchant, payout, "notify-expired": notifyExpired } = values;
  const webhook = serviceUrl("--webhook", values.webhook);
  if (notifyExpired && !webhook) throw new BadSetting("--notify-expired needs --webhook");
  return {
    help: values.help,
    folder,
    network,
    merchant: merchant === undefined ? undefined : wholeNumber("--merchant", merchant, 1, 999_999_999),
    payout,
    webhook,
    notifyExpired,
    rateSource: serviceUrl("--rate-source", values["rate-source"]),
    port: wholeNumber("--port", values.port, 0, 65_535),
    page: checkedPage(values.page),
  };
}

/** @param {{ network: string, payout: string | undefined }} settings */
export async function openNetwork({ network, payout }) {
  if (!existsSync(network))
    throw new BadSetting(`there is no network file ${network}; set MARSD_HOME or --network`);
  const mars = await load(network, (file) => new Mars(JSON.parse(readFileSync(file, "utf8"))));
  const contract = await load(network, () => mars.network.address("payments"));
  if (payout !== undefined && !mars.network.isAddress(payout))
    throw new BadSetting(`--payout "${payout}" is not an address on ${mars.network.file.chain_id}`);
  return { mars, contract };
}
