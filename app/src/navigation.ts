// The pages of the app. A new page is a file in pages/ and a line here.

import { type ComponentType, type LazyExoticComponent, lazy } from "react";
import { t } from "./i18n";
import type { IconName } from "./ui/marks";

type Load = () => Promise<{ default: ComponentType }>;

export type PageEntry = {
  path: string;
  name: string;
  page: LazyExoticComponent<ComponentType>;
  /** Loads the page before it is shown. */
  load: Load;
  /** Replaces the name where the navigation has space for it. */
  longName?: string;
  /** Puts the page into the main navigation. */
  icon?: IconName;
  /** The page exists only on networks with this contract. */
  needs?: string;
  /** It is linked only where the chain is connected with others. */
  connected?: true;
  /** What it offers, for the list of pages in the navigation and on the overview. */
  about?: string;
  /** Whether the footer links to it, always or on test chains only. */
  footer?: true | "test chain";
};
const entry = (
  path: string,
  name: string,
  load: Load,
  more: Omit<PageEntry, "path" | "name" | "page" | "load"> = {},
): PageEntry => ({
  path,
  name,
  page: lazy(load),
  load,
  ...more,
});

export const PAGES: PageEntry[] = [
  entry("/", t("Overview"), () => import("./pages/overview"), { icon: "overview", needs: "treasury" }),
  entry("/mint", t("Mint"), () => import("./pages/mint"), {
    icon: "mint",
    longName: t("Mint & redeem"),
    needs: "treasury",
  }),
  entry("/swap", t("Swap"), () => import("./pages/swap"), { icon: "swap", needs: "swap" }),
  entry("/stake", t("Stake"), () => import("./pages/stake"), { icon: "stake", needs: "staking" }),
  entry("/dao", "DAO", () => import("./pages/dao"), { icon: "dao", needs: "governance" }),
  entry("/portfolio", t("Portfolio"), () => import("./pages/portfolio"), {
    icon: "portfolio",
    needs: "treasury",
  }),
  entry("/send", t("Send"), () => import("./pages/send"), { about: t("Tokens to an address on this chain") }),
  entry("/dao/new", t("New proposal"), () => import("./pages/compose"), { needs: "governance" }),
  entry("/dao/:id", t("Proposal"), () => import("./pages/proposal"), { needs: "governance" }),
  entry("/pools", t("Pools"), () => import("./pages/pools"), {
    needs: "swap",
    about: t("Provide liquidity, and earn fees"),
    footer: true,
  }),
  entry("/pools/:id", t("Pool"), () => import("./pages/pool"), { needs: "swap" }),
  entry("/treasury", t("Treasury"), () => import("./pages/treasury"), {
    needs: "treasury",
    about: t("Every asset behind USDM"),
    footer: true,
  }),
  entry("/notes", t("Lend and borrow"), () => import("./pages/notes"), {
    needs: "fixed-income",
    about: t("At a fixed rate until maturity"),
    footer: true,
  }),
  entry("/membership", t("Membership"), () => import("./pages/membership"), {
    needs: "membership",
    about: t("Passes and items that raise your rewards"),
    footer: true,
  }),
  entry("/pay", t("Payment"), () => import("./pages/pay"), {
    needs: "payments",
    about: t("Open the link of an invoice"),
  }),
  entry("/till", t("Till"), () => import("./pages/till"), {
    needs: "payments",
    about: t("Get paid in USDM, whatever people pay with"),
    footer: true,
  }),
  entry("/launch", t("Launch"), () => import("./pages/launch"), {
    needs: "genesis",
    about: t("Deposit for the first USDM"),
    footer: true,
  }),
  entry("/sale", t("Sale"), () => import("./pages/sale"), {
    needs: "sale",
    about: t("XMS at one price for everyone"),
    footer: true,
  }),
  entry("/airdrops", t("Airdrops"), () => import("./pages/airdrops"), {
    needs: "airdrop",
    about: t("XMS for the accounts on a list"),
    footer: true,
  }),
  entry("/vesting", t("Vesting"), () => import("./pages/vesting"), {
    needs: "vesting",
    about: t("XMS that is released over time"),
    footer: true,
  }),
  entry("/rewards", t("Rewards"), () => import("./pages/rewards"), {
    needs: "incentives",
    about: t("XMS for liquidity and trades"),
    footer: true,
  }),
  entry("/gateway", t("USDM from another chain"), () => import("./pages/gateway"), {
    needs: "gateway",
    connected: true,
    about: t("Mint or sell with one transfer"),
    footer: true,
  }),
  entry("/transfer", t("Other chains"), () => import("./pages/transfer"), {
    connected: true,
    about: t("Send tokens there, and bring them back"),
    footer: true,
  }),
  entry("/what-if", t("What if"), () => import("./pages/what-if"), {
    needs: "treasury",
    about: t("USDM in simulated crises"),
    footer: true,
  }),
  entry("/activity", t("Activity"), () => import("./pages/activity"), {
    about: t("What happened on the chain"),
    footer: true,
  }),
  entry("/manual", t("Manual"), () => import("./pages/manual"), {
    about: t("How the app and the protocol work"),
    footer: true,
  }),
  entry("/manual/:folder/:page", t("Manual"), () => import("./pages/manual")),
  entry("/tx/:hash", t("Transaction"), () => import("./pages/transaction")),
  entry("/node", t("Node"), () => import("./pages/node"), { footer: "test chain" }),
];
