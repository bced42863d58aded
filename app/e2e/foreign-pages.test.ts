// What a page of another site can do to an embedded chain. The browser resolves that site's name to this machine.

import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { SimulateRequest } from "cosmjs-types/cosmos/tx/v1beta1/service";
import { Tx } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgStoreCode } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import { chromium, type Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";

import { BROWSER_ARGUMENTS, headlessPath } from "./browser";
import { WAIT_LIMIT } from "./limits";
import { call, repository, start, stop } from "./processes";

const FOREIGN = "news.example";
const FREE_PORTS = "--rpc-port 0 --rest-port 0 --grpc-port 0".split(" ");
const SIMULATE = "/cosmos.tx.v1beta1.Service/Simulate";
/** Holds one tiny contract. */
const STORED_CODES = `${repository}tests/node/tests/stored/0.1.0/code/state/wasm`;

type Chain = Record<"rpc" | "app" | "home", string>;

async function startChain(...args: string[]): Promise<Chain> {
  const home = await mkdtemp(join(tmpdir(), "mars-app-"));
  const flags = [...FREE_PORTS, "--log-level", "error"];
  const [process, chain] = await start<Chain>([...args, ...flags], { MARSD_HOME: home });
  onTestFinished(async () => {
    await stop(process);
    await rm(home, { recursive: true, force: true });
  });
  return { ...chain, home };
}

/** Returns the origin of a site with an empty page. */
async function serveForeignSite(): Promise<string> {
  const site = createServer((_, response) => response.writeHead(200, { "content-type": "text/html" }).end());
  await once(site.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void site.close());
  return `http://${FOREIGN}:${(site.address() as AddressInfo).port}`;
}

async function openBrowser(): Promise<Page> {
  const args = [...BROWSER_ARGUMENTS, "--no-proxy-server", `--host-resolver-rules=MAP ${FOREIGN} 127.0.0.1`];
  const browser = await chromium.launch({ executablePath: headlessPath(), args, timeout: WAIT_LIMIT });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_LIMIT);
  return page;
}

/** Each sends a JSON-RPC call from a page, and ends once the chain has answered or refused it. */
const CALLS: Record<string, (message: { rpc: string; body: string }) => Promise<unknown>> = {
  fetch: ({ rpc, body }) =>
    fetch(rpc, { method: "POST", headers: { "content-type": "application/json" }, body }).catch(() => {}),
  "fetch without CORS": ({ rpc, body }) => fetch(rpc, { method: "POST", mode: "no-cors", body }),
  // Its origin is null.
  "sandboxed frame": ({ rpc, body }) =>
    new Promise((done) => {
      addEventListener("message", () => done(undefined));
      const request = JSON.stringify([rpc, { method: "POST", mode: "no-cors", body }]);
      const srcdoc = `<script>fetch(...${request}).finally(() => parent.postMessage("", "*"))</script>`;
      document.body.append(
        Object.assign(document.createElement("iframe"), { sandbox: "allow-scripts", srcdoc }),
      );
    }),
  // The browser joins the name and the value with "=", which lands in a field that nobody reads.
  form: ({ rpc, body }) =>
    new Promise((onload) => {
      const create = (tag: string, fields: object) => Object.assign(document.createElement(tag), fields);
      const frame = create("iframe", { name: "target" });
      const form = create("form", { action: rpc, method: "post", enctype: "text/plain", target: "target" });
      form.append(create("input", { name: `${body.slice(0, -1)},"rest":"`, value: '"}' }));
      document.body.append(frame, form);
      frame.onload = onload;
      (form as HTMLFormElement).submit();
    }),
  websocket: ({ rpc, body }) =>
    new Promise((done) => {
      const socket = new WebSocket(`${rpc.replace("http", "ws")}/websocket`);
      Object.assign(socket, { onopen: () => socket.send(body), onmessage: done, onclose: done });
    }),
};

/** Likewise for a GET, which has no `Origin`. */
const LOADS: Record<string, (url: string) => Promise<unknown>> = {
  image: (src) => new Promise((onerror) => Object.assign(new Image(), { onerror, src })),
  frame: (src) =>
    new Promise((onload) => {
      document.body.append(Object.assign(document.createElement("iframe"), { onload, src }));
    }),
  // After DNS rebinding, the site's name leads to the chain.
  "rebound name": (url) => fetch(url.replace("127.0.0.1", location.hostname), { mode: "no-cors" }),
};

/** An unsigned request to simulate storing a contract that differs for each `name`, in hex. */
async function simulation(sender: string, name: string): Promise<string> {
  const [file = ""] = await readdir(STORED_CODES);
  const customSection = [Buffer.from([0, name.length + 1, name.length]), Buffer.from(name)];
  const wasmByteCode = Buffer.concat([await readFile(join(STORED_CODES, file)), ...customSection]);
  const value = MsgStoreCode.encode(MsgStoreCode.fromPartial({ sender, wasmByteCode })).finish();
  const tx = Tx.fromPartial({
    body: { messages: [{ typeUrl: MsgStoreCode.typeUrl, value }] },
    authInfo: { signerInfos: [{ modeInfo: { single: { mode: 1 } } }], fee: {} },
    signatures: [new Uint8Array()],
  });
  const request = SimulateRequest.fromPartial({ txBytes: Tx.encode(tx).finish() });
  return Buffer.from(SimulateRequest.encode(request).finish()).toString("hex");
}

/** The ways in which a page of `site` can use a developer control, and those in which it can have code compiled. */
async function waysIn(site: string, { rpc, home }: Chain) {
  const page = await openBrowser();
  const sender = (await call("marsd", ["keys", "show", "minter", "--address"], { MARSD_HOME: home })).trim();
  const height = async () =>
    (await (await fetch(`${rpc}/status`)).json()).result.sync_info.latest_block_height;
  const codes = async () => (await readdir(join(home, "embedded/code/state/wasm"))).length;
  const changes = async (measure: () => Promise<unknown>, attempt: () => Promise<unknown>) => {
    await page.goto(site);
    const before = await measure();
    await attempt();
    return (await measure()) !== before;
  };
  const ways = { control: [] as string[], compile: [] as string[] };
  for (const [name, send] of Object.entries(CALLS)) {
    const sending = (method: string, params: object) => () =>
      page.evaluate(send, { rpc, body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }) });
    if (await changes(height, sending("dev_mine", { blocks: 1 }))) ways.control.push(name);
    const query = { path: SIMULATE, data: await simulation(sender, name) };
    if (await changes(codes, sending("abci_query", query))) ways.compile.push(name);
  }
  for (const [name, load] of Object.entries(LOADS)) {
    const url = `${rpc}/abci_query?path="${SIMULATE}"&data=0x${await simulation(sender, name)}`;
    if (await changes(codes, () => page.evaluate(load, url))) ways.compile.push(name);
  }
  return ways;
}

test("a foreign page can neither control the chain nor have code compiled", async () => {
  const ways = await waysIn(await serveForeignSite(), await startChain("start"));
  expect(ways).toEqual({ control: [], compile: [] });
});

test("every one of those attempts works once all origins are allowed", async () => {
  const ways = await waysIn(await serveForeignSite(), await startChain("start", "--allow-origin", "*"));
  expect(ways).toEqual({ control: Object.keys(CALLS), compile: Object.keys({ ...CALLS, ...LOADS }) });
});

test("a page of an allowed origin can call the chain", async () => {
  const site = await serveForeignSite();
  const { control } = await waysIn(site, await startChain("start", "--allow-origin", site));
  expect(control).toEqual(["fetch", "fetch without CORS", "form", "websocket"]);
});

test("a link on a foreign page opens the web app, which reaches the chain", async () => {
  const [{ app, rpc }, page] = await Promise.all([startChain("up"), openBrowser()]);
  await page.goto(await serveForeignSite());
  await page.setContent(`<a href="${app.replace("127.0.0.1", "localhost")}/overview">Mars</a>`);
  const answered = page.waitForResponse((it) => it.url().startsWith(rpc) && it.request().method() === "POST");
  await page.getByRole("link").click();
  expect((await answered).status()).toBe(200);
});
