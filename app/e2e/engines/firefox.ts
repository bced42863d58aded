// Firefox through Marionette, which carries WebDriver's commands. Debian 12 has no geckodriver.

import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { join } from "node:path";

import { type Launch, retry, TIMEOUTS } from "./driver";

type Reply = [type: 1, id: number, failure: { error: string; message: string } | null, { value?: unknown }];

/** Each message is its length in bytes, a colon, and JSON. */
async function* messagesOf(socket: Socket): AsyncGenerator<Reply, never> {
  let unread = Buffer.alloc(0);
  for await (const chunk of socket) {
    unread = Buffer.concat([unread, chunk]);
    const start = unread.indexOf(":") + 1;
    const end = start + Number(unread.subarray(0, start - 1));
    if (start === 0 || unread.length < end) continue;
    yield JSON.parse(String(unread.subarray(start, end)));
    unread = unread.subarray(end);
  }
  throw new Error("Firefox has closed the connection");
}

export const firefox: Launch = async (home, proxyPort) => {
  const preferences = {
    "marionette.port": 0,
    "network.proxy.type": 1,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": proxyPort,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": proxyPort,
    // Firefox's own services would go around the proxy.
    "network.proxy.allow_bypass": false,
    "network.proxy.failover_direct": false,
    "network.dns.disabled": true,
    "network.trr.mode": 5,
    "network.captive-portal-service.enabled": false,
    "network.connectivity-service.enabled": false,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
  };
  const lines = Object.entries(preferences).map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
  );
  await writeFile(join(home.path, "user.js"), lines);
  await home.start("firefox-esr", ["--headless", "--marionette", "--profile", home.path], {
    MOZ_DISABLE_NONLOCAL_CONNECTIONS: "1",
    MOZ_CRASHREPORTER_DISABLE: "1",
  });

  const socket = await retry(async () => {
    const port = await readFile(join(home.path, "MarionetteActivePort"), "utf8");
    const attempt = connect(Number.parseInt(port, 10), "127.0.0.1");
    await once(attempt, "connect");
    return attempt;
  });
  const messages = messagesOf(socket);
  // The greeting.
  await messages.next();

  let id = 0;
  async function ask(command: string, parameters: object): Promise<unknown> {
    const json = JSON.stringify([0, ++id, command, parameters]);
    socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , failure, result] = (await messages.next()).value;
    if (failure) throw new Error(`Firefox: ${failure.error}: ${failure.message}`);
    return result.value;
  }

  await ask("WebDriver:NewSession", { timeouts: TIMEOUTS });
  return {
    go: (url) => ask("WebDriver:Navigate", { url }),
    execute: (script, args) => ask("WebDriver:ExecuteScript", { script, args }),
    quit: () => ask("Marionette:Quit", {}).finally(() => socket.destroy()),
  };
};
