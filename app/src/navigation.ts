// The pages of the app. A new page is a file in pages/ and a line here.

import { type ComponentType, type LazyExoticComponent, lazy } from "react";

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
  entry("/", "Overview", () => import("./pages/overview"), { icon: "overview", needs: "treasury" }),
  entry("/mint", "Mint", () => import("./pages/mint"), {
    icon: "mint",
    longName: "Mint & redeem",
    needs: "treasury",
  }),
  entry("/swap", "Swap", () => import("./pages/swap"), { icon: "swap", needs: "swap" }),
  entry("/stake", "Stake", () => import("./pages/stake"), { icon: "stake", needs: "staking" }),
  entry("/dao", "DAO", () => import("./pages/dao"), { icon: "dao", needs: "governance" }),
  entry("/portfolio", "Portfolio", () => import("./pages/portfolio"), {
    icon: "portfolio",
    needs: "treasury",
  }),
  entry("/send", "Send", () => import("./pages/send"), { about: "Tokens to an address on this chain" }),
  entry("/dao/new", "New proposal", () => import("./pages/compose"), { needs: "governance" }),
  entry("/dao/:id", "Proposal", () => import("./pages/proposal"), { needs: "governance" }),
  entry("/pools", "Pools", () => import("./pages/pools"), {
    needs: "swap",
    about: "Provide liquidity, and earn fees",
    footer: true,
  }),
  entry("/pools/:id", "Pool", () => import("./pages/pool"), { needs: "swap" }),
  entry("/treasury", "Treasury", () => import("./pages/treasury"), {
    needs: "treasury",
    about: "Every asset behind USDM",
    footer: true,
  }),
  entry("/notes", "Lend and borrow", () => import("./pages/notes"), {
    needs: "fixed-income",
    about: "At a rate that is fixed until a date",
    footer: true,
  }),
  entry("/membership", "Membership", () => import("./pages/membership"), {
    needs: "membership",
    about: "Passes and items that raise your rewards",
    footer: true,
  }),
  entry("/pay", "Payment", () => import("./pages/pay"), {
    needs: "payments",
    about: "Open the link of an invoice",
  }),
  entry("/till", "Till", () => import("./pages/till"), {
    needs: "payments",
    about: "Get paid in USDM, whatever people pay with",
    footer: true,
  }),
  entry("/launch", "Launch", () => import("./pages/launch"), {
    needs: "genesis",
    about: "Deposit for the first USDM",
    footer: true,
  }),
  entry("/sale", "Sale", () => import("./pages/sale"), {
    needs: "sale",
    about: "XMS at one price for everyone",
    footer: true,
  }),
  entry("/airdrops", "Airdrops", () => import("./pages/airdrops"), {
    needs: "airdrop",
    about: "XMS for the accounts on a list",
    footer: true,
  }),
  entry("/vesting", "Vesting", () => import("./pages/vesting"), {
    needs: "vesting",
    about: "XMS that is released over time",
    footer: true,
  }),
  entry("/rewards", "Rewards", () => import("./pages/rewards"), {
    needs: "incentives",
    about: "XMS for liquidity and trades",
    footer: true,
  }),
  entry("/transfer", "Other chains", () => import("./pages/transfer"), {
    connected: true,
    about: "Send tokens there, and bring them back",
    footer: true,
  }),
  entry("/what-if", "What if", () => import("./pages/what-if"), {
    needs: "treasury",
    about: "USDM in simulated crises",
    footer: true,
  }),
  entry("/activity", "Activity", () => import("./pages/activity"), {
    about: "What happened on the chain",
    footer: true,
  }),
  entry("/manual", "Manual", () => import("./pages/manual"), {
    about: "How the app and the protocol work",
    footer: true,
  }),
  entry("/manual/:folder/:page", "Manual", () => import("./pages/manual")),
  entry("/tx/:hash", "Transaction", () => import("./pages/transaction")),
  entry("/node", "Node", () => import("./pages/node"), { footer: "test chain" }),
];
