import { expect, test } from "vitest";
import { packLink, unpackLink } from "../packed-link";
import { network } from "../test/network";
import { addressOn } from "./addresses";
import { readPaymentCode, readTillCode, requestLink, tillLink, withAddress } from "./codes";

const SITE = "https://elsewhere.example";
const ADDRESS = "mars16yy67pj7ncthhpmfmyascn2qp2al0g0e60veav";
const KEY = `03${"ab".repeat(32)}`;
const INVOICE = `#pay=1&n=mars-test-1&c=mars1payments&m=1&i=A&u=4500000&x=9&s=${"A".repeat(86)}&d=a-_`;

test.each([
  [` ${SITE}/${INVOICE}\n`, `/pay${INVOICE}`],
  [`Your invoice: elsewhere.example/${INVOICE}`, `/pay${INVOICE}`],
  [packLink(`${SITE}/pay${INVOICE}`), `/pay${INVOICE}`],
  [ADDRESS.toUpperCase(), `/send?to=${ADDRESS}`],
  [
    requestLink(SITE, network, ADDRESS, 1_234_500_000n),
    `/send?pay=1234.5USDM&to=${ADDRESS}&chain=mars-test-1`,
  ],
])("%s fills a form of this app", (code, value) => {
  expect(readPaymentCode(network, code)).toEqual({ value });
});

test.each([
  [`${SITE}/${INVOICE.slice(0, 70)}`, "not a complete payment link"],
  [addressOn("cosmos", ADDRESS), "not an address on"],
  [`0x${"1".repeat(40)}`, "not an address on"],
  [`${SITE}/swap?pay=100USDM`, "not an invoice"],
  [tillLink(SITE, KEY), "not an invoice"],
  ["javascript:alert(1)", "not an invoice"],
  ["http://", "not an invoice"],
])("%s is %s", (code, problem) => {
  expect(readPaymentCode(network, code).problem).toContain(problem);
});

test("a staff phone's code is its link or its bare key", () => {
  for (const code of [tillLink(SITE, KEY), ` ${KEY.toUpperCase()}\n`])
    expect(readTillCode(code)).toEqual({ value: KEY });
  for (const code of [KEY.slice(2), `${KEY}00`, ADDRESS])
    expect(readTillCode(code).problem).toContain("not the code");
});

test("a packed link has nothing to unescape, and never leaves its site", () => {
  const { href } = new URL(`${SITE}/mint?pay=1USDC%40noble-1&get=a+é~~~${INVOICE}`);
  expect(packLink(href)).not.toMatch(/[&%+]/);
  expect(unpackLink(new URL(packLink(href))).href).toBe(href);
  for (const packed of [btoa("//other.example"), btoa("@other.example"), "!"])
    expect(unpackLink(new URL(`${SITE}/#open=${packed}`)).origin).toBe(SITE);
});

test.each([
  ["to=&memo=7", "to=noble1b&memo=7"],
  ["to=noble1b&memo=7", "to=noble1b&memo=7"],
  ["to=noble1a&memo=7", "to=noble1b"],
])("a scanned address turns the form %s into %s", (form, next) => {
  expect(withAddress(new URLSearchParams(form), " NOBLE1B")).toBe(`/send?${next}`);
});
